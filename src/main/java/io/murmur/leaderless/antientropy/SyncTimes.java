package io.murmur.leaderless.antientropy;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Records when this node and each peer last held the same data in each partition. From that follows which partitions
/// to compare first if there are too many. Mutable, owned by one [ExchangeMachine].
final class SyncTimes {

    private final long overdueMillis;
    private final TreeMap<NodeId, TreeMap<Integer, Long>> sinceNanos = new TreeMap<>();

    private final TreeMap<NodeId, Integer> turns = new TreeMap<>();

    SyncTimes(long overdueMillis) {
        this.overdueMillis = overdueMillis;
    }

    void note(NodeId peer, Iterable<Integer> partitions, Now now) {
        TreeMap<Integer, Long> since = sinceNanos.computeIfAbsent(peer, _ -> new TreeMap<>());
        partitions.forEach(partition -> since.put(partition, now.nanos()));
    }

    /// Leaves at most `max` partitions in `suspects`. Over time each one gets its turn.
    void limit(NodeId peer, NavigableMap<Integer, ?> suspects, int max) {
        if (suspects.size() > max) {
            List<Integer> ordered = new ArrayList<>(
                    suspects.tailMap(turns.getOrDefault(peer, 0)).keySet());
            suspects.keySet().stream().limit(suspects.size() - ordered.size()).forEach(ordered::add);
            turns.put(peer, ordered.get(max));
            ordered.subList(max, ordered.size()).forEach(suspects::remove);
        }
    }

    /// Whether they have not held the same data for too long. The time starts with the first call.
    boolean isOverdue(NodeId peer, int partition, Now now) {
        long since =
                sinceNanos.computeIfAbsent(peer, _ -> new TreeMap<>()).computeIfAbsent(partition, _ -> now.nanos());
        return now.nanos() - since >= overdueMillis * 1_000_000;
    }
}
