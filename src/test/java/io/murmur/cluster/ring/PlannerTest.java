package io.murmur.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests that the first partition map is balanced and deterministic.
class PlannerTest {

    private static final Partitions Q = new Partitions(256);

    @Test
    void givesNodesEqualSharesOfReplicasAndFirstReplicas() {
        for (int nodes = 1; nodes <= 24; nodes++) {
            for (int replicas = 1; replicas <= Math.min(nodes, 5); replicas++) {
                assertBalanced(Planner.firstMap(members(nodes, 7), Q, replicas), nodes);
            }
        }
    }

    @Test
    void doesNotDependOnTheOrderOfTheMembers() {
        List<NodeId> members = members(9, 1);
        byte[] expected = Planner.firstMap(members, Q, 3).encode();
        for (int seed = 0; seed < 20; seed++) {
            List<NodeId> shuffled = new ArrayList<>(members);
            Collections.shuffle(shuffled, new Random(seed));
            assertArrayEquals(expected, Planner.firstMap(shuffled, Q, 3).encode());
        }
    }

    @Test
    void refusesMoreReplicasThanNodes() {
        var refused = assertThrows(IllegalArgumentException.class, () -> Planner.firstMap(members(2, 1), Q, 3));
        assertTrue(String.valueOf(refused.getMessage()).contains("needs 3 replicas, but there are 2 nodes"));
    }

    private static void assertBalanced(PartitionMap partitionMap, int nodes) {
        List<NodeId> placed = partitionMap.nodes();
        assertEquals(nodes, placed.size());
        int places = Q.count() * partitionMap.replicationFactor();
        for (NodeId node : placed) {
            int held = partitionMap.partitionsOf(node).size();
            assertTrue(held >= places / nodes && held <= -Math.floorDiv(-places, nodes), node + " holds " + held);
            long first = partitionMap.replicaSets().stream()
                    .filter(entry -> entry.nodes().getFirst().equals(node))
                    .count();
            assertTrue(first >= Q.count() / nodes && first <= -Math.floorDiv(-Q.count(), nodes), node + ": " + first);
        }
    }

    static List<NodeId> members(int count, long seed) {
        Random random = new Random(seed);
        List<NodeId> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(new NodeId(random.nextLong()));
        }
        return members;
    }
}
