package io.murmur.load.sides;

import io.murmur.load.target.Caller;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/// Clients that increment two counters, with one client for each node.
///
/// One counter is in the namespace with W = 1 ([BothSides]), so both sides of a network partition increment it. The
/// other counter needs a majority. A counter must include every acknowledged increment. Beyond those, it may include
/// only increments that got no reply.
public final class Increments implements AutoCloseable {

    private static final int PAUSE_MILLIS = 25;

    /// How many increments of one counter were acknowledged, and how many have an unknown outcome.
    private record Sent(long acknowledged, long unknown) {
        Sent and(Sent other) {
            return new Sent(acknowledged + other.acknowledged, unknown + other.unknown);
        }
    }

    private static final Sent NOTHING = new Sent(0, 0);

    private final Fleet fleet;
    private final List<String> keys;
    private final long pauseMillis;
    private final int timeoutMillis;
    private final Map<String, Sent> sent = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> errors = new ConcurrentSkipListMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean running = true;

    /// @param stage a part of the counter names that distinguishes this run from others
    public Increments(Fleet fleet, String stage, int timeoutMillis) {
        this(fleet, List.of("one:" + stage + ":count", stage + ":count"), PAUSE_MILLIS, timeoutMillis);
    }

    /// Creates clients that increment the given counters in turn.
    ///
    /// @param pauseMillis a client's pause between increments
    public Increments(Fleet fleet, List<String> keys, long pauseMillis, int timeoutMillis) {
        this.fleet = fleet;
        this.keys = keys;
        this.pauseMillis = pauseMillis;
        this.timeoutMillis = timeoutMillis;
    }

    public void start() {
        for (int node = 0; node < fleet.size(); node++) {
            int clientNode = node;
            threads.execute(() -> work(clientNode));
        }
    }

    private void work(int node) {
        try (Caller caller = fleet.caller(node, timeoutMillis)) {
            for (int number = 0; running; number++) {
                if (caller.connect()) {
                    String key = keys.get(number % keys.size());
                    sent.merge(key, add(caller, key), Sent::and);
                }
                Pause.millis(pauseMillis);
            }
        }
    }

    private Sent add(Caller caller, String key) {
        try {
            return caller.call("INCR", key) == null ? new Sent(0, 1) : new Sent(1, 0);
        } catch (RespClient.RefusedException e) {
            errors.merge(e.code(), 1, Integer::sum);
            return new Sent(0, e.isNotExecuted() ? 0 : 1);
        } catch (IOException e) {
            errors.merge("no answer", 1, Integer::sum);
            // The increment may have taken effect, although no reply arrived.
            return new Sent(0, 1);
        }
    }

    /// Returns the number of acknowledged increments.
    public long acknowledged() {
        return sent.values().stream().mapToLong(Sent::acknowledged).sum();
    }

    /// Returns how often each error code occurred.
    public Map<String, Integer> errors() {
        return errors;
    }

    /// Returns one message for each wrong counter value that a node returns.
    ///
    /// @param millis the timeout for a reply
    public List<String> faults(long millis) {
        return faults(fleet, millis);
    }

    /// Works like [#faults(long)], but reads from other nodes than those that received the increments.
    public List<String> faults(Fleet asked, long millis) {
        return EachNode.faults(
                asked,
                millis,
                sent.keySet(),
                (caller, key, node) -> judge(key, sent.getOrDefault(key, NOTHING), caller.call("GET", key), node));
    }

    private static List<String> judge(String key, Sent sent, @Nullable String shown, int node) {
        long value = shown == null ? 0 : Long.parseLong(shown);
        if (value < sent.acknowledged()) {
            return List.of("lost: node " + node + " shows " + value + " for " + key + ", " + sent);
        }
        return value > sent.acknowledged() + sent.unknown()
                ? List.of("counted twice: node " + node + " shows " + value + " for " + key + ", " + sent)
                : List.of();
    }

    @Override
    public void close() {
        running = false;
        threads.close();
    }
}
