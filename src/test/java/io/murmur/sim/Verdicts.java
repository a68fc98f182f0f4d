package io.murmur.sim;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Named counters of the cases that checkers judged. A checker that skips every case never fails,
/// so a test adds up the counters of its runs and requires a minimum of each.
///
/// Not thread-safe: each run has its own instance.
public final class Verdicts {
    private final Map<String, Long> counts = new TreeMap<>();

    public void add(String name, long count) {
        if (count != 0) {
            counts.merge(name, count, Long::sum);
        }
    }

    public void addAll(Verdicts other) {
        other.counts.forEach(this::add);
    }

    /// Returns 0 for a counter that nothing was added to.
    public long get(String name) {
        return counts.getOrDefault(name, 0L);
    }

    /// Returns one message for each counter that is below its minimum, ordered by name.
    public List<String> tooFew(Map<String, Long> minimums) {
        return minimums.entrySet().stream()
                .filter(minimum -> get(minimum.getKey()) < minimum.getValue())
                .sorted(Map.Entry.comparingByKey())
                .map(minimum -> "The count of \"%s\" is %d, below the minimum of %d."
                        .formatted(minimum.getKey(), get(minimum.getKey()), minimum.getValue()))
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Verdicts verdicts && counts.equals(verdicts.counts);
    }

    @Override
    public int hashCode() {
        return counts.hashCode();
    }

    @Override
    public String toString() {
        return counts.entrySet().stream()
                .map(count -> count.getKey() + ": " + count.getValue())
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
