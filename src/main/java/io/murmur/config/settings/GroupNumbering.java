package io.murmur.config.settings;

import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.PlanRefused;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Reads, changes and writes the numbers from which the ids of Raft and Paxos groups follow: the
/// [range][Namespaces#groupRangeAt] and the [home index][Namespaces#homeIndexAt] of each namespace. Mutable.
///
/// Nodes delete a group whose id disappears, so a change of one namespace must keep the numbers of all others. The
/// settings text has only those numbers that differ from the index of their namespace. It thus stays readable for
/// earlier versions as long as possible.
final class GroupNumbering {

    /// The highest allowed range. It ensures that a group number fits into an `int`, even with the maximum number of
    /// partitions.
    private static final int RANGE_MAX = 100_000;

    private final List<String> names;
    private final List<Integer> ranges = new ArrayList<>();
    private final List<Integer> homeIndexes = new ArrayList<>();

    /// The highest range that has ever been used.
    private int highestRange;

    GroupNumbering(String settings) {
        var parsed = SettingsText.parse(settings);
        names = new ArrayList<>(SettingsText.namesIn(settings));
        for (String name : names) {
            Map<String, String> values = parsed.getOrDefault(name, Collections.emptySortedMap());
            String index = Integer.toString(ranges.size());
            ranges.add(Integer.parseInt(values.getOrDefault(SettingsText.GROUP_RANGE, index)));
            homeIndexes.add(Integer.parseInt(values.getOrDefault(SettingsText.HOME_INDEX, index)));
        }
        highestRange = ranges.stream().reduce(SettingsText.removedRangeIn(settings), Math::max);
    }

    Namespaces applyTo(Namespaces namespaces) {
        return namespaces.withGroupNumbers(ranges, homeIndexes);
    }

    /// Marks the next range as used.
    void skipRange() {
        if (++highestRange > RANGE_MAX) {
            throw new PlanRefused("a cluster can add or change namespaces " + RANGE_MAX + " times at most");
        }
    }

    /// Gives a namespace a range that has never been used. An unknown namespace is added at the end.
    void assignUnusedRange(String name) {
        skipRange();
        if (names.contains(name)) {
            ranges.set(names.indexOf(name), highestRange);
            return;
        }
        names.add(name);
        ranges.add(highestRange);
        homeIndexes.add(IntStream.range(0, names.size())
                .filter(index -> !homeIndexes.contains(index))
                .findFirst()
                .orElseThrow());
    }

    void remove(String name) {
        int index = names.indexOf(name);
        names.remove(index);
        ranges.remove(/* index */ index);
        homeIndexes.remove(/* index */ index);
    }

    /// Adds the numbers to a settings text that has the same namespaces.
    String addTo(String canonical) {
        // The text has one "name{key=value,...}" per namespace, separated by spaces. The databases follow them.
        List<String> entries = new ArrayList<>(List.of(canonical.split(" ", -1)));
        for (int index = 0; index < names.size(); index++) {
            String numbers =
                    pair(SettingsText.GROUP_RANGE, ranges, index) + pair(SettingsText.HOME_INDEX, homeIndexes, index);
            entries.set(index, entries.get(index).replace("}", numbers + "}"));
        }
        if (!ranges.contains(highestRange)) {
            entries.add(SettingsText.REMOVED + "{" + SettingsText.GROUP_RANGE + "=" + highestRange + "}");
        }
        return String.join(" ", entries);
    }

    private static String pair(String key, List<Integer> numbers, int index) {
        return numbers.get(index) == index ? "" : "," + key + "=" + numbers.get(index);
    }
}
