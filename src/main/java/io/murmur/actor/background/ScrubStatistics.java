package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.message.Flaw;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/// Statistics of scrub, the background job that checks stored rows for corruption. Written by the background actor,
/// read by any thread.
public final class ScrubStatistics {

    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier nanoClock;
    private final Map<Integer, Long> finishedNanos = new ConcurrentHashMap<>();
    private final LongAdder rows = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder restored = new LongAdder();
    private final LongAdder lost = new LongAdder();
    private final Map<Flaw.Kind, LongAdder> found;
    private volatile int restoring;

    /// Creates statistics with all counters at 0.
    ///
    /// @param partitions the partitions of this node, sorted
    /// @param nanoClock the monotonic clock, in nanoseconds
    public ScrubStatistics(List<Integer> partitions, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;

        Map<Flaw.Kind, LongAdder> counters = new EnumMap<>(Flaw.Kind.class);
        for (Flaw.Kind kind : Flaw.Kind.values()) {
            counters.put(kind, new LongAdder());
        }
        this.found = Collections.unmodifiableMap(counters);
        updatePartitions(partitions);
    }

    /// Updates the partitions of this node. The scrub age of a new partition starts at 0.
    public void updatePartitions(List<Integer> partitions) {
        long nowNanos = nanoClock.getAsLong();
        finishedNanos.keySet().retainAll(new TreeSet<>(partitions));
        partitions.forEach(partition -> finishedNanos.putIfAbsent(partition, nowNanos));
    }

    void recordRead(int moreRows, long moreBytes) {
        rows.add(moreRows);
        bytes.add(moreBytes);
    }

    void found(Flaw.Kind kind) {
        LongAdder counter = found.get(kind);
        if (counter != null) {
            counter.increment();
        }
    }

    void restored() {
        restored.increment();
    }

    void restoring(int keys) {
        restoring = keys;
    }

    void lost(int events) {
        lost.add(events);
    }

    void finished(int partition) {
        finishedNanos.replace(partition, nanoClock.getAsLong());
    }

    public long rows() {
        return rows.sum();
    }

    /// Returns the total size of the objects that scrub has read.
    public long bytes() {
        return bytes.sum();
    }

    /// Returns how often damage of this kind was found. The same damage is counted each time it is found.
    public long flawCount(Flaw.Kind kind) {
        LongAdder counter = found.get(kind);
        return counter == null ? 0 : counter.sum();
    }

    /// Returns how often damage of any kind was found.
    public long flawCount() {
        return found.values().stream().mapToLong(LongAdder::sum).sum();
    }

    /// Returns the number of keys whose rows were restored from other replicas.
    public long restoredCount() {
        return restored.sum();
    }

    /// Returns the number of keys whose rows are being restored or are waiting to be restored.
    public int restoringCount() {
        return restoring;
    }

    /// Returns the number of events that were in a corrupt row and that no other replica had.
    public long lostCount() {
        return lost.sum();
    }

    /// Returns the longest time since any partition was last scrubbed completely. For a partition that was never
    /// scrubbed, the time counts from the start.
    public double ageSeconds() {
        long nowNanos = nanoClock.getAsLong();
        long maxAgeNanos = 0;
        for (long finished : finishedNanos.values()) {
            maxAgeNanos = Math.max(maxAgeNanos, nowNanos - finished);
        }
        return maxAgeNanos / NANOS_PER_SECOND;
    }
}
