package io.murmur.cluster.selfrepair;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tells whether the zones and disks of a cluster have room for the target of a repair.
final class RepairRoom {

    /// Partitions differ in size, and new rows take extra space until they are compacted.
    private static final int SIZE_MARGIN = 2;

    /// How well the worst partition of a map is spread over zones.
    private record Spread(int zonesMin, int replicasPerZoneMax) {}

    private final FormedCluster formed;
    private final PartitionMap target;
    private final Map<NodeId, String> zones = new TreeMap<>();

    /// @param repaired the epoch that would begin the repair
    RepairRoom(FormedCluster formed, FormedCluster repaired) {
        this.formed = formed;
        this.target = Objects.requireNonNull(repaired.planning().plan()).target();
        // A node without a zone is a zone of its own. No zone's name has a space.
        Stream.concat(repaired.members().stream(), repaired.lost().stream().map(FormedCluster.Lost::member))
                .forEach(member ->
                        zones.put(member.node(), member.zone().isEmpty() ? "node " + member.node() : member.zone()));
    }

    /// Returns whether the replicas would be spread over the zones at least as well as now.
    boolean keepsZonesApart() {
        Spread before = spreadOf(formed.partitionMap());
        Spread after = spreadOf(target);
        return after.zonesMin() >= before.zonesMin() && after.replicasPerZoneMax() <= before.replicasPerZoneMax();
    }

    private Spread spreadOf(PartitionMap map) {
        int zonesMin = Integer.MAX_VALUE;
        int replicasPerZoneMax = 0;
        for (PartitionMap.ReplicaSet replicaSet : map.replicaSets()) {
            Map<String, Integer> counts = new TreeMap<>();
            replicaSet.nodes().forEach(node -> counts.merge(zones.getOrDefault(node, ""), 1, Integer::sum));
            zonesMin = Math.min(zonesMin, counts.size());
            replicasPerZoneMax = Math.max(replicasPerZoneMax, Collections.max(counts.values()));
        }
        return new Spread(zonesMin, replicasPerZoneMax);
    }

    /// Returns the name of the first member whose disk may be too small for its new replicas, or null if there is
    /// none. The disk of a replacement is not known.
    ///
    /// @param largePartitions the partitions that may hold most of the data of their nodes
    @Nullable
    String firstMemberWithoutSpace(Map<NodeId, AbsenceReport> reports, Set<Integer> largePartitions) {
        PartitionMap map = formed.partitionMap();
        Map<NodeId, Long> storedBytes = new TreeMap<>();
        reports.forEach((node, report) -> storedBytes.put(node, report.health().storedBytes()));
        long replicaBytes = storedBytes.entrySet().stream()
                .filter(entry -> !map.partitionsOf(entry.getKey()).isEmpty())
                .mapToLong(entry ->
                        entry.getValue() / map.partitionsOf(entry.getKey()).size())
                .max()
                .orElse(0);
        for (Member member : formed.members()) {
            List<Integer> gained = target.partitionsOf(member.node()).stream()
                    .filter(partition -> !map.isReplica(member.node(), partition))
                    .toList();
            long neededBytes = SIZE_MARGIN * replicaBytes * gained.size()
                    + bytesMaxOf(
                            gained.stream().filter(largePartitions::contains).toList(), storedBytes);
            AbsenceReport report = reports.get(member.node());
            if (report != null && !gained.isEmpty() && report.health().spareBytes() <= neededBytes) {
                return member.name();
            }
        }
        return null;
    }

    /// Returns an upper bound for the size of some partitions: all data of one replica's node for each of them.
    private long bytesMaxOf(List<Integer> partitions, Map<NodeId, Long> storedBytes) {
        Set<NodeId> holders = new TreeSet<>();
        for (int partition : partitions) {
            formed.partitionMap().replicasOf(partition).stream()
                    .filter(storedBytes::containsKey)
                    .min(Comparator.comparingLong(node -> storedBytes.getOrDefault(node, 0L)))
                    .ifPresent(holders::add);
        }
        return holders.stream()
                .mapToLong(node -> storedBytes.getOrDefault(node, 0L))
                .sum();
    }
}
