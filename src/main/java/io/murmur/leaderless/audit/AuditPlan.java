package io.murmur.leaderless.audit;

import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The partitions that an audit verifies, and how it verifies them.
///
/// @param partitionMap the replicas of each partition
/// @param partitions the partitions to verify, sorted
/// @param readsRows whether each replica also reads all its rows
/// @param unreachable the nodes that are known to be unreachable. They count as silent without being asked
/// @param linked the linked clusters, whose replicas are compared too
public record AuditPlan(
        PartitionMap partitionMap,
        List<Integer> partitions,
        boolean readsRows,
        Set<NodeId> unreachable,
        LinkedClusters linked) {

    public AuditPlan {
        partitions = List.copyOf(partitions);
        unreachable = Collections.unmodifiableSet(new TreeSet<>(unreachable));
    }

    /// Returns the replicas of a partition in all regions.
    List<NodeId> replicasOf(int partition) {
        return Stream.concat(
                        partitionMap.replicasOf(partition).stream(), linked.replicasOf(partition).keySet().stream())
                .toList();
    }

    /// Returns the nodes that are not asked, including those behind a link that is down.
    Set<NodeId> silentNodes() {
        Set<NodeId> silent = new TreeSet<>(unreachable);
        partitions.forEach(partition -> linked.replicasOf(partition).keySet().stream()
                .filter(node -> !linked.isConnected(node))
                .forEach(silent::add));
        return silent;
    }

    /// Returns whether the replicas of all regions are known. They are not until each link has worked once.
    boolean knowsAllRegions() {
        return linked.all().stream().allMatch(cluster -> cluster.state() != null);
    }
}
