package io.murmur.machine.dialogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests quorums over one list of replicas, and over the two lists of a move.
final class VotersTest {

    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);
    private static final NodeId D = new NodeId(4);
    private static final List<NodeId> ALL = List.of(A, B, C, D);

    private static int count(Voters voters, NodeId... answered) {
        return voters.count(List.of(answered)::contains);
    }

    @Test
    void countsTheNodesOfOneList() {
        Voters voters = Voters.of(List.of(A, B, C));
        assertFalse(voters.isJoint());
        assertEquals(3, voters.size());
        assertEquals(2, count(voters, A, C, D));
    }

    @Test
    void joiningAndLeavingNodeCountOnlyTogetherAsOneVote() {
        Voters voters = new Voters(ALL, D, C);
        assertEquals(3, voters.size());
        assertEquals(2, count(voters, A, B));
        assertEquals(1, count(voters, A, C));
        assertEquals(1, count(voters, A, D));
        assertEquals(1, count(voters, C, D));
        assertEquals(2, count(voters, A, C, D));
        assertEquals(2, count(voters, A, B, C));
        assertEquals(3, count(voters, A, B, C, D));
    }

    @Test
    void allNodesOfShorterListSatisfyItsQuorum() {
        for (Voters voters : List.of(new Voters(ALL, D, null), new Voters(ALL, null, D))) {
            assertEquals(4, voters.size());
            assertEquals(0, count(voters, D));
            assertEquals(2, count(voters, A, B, D));
            assertEquals(3, count(voters, A, B, C));
            assertEquals(4, count(voters, A, B, C, D));
        }
        assertEquals(2, count(new Voters(List.of(A, B), B, null), A, B));
    }
}
