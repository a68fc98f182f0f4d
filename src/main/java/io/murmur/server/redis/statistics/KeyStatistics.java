package io.murmur.server.redis.statistics;

import java.util.concurrent.atomic.LongAdder;

/// Counts key lookups and expired keys, in all kinds of namespaces. Thread-safe.
///
/// Only one node counts each event, so the sum over all nodes is the figure of the cluster.
public final class KeyStatistics {

    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final LongAdder expired = new LongAdder();

    /// Lookups that found their key.
    public LongAdder hits() {
        return hits;
    }

    /// Lookups of a key that does not exist.
    public LongAdder misses() {
        return misses;
    }

    /// Keys that were deleted because their expiry time had passed.
    public LongAdder expired() {
        return expired;
    }
}
