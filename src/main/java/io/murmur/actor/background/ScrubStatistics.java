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

/// Statistics of scrub. Written by the background actor, read by any thread.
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

    /// @param partitions of this node, sorted
    /// @param nanoClock monotonic nanoseconds
    public ScrubStatistics(List<Integer> partitions, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;

        Map<Flaw.Kind, LongAdder> counters = new EnumMap<>(Flaw.Kind.class);
        for (Flaw.Kind kind : Flaw.Kind.values()) {
            counters.put(kind, new LongAdder());
        }
        this.found = Collections.unmodifiableMap(counters);
        follow(partitions);
    }

    /// The partitions of this node are these now. For new ones the time begins now.
    public void follow(List<Integer> partitions) {
        long now = nanoClock.getAsLong();
        finishedNanos.keySet().retainAll(new TreeSet<>(partitions));
        partitions.forEach(partition -> finishedNanos.putIfAbsent(partition, now));
    }

    void read(int moreRows, long moreBytes) {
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

    /// Total size of the objects read.
    public long bytes() {
        return bytes.sum();
    }

    /// Damage of one kind, counted each time it is found.
    public long foundSoFar(Flaw.Kind kind) {
        LongAdder counter = found.get(kind);
        return counter == null ? 0 : counter.sum();
    }

    /// Damage of all kinds.
    public long foundSoFar() {
        return found.values().stream().mapToLong(LongAdder::sum).sum();
    }

    /// Keys whose rows were repaired from other replicas.
    public long restoredSoFar() {
        return restored.sum();
    }

    /// Keys whose rows are being repaired, or wait for it.
    public int restoringNow() {
        return restoring;
    }

    /// Events that were in a damaged row and that no other replica had.
    public long lostSoFar() {
        return lost.sum();
    }

    /// Time since all rows of a partition were last read, the maximum over all partitions; since the start, if it
    /// never happened.
    public double ageSeconds() {
        long now = nanoClock.getAsLong();
        long oldest = 0;
        for (long finished : finishedNanos.values()) {
            oldest = Math.max(oldest, now - finished);
        }
        return oldest / NANOS_PER_SECOND;
    }
}
