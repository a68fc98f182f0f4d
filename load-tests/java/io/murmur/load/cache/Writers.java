package io.murmur.load.cache;

import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import io.murmur.resp.Reply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Connections that write new keys until they are closed. Thread-safe.
///
/// Every error is a failure. The exception is a lost connection or the error `UNKNOWN` while a node is being killed,
/// after which the write is sent again.
final class Writers implements AutoCloseable {

    private static final String LOST_CONNECTION = "lost connection";
    private static final long PAUSE_MILLIS = 10;
    private static final double NANOS_PER_SECOND = 1e9;

    /// @param depth the commands that a connection sends before it reads their replies
    /// @param bytesPerSecond the highest rate of all connections together
    record Shape(int connections, int depth, double bytesPerSecond) {}

    private final NewKeys keys;
    private final Shape shape;
    private final long startNanos = System.nanoTime();
    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final Map<String, Long> retries = new ConcurrentHashMap<>();
    private final Map<String, Long> failures = new ConcurrentHashMap<>();
    private final List<CompletableFuture<Void>> running = new ArrayList<>();
    private volatile List<InetSocketAddress> nodes;
    private volatile boolean mayRetry;
    private volatile boolean isClosed;

    Writers(NewKeys keys, Shape shape, List<InetSocketAddress> nodes) {
        this.keys = keys;
        this.shape = shape;
        this.nodes = nodes;
        for (int i = 0; i < shape.connections(); i++) {
            int connection = i;
            running.add(CompletableFuture.runAsync(() -> run(connection), Thread::startVirtualThread));
        }
    }

    /// Spreads the connections over other nodes.
    void connectTo(List<InetSocketAddress> next) {
        nodes = next;
    }

    void allowRetries(boolean isAllowed) {
        mayRetry = isAllowed;
    }

    private InetSocketAddress nodeOf(int connection) {
        List<InetSocketAddress> current = nodes;
        return current.get(connection % current.size());
    }

    private void run(int connection) {
        Deque<NewKeys.Write> pending = new ArrayDeque<>();
        while (!isClosed) {
            InetSocketAddress node = nodeOf(connection);
            try (RespClient client = new RespClient(node, CacheCluster.TIMEOUT_MILLIS)) {
                while (!isClosed && node.equals(nodeOf(connection))) {
                    awaitTurn();
                    refill(pending);
                    exchange(client, pending);
                }
            } catch (IOException _) {
                if (!recordError(LOST_CONNECTION)) {
                    pending.clear();
                }
                Pause.millis(PAUSE_MILLIS);
            }
        }
    }

    private void refill(Deque<NewKeys.Write> pending) {
        while (pending.size() < shape.depth()) {
            pending.add(keys.next());
        }
    }

    private void awaitTurn() {
        while (!isClosed
                && bytes.get() > shape.bytesPerSecond() * (System.nanoTime() - startNanos) / NANOS_PER_SECOND) {
            Pause.millis(PAUSE_MILLIS);
        }
    }

    /// Sends the pending writes and reads their replies. Leaves those in `pending` that must be sent again.
    private void exchange(RespClient client, Deque<NewKeys.Write> pending) throws IOException {
        ByteArrayOutputStream commands = new ByteArrayOutputStream();
        pending.forEach(write -> commands.writeBytes(write.command));
        client.sendEncoded(commands.toByteArray());
        for (int left = pending.size(); left > 0; left--) {
            Reply reply = client.answer();
            NewKeys.Write write = pending.remove();
            if (!(reply instanceof Reply.Failure failure)) {
                writes.incrementAndGet();
                bytes.addAndGet(write.bytes);
            } else if (recordError(failure.code())) {
                pending.add(write);
            }
        }
    }

    /// Counts an error, and returns whether the write may be sent again.
    private boolean recordError(String error) {
        boolean isRetried = mayRetry && (error.equals(LOST_CONNECTION) || error.equals("UNKNOWN"));
        (isRetried ? retries : failures).merge(error, 1L, Long::sum);
        return isRetried;
    }

    /// Returns the number of acknowledged writes.
    long writes() {
        return writes.get();
    }

    /// Returns the bytes of the names and values of the acknowledged writes.
    long bytes() {
        return bytes.get();
    }

    Map<String, Long> retries() {
        return new TreeMap<>(retries);
    }

    Map<String, Long> failures() {
        return new TreeMap<>(failures);
    }

    /// Stops writing, and waits for the replies to the writes in flight.
    @Override
    public void close() {
        isClosed = true;
        running.forEach(CompletableFuture::join);
    }
}
