package io.murmur.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests the leaderless model of a node that can reach neither of the two other replicas.
final class LeaderlessModelTest {

    private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
    private static final ClusterState ALONE = ClusterState.of(
            NODES.getFirst(),
            new PartitionMap(1, new Partitions(2), Collections.nCopies(2, new PartitionMap.ReplicaSet(1, NODES))));

    private static Set<Integer> shortWith(Namespace fallback, Namespace... others) {
        return LeaderlessModel.partitionsBelowWriteQuorum(ALONE, new Namespaces(fallback, List.of(others)));
    }

    @Test
    void ignoresRaftNamespaces() {
        assertEquals(Set.of(), shortWith(Namespace.raft("default", 3, true)));
    }

    @Test
    void countsPartitionsForAnyLeaderlessNamespace() {
        assertEquals(Set.of(0, 1), shortWith(Namespace.raft("default", 3, true), TestNamespace.active("carts", 2, 2)));
        assertEquals(
                Set.of(0, 1), shortWith(TestNamespace.active("default", 1, 1), TestNamespace.active("carts", 2, 2)));
    }
}
