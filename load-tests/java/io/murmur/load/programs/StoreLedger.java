package io.murmur.load.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The values that the entries and counters of one store may have, according to the replies that its clients got.
/// Thread-safe.
final class StoreLedger {
    /// The value of an entry that does not exist.
    static final String ABSENT = "-";

    private record Range(long min, long max) {}

    private final Map<String, Set<String>> entries = new TreeMap<>();
    private final Map<String, Range> counters = new TreeMap<>();

    /// For each key, the values that may be stored at a node without the knowledge of later writes. They can reappear.
    private final Map<String, Set<String>> strays = new TreeMap<>();

    /// Records an acknowledged write or delete, which replaces all acknowledged values.
    synchronized void acknowledge(String key, String value) {
        entries.put(key, new TreeSet<>(Set.of(value)));
    }

    /// Records an acknowledged write that did not know of the previous one, so that either may win.
    synchronized void acknowledgeConcurrent(String key, String value) {
        entries.computeIfAbsent(key, _ -> new TreeSet<>()).add(value);
    }

    /// Records an attempt to write or delete that got no reply, or an error.
    synchronized void attempt(String key, String value) {
        entries.putIfAbsent(key, new TreeSet<>(Set.of(ABSENT)));
        strays.computeIfAbsent(key, _ -> new TreeSet<>()).add(value);
    }

    /// Records increments by one.
    ///
    /// @param uncertain the number of attempts that may or may not have been applied
    synchronized void count(String key, int acknowledged, int uncertain) {
        counters.merge(
                key,
                new Range(acknowledged, acknowledged + uncertain),
                (one, other) -> new Range(one.min + other.min, one.max + other.max));
    }

    synchronized List<String> keys() {
        return new ArrayList<>(entries.keySet());
    }

    synchronized List<String> counterKeys() {
        return new ArrayList<>(counters.keySet());
    }

    /// Returns what is wrong with a value that was read.
    synchronized Optional<String> judge(String key, String found) {
        Set<String> allowed = new TreeSet<>(entries.getOrDefault(key, Set.of(ABSENT)));
        allowed.addAll(strays.getOrDefault(key, Set.of()));
        return allowed.contains(found) ? Optional.empty() : Optional.of(key + " is " + found + ", not " + allowed);
    }

    /// Returns what is wrong with the total of a counter that was read.
    synchronized Optional<String> judgeTotal(String key, String found) {
        Range range = counters.getOrDefault(key, new Range(0, 0));
        long total = found.equals(ABSENT) ? 0 : Long.parseLong(found);
        return range.min <= total && total <= range.max
                ? Optional.empty()
                : Optional.of(key + " is " + total + ", not from " + range.min + " to " + range.max);
    }

    /// Describes what an audit checks.
    synchronized String summary() {
        if (!counters.isEmpty()) {
            long acknowledged = counters.values().stream().mapToLong(Range::min).sum();
            long uncertain = counters.values().stream().mapToLong(Range::max).sum() - acknowledged;
            return acknowledged + " increments and " + uncertain + " uncertain ones";
        }
        long deleted = entries.values().stream().filter(Set.of(ABSENT)::equals).count();
        return (entries.size() - deleted) + " entries, " + deleted + " deleted, " + strays.size() + " uncertain";
    }
}
