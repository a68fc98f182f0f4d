package io.murmur.load.fake;

import io.murmur.load.target.Fleet;
import io.murmur.load.target.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Three fake in-memory nodes that share one map. They serve while at least two nodes run. They are linearizable
/// unless a [Defect] is chosen.
public final class FakeFleet implements Fleet {

    /// A deliberate bug that takes effect when a node is killed.
    public enum Defect {
        NONE,
        /// Every tenth key reverts to its previous value.
        FORGETS,
        /// Deleted keys get their last value back.
        RESURRECTS,
        /// Reads find no values, although writes are still acknowledged.
        LOSES_ALL,
        /// All further writes are rejected.
        REFUSES
    }

    private static final int NODES = 3;
    private static final int MAJORITY = 2;
    private static final String MISSING = "$-1\r\n";

    private final Defect defect;
    private final List<Integer> ports = Ports.free(NODES);
    private final List<@Nullable FakeNode> nodes = new ArrayList<>();
    private final Map<String, String> values = new ConcurrentHashMap<>();
    private final Map<String, String> older = new ConcurrentHashMap<>();
    private volatile boolean refusesWrites;

    public FakeFleet(Defect defect) throws IOException {
        this.defect = defect;
        for (int node = 0; node < NODES; node++) {
            nodes.add(null);
        }
    }

    @Override
    public int size() {
        return NODES;
    }

    @Override
    public InetSocketAddress address(int node) {
        return Ports.loopback(ports.get(node));
    }

    @Override
    public synchronized void start(int node) throws IOException {
        nodes.set(node, new FakeNode(ports.get(node), this::answer));
    }

    @Override
    public synchronized void kill(int node) {
        FakeNode running = nodes.get(node);
        if (running != null) {
            close(running);
            nodes.set(node, null);
            if (node == 1) {
                applyLie();
            }
        }
    }

    private static void close(FakeNode node) {
        try {
            node.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void applyLie() {
        switch (defect) {
            case NONE -> {}
            case FORGETS ->
                values.replaceAll((key, value) -> key.endsWith("0") ? older.getOrDefault(key, value) : value);
            case RESURRECTS -> older.forEach(values::putIfAbsent);
            case LOSES_ALL -> values.clear();
            case REFUSES -> refusesWrites = true;
        }
    }

    private synchronized String answer(List<String> command) {
        if (nodes.stream().filter(Objects::nonNull).count() < MAJORITY || refusesWrites) {
            return "-CLUSTERDOWN too few nodes\r\n";
        }
        String key = command.get(1);
        String value = values.get(key);
        return switch (command.getFirst()) {
            case "GET" -> value == null ? MISSING : "$" + value.length() + "\r\n" + value + "\r\n";
            case "SET" -> {
                older.put(key, values.getOrDefault(key, command.get(2)));
                values.put(key, command.get(2));
                yield "+OK\r\n";
            }
            case "DEL" -> {
                if (value != null) {
                    older.put(key, value);
                }
                values.remove(key);
                yield value == null ? ":0\r\n" : ":1\r\n";
            }
            default -> "-ERR unknown\r\n";
        };
    }

    @Override
    public String logTail(int node) {
        return "no words";
    }

    @Override
    public void close() {
        for (int node = 0; node < NODES; node++) {
            kill(node);
        }
    }
}
