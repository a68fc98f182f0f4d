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

    private static final long NOT_BEHIND = Long.MIN_VALUE;
    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier nanoClock;
    private final Map<NodeId, AtomicLong> behindSinceNanos = new ConcurrentHashMap<>();
    private volatile LongConsumer lagListener = _ -> {};

    /// Creates statistics in which no peer is behind.
    ///
    /// @param nanoClock the actor's monotonic clock, in nanoseconds
    public PullStatistics(Collection<NodeId> peers, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        updatePeers(peers);
    }

    /// Updates the set of nodes that share partitions with this node.
    public void updatePeers(Collection<NodeId> peers) {
        behindSinceNanos.keySet().retainAll(peers);
        peers.forEach(peer -> behindSinceNanos.computeIfAbsent(peer, _ -> new AtomicLong(NOT_BEHIND)));
    }

    /// Sets a listener for the lag of each fetch, in nanoseconds.
    public void setLagListener(LongConsumer listener) {
        lagListener = listener;
    }

    void recordPull(long lagNanos) {
        lagListener.accept(lagNanos);
    }

    void recordBacklog(NodeId peer, long behindNanos, long nowNanos) {
        AtomicLong since = behindSinceNanos.get(peer);
        if (since != null) {
            since.set(behindNanos == 0 ? NOT_BEHIND : nowNanos - behindNanos);
        }
    }

    /// Returns the age of the oldest asynchronous write that a peer has not fetched, or 0 if there is none.
    public double behindSeconds() {
        double oldestSeconds = 0;
        long now = nanoClock.getAsLong();
        for (AtomicLong entry : behindSinceNanos.values()) {
            long since = entry.get();
            oldestSeconds =
                    since == NOT_BEHIND ? oldestSeconds : Math.max(oldestSeconds, (now - since) / NANOS_PER_SECOND);
        }
        return oldestSeconds;
    }
}
