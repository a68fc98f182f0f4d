package io.murmur.server.redis.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests which node lists which keys while clients switch to another order of replicas.
class ShownClusterTest {

    private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
    private static final PartitionMap PARTITION_MAP = Planner.firstMap(NODES, new Partitions(64), 3);
    private static final List<List<NodeId>> FORMER = PARTITION_MAP.replicaSets().stream()
            .map(PartitionMap.ReplicaSet::nodes)
            .toList();

    private static ShownCluster shown(int self, List<List<NodeId>> order, List<List<NodeId>> former) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int node = 0; node < NODES.size(); node++) {
            nodes.add(new ClusterNode(NODES.get(node), "n" + node, "127.0.0.1", 7001 + node, node == self, true));
        }
        var snapshot = new ClusterSnapshot("c1u5", 1, nodes, PARTITION_MAP.partitions(), order, former);
        return new ShownCluster(snapshot, ServerMode.CLUSTER);
    }

    /// A client that scans one node after the other must miss no partition. The order changes after 0, 1, 2 or
    /// 3 nodes have been scanned.
    @Test
    void scanMissesNoPartitionWhileOrderChanges() {
        List<List<NodeId>> order = ContactOrder.of(PARTITION_MAP);
        for (int before = 0; before <= NODES.size(); before++) {
            TreeSet<Integer> listed = new TreeSet<>();
            for (int node = 0; node < NODES.size(); node++) {
                ShownCluster shown = node < before ? shown(node, FORMER, List.of()) : shown(node, order, FORMER);
                IntStream.range(0, 64).filter(shown::isListed).forEach(listed::add);
            }
            assertEquals(64, listed.size(), before + " nodes asked before");
        }
    }

    @Test
    void showsOneSlotRangePerNode() {
        ShownCluster shown = shown(0, ContactOrder.of(PARTITION_MAP), List.of());
        assertEquals(3, shown.ranges().size());
        assertTrue(IntStream.range(0, 64).allMatch(partition -> shown.isListed(partition) == shown.isLocal(partition)));
    }
}
