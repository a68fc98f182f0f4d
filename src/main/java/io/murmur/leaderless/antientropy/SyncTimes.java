package io.murmur.leaderless.antientropy;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// Records when this node and each peer last held the same data in each partition. It also selects the partitions to
/// compare if there are too many for one exchange. Mutable, owned by one [ExchangeMachine].
final class SyncTimes {

    /// The factor by which `overdueMillis` is extended for a partition in which this node is freeing deleted rows.
    private static final int FREEING_FACTOR = 60;

    private final long overdueMillis;
    private Set<Integer> freeing = Collections.emptySet();
    private final TreeMap<NodeId, TreeMap<Integer, Long>> lastAgreedNanos = new TreeMap<>();

    private final TreeMap<NodeId, Integer> nextPartitionByPeer = new TreeMap<>();

    SyncTimes(long overdueMillis) {
        this.overdueMillis = overdueMillis;
    }

    void setFreeing(Set<Integer> partitions) {
        freeing = partitions;
    }

    /// Returns whether this node is freeing deleted rows. Each replica does that at its own pace, so their trees differ
    /// meanwhile. Comparing them would list millions of rows again and again.
    boolean isFreeing(int partition) {
        return freeing.contains(partition);
    }

    void recordAgreement(NodeId peer, Iterable<Integer> partitions, Now now) {
        TreeMap<Integer, Long> lastAgreed = lastAgreedNanos.computeIfAbsent(peer, _ -> new TreeMap<>());
        partitions.forEach(partition -> lastAgreed.put(partition, now.nanos()));
    }

    /// Removes partitions from `suspects` until at most `max` remain. The selection rotates, so that every
    /// partition is eventually compared.
    void limit(NodeId peer, NavigableMap<Integer, ?> suspects, int max) {
        if (suspects.size() > max) {
            // Start at the partition where the previous selection stopped, and wrap around.
            List<Integer> ordered = new ArrayList<>(
                    suspects.tailMap(nextPartitionByPeer.getOrDefault(peer, 0)).keySet());
            suspects.keySet().stream().limit(suspects.size() - ordered.size()).forEach(ordered::add);
            nextPartitionByPeer.put(peer, ordered.get(max));
            ordered.subList(max, ordered.size()).forEach(suspects::remove);
        }
    }

    /// Returns whether this node and `peer` have not agreed on `partition` for too long. If they never agreed, the
    /// time counts from the first call.
    boolean isOverdue(NodeId peer, int partition, Now now) {
        long lastAgreed = lastAgreedNanos
                .computeIfAbsent(peer, _ -> new TreeMap<>())
                .computeIfAbsent(partition, _ -> now.nanos());
        return now.nanos() - lastAgreed >= overdueMillis * 1_000_000 * (isFreeing(partition) ? FREEING_FACTOR : 1);
    }
}
