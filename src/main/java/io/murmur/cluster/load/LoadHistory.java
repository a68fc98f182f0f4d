package io.murmur.cluster.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The intervals of the last hour, by the name of their node, oldest first. A replaced node therefore continues the
/// history of its predecessor. Not thread-safe.
final class LoadHistory {

    /// How long an interval is kept after its end.
    static final int KEPT_MILLIS = (Timeline.POINTS + 2) * Interval.MILLIS;

    private final TreeMap<String, List<Interval>> byNode = new TreeMap<>();

    /// Adds an interval, unless its period is already covered. Copies of an interval can arrive from several nodes,
    /// with times that differ by the delay of the network.
    void add(String node, Interval added) {
        List<Interval> known = byNode.computeIfAbsent(node, _ -> new ArrayList<>());
        int index = known.size();
        while (index > 0 && known.get(index - 1).endMillis() >= added.middleMillis()) {
            index--;
        }
        if (index == known.size() || !known.get(index).contains(added.middleMillis())) {
            known.add(index, added);
        }
    }

    void dropExpired(long nowMillis) {
        byNode.values().forEach(known -> known.removeIf(interval -> nowMillis - interval.endMillis() > KEPT_MILLIS));
        byNode.values().removeIf(List::isEmpty);
    }

    /// Returns the intervals of a node that ended in the last `millis`, with times relative to now.
    List<Interval> recent(String node, long millis, long nowMillis) {
        return byNode.getOrDefault(node, List.of()).stream()
                .filter(interval -> nowMillis - interval.endMillis() <= millis)
                .map(interval -> interval.shiftedBy(-nowMillis))
                .toList();
    }

    /// Returns all nodes, beginning with the one whose newest interval is oldest.
    List<String> longestSilentFirst() {
        return byNode.entrySet().stream()
                .sorted(Comparator.comparingLong(
                        entry -> entry.getValue().getLast().endMillis()))
                .map(Map.Entry::getKey)
                .toList();
    }

    SortedMap<String, List<Interval>> copy() {
        TreeMap<String, List<Interval>> copy = new TreeMap<>();
        byNode.forEach((node, known) -> copy.put(node, List.copyOf(known)));
        return copy;
    }
}
