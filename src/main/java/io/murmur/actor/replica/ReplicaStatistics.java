package io.murmur.actor.replica;

import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Now;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;

/// Statistics of all replicas on this node. Lanes update them when changes are durable; any thread may read them.
public final class ReplicaStatistics {

    private final AtomicReferenceArray<KeyCounts> livingKeys;
    private final AtomicReferenceArray<VersionVector> applied;
    private final Map<Integer, Long> tombstonesByLane = new ConcurrentHashMap<>();
    private final Map<Integer, Long> freeingUntilNanos = new ConcurrentHashMap<>();
    private final AtomicLong newest = new AtomicLong();
    private final LongAdder batches = new LongAdder();
    private final LongAdder changes = new LongAdder();
    private final LongAdder eventCreated = new LongAdder();
    private final LongAdder reads = new LongAdder();
    private final LongAdder expired = new LongAdder();
    private final LongAdder damaged = new LongAdder();

    public ReplicaStatistics(int partitionCount) {
        this.livingKeys = new AtomicReferenceArray<>(partitionCount);
        this.applied = new AtomicReferenceArray<>(partitionCount);
    }

    void livingKeys(int partition, KeyCounts keys) {
        livingKeys.set(partition, keys);
    }

    void tombstones(int lane, long count) {
        tombstonesByLane.put(lane, count);
    }

    /// Returns the number of deleted keys that this node stores until they are purged. After a start, it grows while
    /// the lanes count their rows.
    public long tombstones() {
        return tombstonesByLane.values().stream().mapToLong(Long::longValue).sum();
    }

    void applied(int partition, VersionVector withoutGaps) {
        applied.setRelease(partition, withoutGaps);
    }

    /// Raises the time of the newest write to `hybridTime`, unless it is already later.
    void newest(long hybridTime) {
        if (hybridTime > newest.get()) {
            newest.accumulateAndGet(hybridTime, Math::max);
        }
    }

    void recordBatch(int requests) {
        batches.increment();
        changes.add(requests);
    }

    void eventsCreated(int count) {
        eventCreated.add(count);
    }

    void freeingUntil(int partition, long nanos) {
        freeingUntilNanos.put(partition, nanos);
    }

    /// Returns the partitions that have just freed rows of deleted collections in the background.
    public Set<Integer> freeing(Now now) {
        freeingUntilNanos.values().removeIf(now::hasReached);
        return Set.copyOf(freeingUntilNanos.keySet());
    }

    void recordRead() {
        reads.increment();
    }

    void expired() {
        expired.increment();
    }

    void damaged() {
        damaged.increment();
    }

    /// Returns the number of keys in `partition` that have a visible value. The counts are 0 if this node has no
    /// replica of the partition.
    public KeyCounts livingKeys(int partition) {
        KeyCounts value = livingKeys.get(partition);
        return value == null ? KeyCounts.EMPTY : value;
    }

    /// Returns, for each writer, the counter up to which all events of `partition` are applied and durable on this
    /// node. The result is empty until the partition's lane has started.
    VersionVector applied(int partition) {
        VersionVector value = applied.get(partition);
        return value == null ? VersionVector.EMPTY : value;
    }

    /// Returns the hybrid time of the newest write on this node, or 0 if there is none.
    public long newest() {
        return newest.get();
    }

    /// Returns the number of batches of all lanes. [#changes] divided by this number is the average batch size.
    public long batches() {
        return batches.sum();
    }

    /// Returns the number of change requests that the lanes have decided.
    public long changes() {
        return changes.sum();
    }

    /// Returns the number of events that this node has created, for the writes, deletes and expiries that it
    /// coordinated.
    public long createdEventCount() {
        return eventCreated.sum();
    }

    /// Returns the number of requests that were dropped because their deadline had passed.
    public long expiredCount() {
        return expired.sum();
    }

    /// Returns the number of damaged rows that reads have found.
    public long damagedCount() {
        return damaged.sum();
    }

    /// Returns the number of objects that were read for coordinators.
    public long reads() {
        return reads.sum();
    }
}
