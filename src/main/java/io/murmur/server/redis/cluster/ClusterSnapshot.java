package io.murmur.server.redis.cluster;

import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.NodeId;
import java.util.List;

/// The cluster as a node knows it at one moment. Immutable.
///
/// @param clusterId as text, for people only
/// @param configEpoch rises with every change that clients should notice: of the partition map, or of reachable nodes
/// @param nodes all members in a fixed order, this one included
/// @param replicas for each partition its replicas, in the order in which clients are sent to them
/// @param former the previous order, while clients may still be scanning keys with it; else empty
public record ClusterSnapshot(
        String clusterId,
        long configEpoch,
        List<ClusterNode> nodes,
        Partitions partitions,
        List<List<NodeId>> replicas,
        List<List<NodeId>> former) {

    public ClusterSnapshot {
        nodes = List.copyOf(nodes);
        replicas = copyOf(replicas);
        former = copyOf(former);
        if (nodes.stream().filter(ClusterNode::self).count() != 1) {
            throw new IllegalArgumentException("exactly one node is this one");
        }
        if (replicas.size() != partitions.count()) {
            throw new IllegalArgumentException(replicas.size() + " lists of replicas for " + partitions.count());
        }
    }

    private static List<List<NodeId>> copyOf(List<List<NodeId>> lists) {
        return lists.stream().map(List::copyOf).toList();
    }

    public ClusterNode self() {
        return nodes.stream().filter(ClusterNode::self).findFirst().orElseThrow();
    }
}
