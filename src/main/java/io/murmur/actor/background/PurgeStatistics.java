package io.murmur.actor.background;

import java.util.concurrent.atomic.LongAdder;

/// Statistics of purging. Written by the background actor, read by any thread.
public final class PurgeStatistics {

    private final LongAdder purged = new LongAdder();
    private final LongAdder deferred = new LongAdder();
    private volatile int waiting;

    void purged() {
        purged.increment();
    }

    void deferred() {
        deferred.increment();
    }

    void waiting(int keys) {
        waiting = keys;
    }

    /// Returns the number of deleted keys that all replicas have purged at the request of this node.
    public long purgedCount() {
        return purged.sum();
    }

    /// Returns the number of attempts that failed because a replica held a different object or did not reply.
    public long deferredCount() {
        return deferred.sum();
    }

    /// Returns the number of known deleted keys that are not purged yet. Some keys whose purge failed are counted
    /// again only after the next scan.
    public long waiting() {
        return waiting;
    }
}
