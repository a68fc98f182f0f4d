package io.murmur.lab.probe;

import io.murmur.lab.local.DevNode;
import io.murmur.resp.Reply;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.RedisLogin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A client-side cache of one key, which its node invalidates through `CLIENT TRACKING`. The invalidations arrive
/// on a second connection. Not thread-safe.
///
/// The Java client has a complete cache, but it is not part of the server's program.
public final class CachedKey implements AutoCloseable {

    private final Client client;
    private final Item item;
    private final RedisConnection subscription;
    private final AtomicLong invalidations = new AtomicLong();
    private volatile boolean isSubscribed = true;
    private @Nullable Recorded cached;

    /// The number of invalidations before the cached read was sent. So an invalidation that overtakes the reply
    /// also makes the reply invalid.
    private long invalidationsBeforeRead;

    private long hits;

    /// Turns on tracking for `client`, which must be a client of `node`, and must not be used for other reads.
    public CachedKey(Client client, DevNode node, Item item) throws IOException {
        this.client = client;
        this.item = item;
        this.subscription = new RedisConnection(DevNode.HOST, node.ports().single(), RedisLogin.NONE, Duration.ZERO);
        try {
            if (!(subscription.call("CLIENT", "ID") instanceof Reply.Int(var id))
                    || subscription.call("SUBSCRIBE", "__redis__:invalidate") instanceof Reply.Failure) {
                throw new IOException(node.name() + " has refused the subscription to invalidations");
            }
            client.configure(List.of("CLIENT", "TRACKING", "ON", "REDIRECT", Long.toString(id)));
        } catch (IOException failed) {
            subscription.close();
            throw failed;
        }
        Thread.startVirtualThread(this::listen);
    }

    private void listen() {
        try {
            while (true) {
                var _ = subscription.receive();
                invalidations.incrementAndGet();
            }
        } catch (IOException _) {
            isSubscribed = false;
        }
    }

    /// Returns the cached value if it is still valid, and otherwise reads the key from the node.
    public Recorded read() {
        long sentNanos = System.nanoTime();
        long seen = invalidations.get();
        if (cached != null && cached.isAcknowledged() && isSubscribed && seen == invalidationsBeforeRead) {
            hits++;
            return new Recorded(
                    cached.node(),
                    item,
                    false,
                    cached.values(),
                    sentNanos,
                    System.nanoTime(),
                    cached.outcome(),
                    "",
                    null);
        }
        invalidationsBeforeRead = seen;
        cached = client.read(item);
        return cached;
    }

    /// Returns the number of reads that needed no request.
    public long hits() {
        return hits;
    }

    @Override
    public void close() {
        subscription.close();
    }
}
