package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Creates partition maps and cluster states for tests, as one node would know them.
public final class TestCluster {

    /// The incarnation of every node. The writers of earlier incarnations create no further events.
    public static final long INCARNATION = 2;

    private TestCluster() {}

    /// Returns a partition map with one partition for each list of replicas.
    ///
    /// @param epoch the epoch of the first partition. Each further partition has the next epoch.
    @SafeVarargs
    public static PartitionMap map(long epoch, List<NodeId>... replicas) {
        List<PartitionMap.ReplicaSet> replicaSets = Stream.iterate(0, partition -> partition + 1)
                .limit(replicas.length)
                .map(partition -> new PartitionMap.ReplicaSet(epoch + partition, replicas[partition]))
                .toList();
        return new PartitionMap(epoch + replicas.length - 1, new Partitions(replicas.length), replicaSets);
    }

    /// Returns a state that knows all nodes. `isReachable` says which of them are reachable.
    public static ClusterState of(NodeId self, PartitionMap map, Predicate<NodeId> isReachable) {
        TreeMap<NodeId, ClusterState.Member> members = new TreeMap<>();
        for (NodeId node : map.nodes()) {
            boolean reachable = isReachable.test(node);
            members.put(node, new ClusterState.Member(INCARNATION, reachable ? 1 : ClusterState.SILENT, reachable));
        }
        return ClusterState.of(self, map).withMembers(members);
    }
}
