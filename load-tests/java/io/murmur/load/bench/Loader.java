package io.murmur.load.bench;

import io.murmur.load.codec.CheckedValues;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.function.Consumer;

/// Writes a range of keys quickly, with pipelined MSETs on one connection.
final class Loader {

    private static final int KEYS_PER_COMMAND = 500;
    private static final int COMMANDS_IN_FLIGHT = 8;
    private static final int TIMEOUT_MILLIS = 120_000;
    private static final int RETRIES_MAX = 1_000;
    private static final int RETRY_MILLIS = 100;
    private static final int KEYS_PER_PROGRESS = 1_000_000;

    private final Target target;
    private final KeySpace space;
    private final Deque<byte[]> inFlight = new ArrayDeque<>();
    private int retries;
    private long longestWaitNanos;

    Loader(Target target, KeySpace space) {
        this.target = target;
        this.space = space;
    }

    /// Writes the keys of the key space, starting at `from`. Retries rejected commands.
    ///
    /// @return a report line with the rate and the number of retries
    String load(long from, Consumer<String> progress) throws IOException {
        long startNanos = System.nanoTime();
        try (RespClient client = new RespClient(target.primary(), TIMEOUT_MILLIS)) {
            for (long key = from; key < space.keys(); key += KEYS_PER_COMMAND) {
                send(client, CheckedValues.mset(space, key, Math.min(space.keys(), key + KEYS_PER_COMMAND)));
                receive(client, COMMANDS_IN_FLIGHT - 1);
                if (key > from && key % KEYS_PER_PROGRESS < KEYS_PER_COMMAND) {
                    progress.accept(message(key - from, startNanos));
                }
            }
            receive(client, 0);
        }
        return message(space.keys() - from, startNanos);
    }

    private void send(RespClient client, byte[] command) throws IOException {
        long startNanos = System.nanoTime();
        client.sendEncoded(command);
        longestWaitNanos = Math.max(longestWaitNanos, System.nanoTime() - startNanos);
        inFlight.add(command);
    }

    private void receive(RespClient client, int leftInFlight) throws IOException {
        while (inFlight.size() > leftInFlight) {
            byte[] command = inFlight.remove();
            try {
                long startNanos = System.nanoTime();
                client.expectNext("OK", "MSET");
                longestWaitNanos = Math.max(longestWaitNanos, System.nanoTime() - startNanos);
            } catch (RespClient.RefusedException e) {
                if (++retries > RETRIES_MAX) {
                    throw e;
                }
                Pause.millis(RETRY_MILLIS);
                send(client, command);
            }
        }
    }

    private String message(long keys, long startNanos) {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        return String.format(
                Locale.ROOT,
                "%s loaded %,d keys in %.1f s (%,.0f/s), paused for up to %.1f s, and refused %d commands that were"
                        + " retried",
                target.name(),
                keys,
                seconds,
                keys / seconds,
                longestWaitNanos / 1e9,
                retries);
    }
}
