package io.murmur.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests which node clients are told to contact for which slots. There must be few ranges and equal shares, and
/// little may change when a node becomes unreachable.
class ContactOrderTest {

    private static final Partitions Q = new Partitions(256);

    private static PartitionMap plan(int nodes, int replicas, int seed) {
        Random random = new Random(seed);
        List<NodeId> members = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            members.add(new NodeId(random.nextLong()));
        }
        return Planner.firstMap(members, Q, replicas);
    }

    /// Returns the node that clients are told to contact for each partition, while the nodes in `unreachable` are
    /// down.
    private static List<NodeId> firsts(List<List<NodeId>> order, List<NodeId> unreachable) {
        return order.stream()
                .map(contacts -> contacts.stream()
                        .filter(node -> !unreachable.contains(node))
                        .findFirst()
                        .orElse(contacts.getFirst()))
                .toList();
    }

    private static int ranges(List<NodeId> firsts) {
        int ranges = 1;
        for (int i = 1; i < firsts.size(); i++) {
            ranges += firsts.get(i).equals(firsts.get(i - 1)) ? 0 : 1;
        }
        return ranges;
    }

    private static int most(List<NodeId> firsts) {
        TreeMap<NodeId, Integer> counts = new TreeMap<>();
        firsts.forEach(node -> counts.merge(node, 1, Integer::sum));
        return Collections.max(counts.values());
    }

    /// Returns the fewest ranges that the map allows if shares may be unequal, so that each range is as long as
    /// possible.
    private static int rangesAtLeast(PartitionMap partitionMap) {
        int ranges = 0;
        TreeSet<NodeId> common = new TreeSet<>();
        for (int partition = 0; partition < Q.count(); partition++) {
            common.retainAll(partitionMap.replicasOf(partition));
            if (common.isEmpty()) {
                ranges++;
                common.addAll(partitionMap.replicasOf(partition));
            }
        }
        return ranges;
    }

    @Test
    void threeNodesWithAllPartitionsGetOneRangeEach() {
        for (int seed = 0; seed < 20; seed++) {
            PartitionMap partitionMap = plan(3, 3, seed);
            List<List<NodeId>> order = ContactOrder.of(partitionMap);
            assertEquals(3, ranges(firsts(order, List.of())));
            assertEquals(86, most(firsts(order, List.of())));
            for (NodeId lost : partitionMap.nodes()) {
                assertTrue(ranges(firsts(order, List.of(lost))) <= 4);
                assertEquals(129, most(firsts(order, List.of(lost))), 1);
            }
        }
    }

    @Test
    void givesEqualSharesInFewRanges() {
        for (int nodes = 1; nodes <= 12; nodes++) {
            for (int replicas = 1; replicas <= Math.min(nodes, 5); replicas++) {
                PartitionMap partitionMap = plan(nodes, replicas, nodes);
                List<NodeId> firsts = firsts(ContactOrder.of(partitionMap), List.of());
                String what = nodes + " nodes, " + replicas + " replicas: " + ranges(firsts) + " ranges of "
                        + rangesAtLeast(partitionMap) + ", most " + most(firsts);
                assertTrue(ranges(firsts) <= Math.max(nodes, rangesAtLeast(partitionMap) * 1.1 + 2), what);
                assertTrue(most(firsts) <= Q.count() / nodes + 2, what);
            }
        }
    }

    @Test
    void movesOnlyThePartitionsOfALostNode() {
        for (int seed = 0; seed < 20; seed++) {
            PartitionMap partitionMap = plan(3 + seed % 5, 3, seed);
            List<List<NodeId>> order = ContactOrder.of(partitionMap);
            assertEquals(order, ContactOrder.of(PartitionMap.decode(partitionMap.encode())));
            for (int partition = 0; partition < Q.count(); partition++) {
                assertEquals(3, order.get(partition).size());
                assertEquals(new TreeSet<>(partitionMap.replicasOf(partition)), new TreeSet<>(order.get(partition)));
            }
            List<NodeId> before = firsts(order, List.of());
            for (NodeId lost : partitionMap.nodes()) {
                List<NodeId> after = firsts(order, List.of(lost));
                for (int partition = 0; partition < Q.count(); partition++) {
                    NodeId first = before.get(partition);
                    assertTrue(first.equals(lost) || first.equals(after.get(partition)));
                }
                assertTrue(most(after) <= Q.count() / (partitionMap.nodes().size() - 1) + 12, "most " + most(after));
            }
        }
    }
}
