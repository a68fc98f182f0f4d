package io.murmur.server.redis.cluster;

import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.NodeId;
import java.util.List;

/// The members of the cluster and the placement of replicas, as this node knows them at one moment. Immutable.
///
/// @param clusterId the id of the cluster as text, for display only
/// @param configEpoch a number that increases with every change that clients should notice, whether of the partition
///     map or of the reachable nodes
/// @param nodes all members in a fixed order, including this node
/// @param replicas the replicas of each partition, in the order in which clients are directed to them
/// @param formerReplicas the previous value of `replicas`, as long as clients may still be scanning keys with it;
///     otherwise empty
public record ClusterSnapshot(
        String clusterId,
        long configEpoch,
        List<ClusterNode> nodes,
        Partitions partitions,
        List<List<NodeId>> replicas,
        List<List<NodeId>> formerReplicas) {

    public ClusterSnapshot {
        nodes = List.copyOf(nodes);
        replicas = deepCopy(replicas);
        formerReplicas = deepCopy(formerReplicas);
        if (nodes.stream().filter(ClusterNode::self).count() != 1) {
            throw new IllegalArgumentException("exactly one node must be marked as the local node");
        }
        if (replicas.size() != partitions.count()) {
            throw new IllegalArgumentException(
                    "there are " + replicas.size() + " lists of replicas for " + partitions.count() + " partitions");
        }
    }

    private static List<List<NodeId>> deepCopy(List<List<NodeId>> lists) {
        return lists.stream().map(List::copyOf).toList();
    }

    public ClusterNode self() {
        return nodes.stream().filter(ClusterNode::self).findFirst().orElseThrow();
    }
}
