package io.murmur.load.sides;

import io.murmur.load.target.Caller;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Reads all concurrent values of keys (`KV.GET`).
public final class Siblings {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 20;

    private Siblings() {}

    /// Reads every key through one node, and retries each read until it succeeds or times out. The result omits
    /// keys whose read timed out.
    public static Map<String, Set<String>> read(InetSocketAddress address, List<String> keys, long timeoutMillis) {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        Map<String, Set<String>> found = new HashMap<>();
        try (Caller caller = new Caller(address, TIMEOUT_MILLIS)) {
            for (String key : keys) {
                while (!found.containsKey(key) && System.nanoTime() < limitNanos) {
                    read(caller, key, found);
                }
            }
        }
        return found;
    }

    private static void read(Caller caller, String key, Map<String, Set<String>> found) {
        try {
            if (caller.connect()) {
                found.put(key, values(String.valueOf(caller.call("KV.GET", key))));
                return;
            }
        } catch (IOException e) {
            // The read will be retried.
            found.remove(key);
        }
        Pause.millis(RETRY_MILLIS);
    }

    /// Returns the values in a reply to KV.GET, which are the lines between "values" and "context".
    private static Set<String> values(String answer) {
        List<String> lines = answer.lines().toList();
        return lines.subList(lines.indexOf("values") + 1, lines.indexOf("context")).stream()
                .filter(line -> !line.isEmpty())
                .collect(Collectors.toSet());
    }
}
