package io.murmur.actor.background;

import io.murmur.machine.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// Statistics about asynchronous writes that other replicas have not fetched yet. Written by the background actor, read
/// by any thread.
public final class PullStatistics {

    private static final long NOTHING = Long.MIN_VALUE;
    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier nanoClock;
    private final Map<NodeId, AtomicLong> sinceNanos = new ConcurrentHashMap<>();
    private volatile LongConsumer lags = _ -> {};

    /// Creates statistics in which no peer is behind.
    ///
    /// @param nanoClock the actor's monotonic clock, in nanoseconds
    public PullStatistics(Collection<NodeId> peers, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        follow(peers);
    }

    /// Updates the set of nodes that share partitions with this node.
    public void follow(Collection<NodeId> peers) {
        sinceNanos.keySet().retainAll(peers);
        peers.forEach(peer -> sinceNanos.computeIfAbsent(peer, _ -> new AtomicLong(NOTHING)));
    }

    /// Sets a listener for the lag of each fetch, in nanoseconds.
    public void listen(LongConsumer listener) {
        lags = listener;
    }

    void pulled(long lagNanos) {
        lags.accept(lagNanos);
    }

    void behind(NodeId peer, long behindNanos, long nowNanos) {
        AtomicLong since = sinceNanos.get(peer);
        if (since != null) {
            since.set(behindNanos == 0 ? NOTHING : nowNanos - behindNanos);
        }
    }

    /// Returns the age of the oldest asynchronous write that a peer has not fetched, or 0 if there is none.
    public double behindSeconds() {
        double oldest = 0;
        long now = nanoClock.getAsLong();
        for (AtomicLong each : sinceNanos.values()) {
            long since = each.get();
            oldest = since == NOTHING ? oldest : Math.max(oldest, (now - since) / NANOS_PER_SECOND);
        }
        return oldest;
    }
}
