package io.murmur.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests which nodes have a replica of a log in each stage of a move, and which sets of nodes form a majority.
final class ReplicasTest {

    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);
    private static final NodeId D = new NodeId(4);

    private static Replicas in(
            Move.Stage stage, List<NodeId> whole, @Nullable NodeId joining, @Nullable NodeId leaving) {
        return Replicas.of(new PartitionMap.ReplicaSet(7, whole, new Move(stage, 5, joining, leaving)), whole);
    }

    /// Returns the minimal majorities among A, B, C and D.
    private static String smallestMajorities(Replicas replicas) {
        List<Integer> found = new ArrayList<>();
        for (int bits = 0; bits < 16; bits++) {
            int chosen = bits;
            boolean hasSmaller = found.stream().anyMatch(other -> (other & chosen) == other);
            boolean isMajority = replicas.isMajority(node -> (chosen >> (node.bits() - 1) & 1) == 1);
            assertTrue(isMajority || !hasSmaller, "more nodes than a majority are one");
            if (isMajority && !hasSmaller) {
                found.add(bits);
            }
        }
        return found.stream().map(ReplicasTest::lettersOf).collect(Collectors.joining(" "));
    }

    private static String lettersOf(int bits) {
        return IntStream.range(0, 4)
                .filter(i -> (bits >> i & 1) == 1)
                .mapToObj(i -> Character.toString('A' + i))
                .collect(Collectors.joining());
    }

    @Test
    void letsACopyingNodeFollowWithoutCountingIt() {
        Replicas replicas = in(Move.Stage.COPYING, List.of(A, B, C), D, C);
        assertEquals(7, replicas.epoch());
        assertTrue(replicas.includes(D));
        assertEquals(List.of(A, B, C, D), replicas.all());
        assertEquals("AB AC BC", smallestMajorities(replicas));
    }

    @Test
    void needsAMajorityOfBothListsInTheJointStage() {
        assertEquals("AB ACD BCD", smallestMajorities(in(Move.Stage.JOINT, List.of(A, B, C), D, C)));
        assertEquals("ABC ABD ACD BCD", smallestMajorities(in(Move.Stage.JOINT, List.of(A, B, C), D, null)));
        assertEquals("AB", smallestMajorities(in(Move.Stage.JOINT, List.of(A, B, C), null, C)));
        assertEquals("AB", smallestMajorities(in(Move.Stage.JOINT, List.of(A), B, A)));
    }

    @Test
    void excludesLeavingNodeInLastStage() {
        Replicas replicas = in(Move.Stage.LEAVING, List.of(A, B, D), null, C);
        assertFalse(replicas.includes(C));
        assertEquals("AB AD BD", smallestMajorities(replicas));
    }
}
