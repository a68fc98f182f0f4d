package io.murmur.leaderless.audit;

import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The partitions that an audit verifies, and how it verifies them.
///
/// @param partitionMap the replicas of each partition
/// @param partitions the partitions to verify, sorted
/// @param reads whether each replica also reads all its rows
/// @param away the nodes that are known to be unreachable. They count as silent without being asked
public record AuditPlan(PartitionMap partitionMap, List<Integer> partitions, boolean reads, Set<NodeId> away) {

    public AuditPlan {
        partitions = List.copyOf(partitions);
        away = Collections.unmodifiableSet(new TreeSet<>(away));
    }
}
