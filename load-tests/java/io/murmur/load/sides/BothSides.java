package io.murmur.load.sides;

import io.murmur.load.target.Caller;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Clients of a namespace with W = R = 1, one for each node. Nodes on every side of a network partition serve them.
///
/// Each client writes its own keys, each key once. All clients also write a sequence of shared keys, each key at
/// about the same time. Writes to shared keys conflict if a network partition separates the nodes.
public final class BothSides implements AutoCloseable {

    /// The settings of the namespaces that these tests use, for the configuration of nodes.
    public static final String SETTINGS = """
        murmur.namespaces {
          one { write-quorum = 1, read-quorum = 1 }
          passive { protocol = passive, write-quorum = 1, read-quorum = 1 }
        }
        """;

    private static final int PAUSE_MILLIS = 50;
    /// One of this number of writes uses a shared key.
    private static final int COMMON_EVERY = 5;
    private static final String COMMON = "all:";

    private final Fleet fleet;
    private final String prefix;
    private final int pauseMillis;
    private final int timeoutMillis;
    private final List<List<Written>> written = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean running = true;

    /// @param stage a part of the key names that distinguishes this run from others
    public BothSides(Fleet fleet, String stage, int timeoutMillis) {
        this(fleet, "one:" + stage + ":", PAUSE_MILLIS, timeoutMillis);
    }

    /// @param prefix the prefix of all keys, which must begin with a namespace of [#SETTINGS]
    /// @param pauseMillis a client's pause between writes
    public BothSides(Fleet fleet, String prefix, int pauseMillis, int timeoutMillis) {
        this.fleet = fleet;
        this.prefix = prefix;
        this.pauseMillis = pauseMillis;
        this.timeoutMillis = timeoutMillis;
    }

    public void start() {
        for (int node = 0; node < fleet.size(); node++) {
            List<Written> mine = new ArrayList<>();
            written.add(mine);
            int clientNode = node;
            threads.execute(() -> work(clientNode, mine));
        }
    }

    private void work(int node, List<Written> mine) {
        try (Caller caller = fleet.caller(node, timeoutMillis)) {
            for (int number = 0; running; number++) {
                boolean isCommon = number % COMMON_EVERY == 0;
                String key = prefix + (isCommon ? COMMON + number : node + ":" + number);
                Written write = caller.connect() ? write(caller, node, key, node + "/" + number) : null;
                record(write, mine);
                Pause.millis(pauseMillis);
            }
        }
    }

    private static void record(@Nullable Written write, List<Written> mine) {
        if (write != null) {
            synchronized (mine) {
                mine.add(write);
            }
        }
    }

    private static @Nullable Written write(Caller caller, int node, String key, String value) {
        long beginNanos = System.nanoTime();
        boolean isAcknowledged = false;
        try {
            isAcknowledged = "OK".equals(caller.call("SET", key, value));
        } catch (RespClient.RefusedException e) {
            if (e.isNotExecuted()) {
                return null;
            }
        } catch (IOException e) {
            // The write may have taken effect, although no reply arrived.
            isAcknowledged = false;
        }
        return new Written(key, value, node, beginNanos, System.nanoTime(), isAcknowledged);
    }

    /// Returns the writes of one node's client so far. Rejected writes are omitted, because they were certainly not
    /// executed.
    public List<Written> of(int node) {
        List<Written> mine = written.get(node);
        synchronized (mine) {
            return List.copyOf(mine);
        }
    }

    /// Returns one message for each acknowledged write to a client's own key that a node does not return.
    ///
    /// @param millis the timeout for a reply
    public List<String> faults(long millis) {
        Map<String, String> expected = stop().stream()
                .filter(write -> write.isAcknowledged() && !write.key().startsWith(prefix + COMMON))
                .collect(Collectors.toMap(Written::key, Written::value));
        return EachNode.faults(fleet, millis, expected.keySet(), (caller, key, node) -> {
            String shown = caller.call("GET", key);
            return Objects.equals(shown, expected.get(key))
                    ? List.of()
                    : List.of("lost: node " + node + " shows " + shown + " for " + key + " instead of "
                            + expected.get(key));
        });
    }

    /// Stops all clients and waits for them.
    ///
    /// @return their writes
    public List<Written> stop() {
        close();
        return written.stream().flatMap(List::stream).toList();
    }

    @Override
    public void close() {
        running = false;
        threads.close();
    }
}
