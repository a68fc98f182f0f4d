package io.murmur.leaderless.antientropy.pull;

import io.murmur.machine.Now;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;

/// Partitions with writes that a peer lacks, each with the monotonic time of its oldest such write. Mutable.
public final class Backlog {

    /// In the order in which the partitions were added, so that busy ones cannot starve the others.
    private final Map<Integer, Long> sinceNanos = new LinkedHashMap<>();

    private long oldestNanos;

    public void add(int partition, long nanos) {
        oldestNanos = isEmpty() ? nanos : earlierOf(oldestNanos, nanos);
        sinceNanos.merge(partition, nanos, Backlog::earlierOf);
    }

    /// Compares by subtraction, because monotonic times may overflow.
    private static long earlierOf(long one, long other) {
        return one - other < 0 ? one : other;
    }

    /// Removes and returns the first `countMax` partitions that are selected.
    public Backlog take(IntPredicate isSelected, int countMax) {
        Backlog taken = new Backlog();
        forEach((partition, nanos) -> {
            if (taken.size() < countMax && isSelected.test(partition)) {
                taken.add(partition, nanos);
            }
        });
        if (sinceNanos.keySet().removeAll(taken.sinceNanos.keySet())) {
            oldestNanos =
                    sinceNanos.values().stream().reduce(Backlog::earlierOf).orElse(0L);
        }
        return taken;
    }

    public void forEach(BiConsumer<Integer, Long> action) {
        sinceNanos.forEach(action);
    }

    /// Returns the partitions, sorted.
    public List<Integer> partitions() {
        return sinceNanos.keySet().stream().sorted().toList();
    }

    int size() {
        return sinceNanos.size();
    }

    boolean isEmpty() {
        return sinceNanos.isEmpty();
    }

    /// Returns the age of the oldest write, or 0 if there is none.
    public long ageNanos(Now now) {
        return isEmpty() ? 0 : now.nanos() - oldestNanos;
    }
}
