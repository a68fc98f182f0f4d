package io.murmur.replication.linked;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.linked.RegionHeartbeat;
import io.murmur.resp.Reply;
import io.murmur.server.redis.link.LinkCommands;
import io.murmur.transport.redis.LoginRefused;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import io.murmur.transport.wire.LinkStreamWriter;
import io.murmur.transport.wire.message.Relayed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// This node's connection to one linked cluster. It carries all messages that this node sends there, and twice a
/// second sends a heartbeat and asks for that cluster's greeting. After a failure it connects again, and the load
/// balancer may choose another node.
///
/// One thread compresses and writes, and another reads the replies. The other methods are thread-safe.
final class LinkConnection {

    private static final long HELLO_NANOS = 500_000_000;
    private static final long RECONNECT_MILLIS = 250;
    private static final long RECONNECT_MILLIS_MAX = 2_000;

    /// The interval until the link works, because the nodes need several heartbeats to admit each other.
    private static final long FIRST_HELLO_NANOS = 200_000_000;

    /// If the link stays down for this time, the connection is opened again. It may then reach a node of that cluster
    /// that has newer information.
    private static final long USELESS_NANOS = 6_000_000_000L;

    /// Messages are dropped when the queue has this size. Pulls wait for their replies, so only retries on a
    /// stalled link can fill it.
    private static final long QUEUE_BYTES_MAX = 32L << 20;

    /// The size at which a batch is written, so that it does not delay a greeting.
    private static final int BATCH_BYTES = 256 * 1024;

    private static final long ROUND_TRIP_SLACK_NANOS = 20_000_000;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MILLIS_PER_SECOND = 1e3;

    /// Receives the results of the connection, on its threads.
    interface Listener {
        /// Returns whether the link works with this greeting.
        boolean onGreeting(LinkConnection source, Greeting greeting);

        /// Returns this node's heartbeat, or null if the link does not use heartbeats.
        @Nullable
        RegionHeartbeat heartbeat(LinkConnection source);

        /// Receives the heartbeat of the node at the other end, or null if it has not linked this cluster.
        void onReply(LinkConnection source, @Nullable RegionHeartbeat reply);

        void onFailure(LinkConnection source, RegionHeartbeat.Failure failure);
    }

    private final Links.Link link;
    private final LinkDialer dialer;
    private final Listener listener;
    private final LongSupplier wallMillis;
    private final BlockingQueue<Relayed> queue = new LinkedBlockingQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong sentBytes = new AtomicLong();
    private final AtomicLong uncompressedBytes = new AtomicLong();
    private volatile @Nullable RedisConnection open;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile double roundTripSeconds;
    private volatile double clockOffsetSeconds;

    LinkConnection(Links.Link link, LinkDialer dialer, Listener listener, LongSupplier wallMillis) {
        this.link = link;
        this.dialer = dialer;
        this.listener = listener;
        this.wallMillis = wallMillis;
    }

    void start() {
        Thread.ofPlatform().daemon().name("murmur-link-" + link.name()).start(this::run);
    }

    Links.Link link() {
        return link;
    }

    /// Queues a message, and returns false if it was dropped.
    boolean send(Relayed message) {
        if (queuedBytes.get() > QUEUE_BYTES_MAX) {
            return false;
        }
        queuedBytes.addAndGet(message.body().length());
        return queue.add(message);
    }

    private void run() {
        long pauseMillis = RECONNECT_MILLIS;
        try {
            for (long waitMillis = 0; !closed.await(waitMillis, TimeUnit.MILLISECONDS); waitMillis = pauseMillis) {
                try (RedisConnection connection = dialer.connect(link.address())) {
                    open = connection;
                    pauseMillis = new Session(connection).run()
                            ? RECONNECT_MILLIS
                            : Math.min(2 * pauseMillis, RECONNECT_MILLIS_MAX);
                } catch (IOException failed) {
                    listener.onFailure(this, LinkDialer.failureOf(link.address(), failed));
                    // Wait longer after a refused login, because the other cluster logs each one.
                    pauseMillis = failed instanceof LoginRefused
                            ? 5 * RECONNECT_MILLIS_MAX
                            : Math.min(2 * pauseMillis, RECONNECT_MILLIS_MAX);
                }
                while (take(0) != null) {
                    // Drop the queued messages. The protocols resend those that are still needed.
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private @Nullable Relayed take(long timeoutNanos) throws InterruptedException {
        Relayed next = queue.poll(timeoutNanos, TimeUnit.NANOSECONDS);
        if (next != null) {
            queuedBytes.addAndGet(-next.body().length());
        }
        return next;
    }

    /// One TCP connection.
    private final class Session {
        private final RedisConnection connection;

        /// When each unanswered `HELLO` was sent.
        private final Queue<Long> helloNanos = new ConcurrentLinkedQueue<>();

        private long nextHelloNanos = System.nanoTime();
        private long fastestNanos = Long.MAX_VALUE;
        private volatile long knownChecksum;
        private volatile boolean hasWorked;

        /// Whether the node at the other end has shown that it knows heartbeats.
        private volatile boolean isGreeted;

        Session(RedisConnection connection) {
            this.connection = connection;
        }

        /// Writes until the connection ends. The reader thread reports the cause.
        ///
        /// @return whether the link has worked
        boolean run() throws InterruptedException {
            Thread reader = Thread.ofPlatform()
                    .daemon()
                    .name("murmur-link-" + link.name() + "-replies")
                    .start(this::read);
            try (LinkStreamWriter stream = new LinkStreamWriter()) {
                while (closed.getCount() > 0 && reader.isAlive()) {
                    greetIfDue();
                    List<Relayed> batch = nextBatch();
                    if (!batch.isEmpty()) {
                        uncompressedBytes.addAndGet(stream.write(batch, this::writeChunk));
                    }
                }
            } catch (IOException _) {
                // The reader fails too, and may have read the reason.
                reader.join(RECONNECT_MILLIS);
            }
            connection.close();
            reader.join();
            return hasWorked;
        }

        private List<Relayed> nextBatch() throws InterruptedException {
            List<Relayed> batch = new ArrayList<>();
            long bytes = 0;
            for (Relayed next = take(nextHelloNanos - System.nanoTime());
                    next != null;
                    next = bytes < BATCH_BYTES ? take(0) : null) {
                batch.add(next);
                bytes += next.body().length();
            }
            return batch;
        }

        private void writeChunk(byte[] chunk) throws IOException {
            connection.write(List.of(Resp.request("KV.LINK", "DATA", chunk)));
            sentBytes.addAndGet(chunk.length);
            greetIfDue();
        }

        private void greetIfDue() throws IOException {
            long nanos = System.nanoTime();
            if (nanos - nextHelloNanos >= 0) {
                nextHelloNanos = nanos + (hasWorked ? HELLO_NANOS : FIRST_HELLO_NANOS);
                helloNanos.add(nanos);
                var hello = Resp.request("KV.LINK", "HELLO", knownChecksum);
                RegionHeartbeat heartbeat = isGreeted ? listener.heartbeat(LinkConnection.this) : null;
                connection.write(
                        heartbeat == null
                                ? List.of(hello)
                                : List.of(hello, Resp.request("KV.LINK", "HEARTBEAT", heartbeat.encode())));
            }
        }

        private void read() {
            Greeting greeting = null;
            boolean works = false;
            try (connection) {
                for (long usefulNanos = System.nanoTime(); System.nanoTime() - usefulNanos < USELESS_NANOS; ) {
                    Reply reply = LinkDialer.requireSuccess(connection.receive());
                    if (reply instanceof Reply.Bulk heartbeat) {
                        byte[] bytes = heartbeat.bytes();
                        listener.onReply(LinkConnection.this, bytes.length == 0 ? null : RegionHeartbeat.decode(bytes));
                    } else if (reply instanceof Reply.Simple) {
                        // On a slow link, the replies to data can delay the next greeting for long.
                        usefulNanos = works ? System.nanoTime() : usefulNanos;
                    } else {
                        greeting = onHello(LinkDialer.Hello.of(reply), greeting);
                        isGreeted = Feature.LINK_HEARTBEATS.isAvailableAt(greeting.level());
                        works = listener.onGreeting(LinkConnection.this, greeting);
                        hasWorked = hasWorked || works;
                        usefulNanos = works ? System.nanoTime() : usefulNanos;
                    }
                }
            } catch (IOException | MalformedBytes failed) {
                listener.onFailure(LinkConnection.this, LinkDialer.failureOf(link.address(), failed));
            }
        }

        private Greeting onHello(LinkDialer.Hello hello, @Nullable Greeting previous) {
            long tripNanos = System.nanoTime() - Objects.requireNonNullElseGet(helloNanos.poll(), System::nanoTime);
            fastestNanos = Math.min(fastestNanos, tripNanos);
            roundTripSeconds = tripNanos / NANOS_PER_SECOND;
            // A request that has waited behind data says little about the clocks.
            if (tripNanos <= fastestNanos + ROUND_TRIP_SLACK_NANOS) {
                clockOffsetSeconds =
                        (hello.wallMillis() - wallMillis.getAsLong()) / MILLIS_PER_SECOND + roundTripSeconds / 2;
            }
            if (hello.greeting().length == 0 && previous != null) {
                return previous;
            }
            Greeting greeting = Greeting.decode(hello.greeting());
            knownChecksum = LinkCommands.checksumOf(hello.greeting());
            return greeting;
        }
    }

    double roundTripSeconds() {
        return roundTripSeconds;
    }

    double clockOffsetSeconds() {
        return clockOffsetSeconds;
    }

    long sentBytes() {
        return sentBytes.get();
    }

    long uncompressedBytes() {
        return uncompressedBytes.get();
    }

    void close() {
        closed.countDown();
        RedisConnection current = open;
        if (current != null) {
            current.close();
        }
    }
}
