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
/// @param readsRows whether each replica also reads all its rows
/// @param unreachable the nodes that are known to be unreachable. They count as silent without being asked
public record AuditPlan(
        PartitionMap partitionMap, List<Integer> partitions, boolean readsRows, Set<NodeId> unreachable) {

    public AuditPlan {
        partitions = List.copyOf(partitions);
        unreachable = Collections.unmodifiableSet(new TreeSet<>(unreachable));
    }
}
