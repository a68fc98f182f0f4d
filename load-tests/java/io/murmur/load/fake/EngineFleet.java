package io.murmur.load.fake;

import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Ports;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Three fake in-memory nodes that share one command engine, and support transactions. They serve while at least two
/// nodes run. They are linearizable unless a [Defect] is chosen.
public final class EngineFleet implements Fleet {

    /// A deliberate bug that takes effect when a node is killed.
    public enum Defect {
        NONE,
        /// The last change to each key is undone, once.
        FORGETS,
        /// Every third `APPEND` is applied twice.
        REPEATS,
        /// Watched keys change before each transaction, but the transaction is executed anyway.
        IGNORES_WATCH
    }

    private static final int NODES = 3;
    private static final int MAJORITY = 2;
    private static final int REPEATED_EVERY = 3;
    private static final byte[] APPEND = "APPEND".getBytes(StandardCharsets.US_ASCII);
    private static final Reply DOWN = new Reply.Failure("CLUSTERDOWN", "too few nodes");

    private final Defect defect;
    private final Engine engine = new Engine(1 << 20);
    private final List<Integer> ports = Ports.free(NODES);
    private final List<@Nullable FakeNode> nodes = new ArrayList<>();
    private final Map<Key, @Nullable Item> items = new HashMap<>();
    private final Map<Key, @Nullable Item> older = new HashMap<>();
    private final Map<Key, Long> versions = new HashMap<>();
    private long lastVersion;
    private long appended;
    private boolean isLying;

    public EngineFleet(Defect defect) throws IOException {
        this.defect = defect;
        for (int node = 0; node < NODES; node++) {
            nodes.add(null);
        }
    }

    /// The state of one connection: its watched keys, and the commands since `MULTI`.
    private final class Session implements Function<List<String>, String> {

        private final Map<Key, Long> watched = new HashMap<>();
        private @Nullable List<Request> queued;

        @Override
        public String apply(List<String> words) {
            Request request = Request.of(words.toArray(String[]::new));
            return new String(ReplyEncoder.encode(answer(request), RespVersion.RESP2), StandardCharsets.ISO_8859_1);
        }

        private Reply answer(Request request) {
            synchronized (EngineFleet.this) {
                List<Request> transaction = queued;
                if (request.is(0, "MULTI")) {
                    queued = new ArrayList<>();
                    return Replies.OK;
                } else if (request.is(0, "EXEC")) {
                    queued = null;
                    return execute(Objects.requireNonNull(transaction));
                } else if (transaction != null) {
                    transaction.add(request);
                    return Replies.QUEUED;
                } else if (request.is(0, "WATCH")) {
                    Key key = Key.ofOwned(request.bytesAt(1));
                    watched.put(key, versions.getOrDefault(key, 0L));
                    return Replies.OK;
                }
                return isDown() ? DOWN : run(request);
            }
        }

        private Reply execute(List<Request> transaction) {
            boolean isChanged = watched.entrySet().stream()
                    .anyMatch(
                            entry -> !versions.getOrDefault(entry.getKey(), 0L).equals(entry.getValue()));
            List<Key> keys = List.copyOf(watched.keySet());
            watched.clear();
            if (isDown()) {
                return DOWN;
            } else if (isLying && defect == Defect.IGNORES_WATCH) {
                keys.forEach(key -> run(Request.ofBytes(new byte[][] {APPEND, key.name(), APPEND})));
            } else if (isChanged) {
                return Replies.NULL_ARRAY;
            }
            return new Reply.Array(
                    transaction.stream().map(EngineFleet.this::run).toList());
        }
    }

    private boolean isDown() {
        return nodes.stream().filter(Objects::nonNull).count() < MAJORITY;
    }

    private Reply run(Request request) {
        Workspace workspace = new Workspace(items::get, 0);
        Reply reply = engine.run(request, workspace, Client.forDatabase(0));
        appended += request.is(0, "APPEND") ? 1 : 0;
        if (isLying && defect == Defect.REPEATS && request.is(0, "APPEND") && appended % REPEATED_EVERY == 0) {
            engine.run(request, workspace, Client.forDatabase(0));
        }
        workspace.changes().forEach((key, item) -> {
            older.put(key, items.get(key));
            items.put(key, item);
            versions.put(key, ++lastVersion);
        });
        return reply;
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
        nodes.set(node, new FakeNode(new ServerSocket(), ports.get(node), Session::new));
    }

    @Override
    public void kill(int node) {
        FakeNode running;
        synchronized (this) {
            running = nodes.set(node, null);
            if (running != null && !isLying) {
                isLying = true;
                if (defect == Defect.FORGETS) {
                    items.putAll(older);
                }
            }
        }
        // Close the node outside the lock, because its connections may be waiting for the lock.
        if (running != null) {
            try {
                running.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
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
