package io.murmur.server.redis.statistics;

import java.util.concurrent.atomic.LongAdder;

/// Counts key lookups and expired keys in the namespaces of every protocol. Thread-safe.
///
/// Each lookup or expiry is counted by only one node, so the sum over all nodes is the total for the cluster.
public final class KeyStatistics {

    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final LongAdder expired = new LongAdder();

    /// Adds the counts of one command. Most are 0, and adding those would still cost an atomic operation.
    public void add(int hitCount, int missCount, int expiredCount) {
        addUnlessZero(hits, hitCount);
        addUnlessZero(misses, missCount);
        addUnlessZero(expired, expiredCount);
    }

    private static void addUnlessZero(LongAdder counter, int count) {
        if (count != 0) {
            counter.add(count);
        }
    }

    /// Returns the counter of lookups that found their key.
    public LongAdder hits() {
        return hits;
    }

    /// Returns the counter of lookups of a key that does not exist.
    public LongAdder misses() {
        return misses;
    }

    /// Returns the counter of keys that were deleted because they had expired.
    public LongAdder expired() {
        return expired;
    }
}
