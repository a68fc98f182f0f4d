package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests a Raft group whose replica moves from x to y, message by message. No time passes, so no timer resends
/// anything.
class RaftMoveTest {

    /// The replicas a, b and x, of which a leads, and y, to which the rows have been copied.
    private static final class Move {
        final TestReplica a;
        final TestReplica b;
        final TestReplica x;
        final TestReplica y;
        final Replicas joint;

        Move(Safeguards safeguards) {
            List<TestReplica> all = TestReplica.ofOneLog(4, safeguards);
            a = all.get(0);
            b = all.get(1);
            x = all.get(2);
            y = all.get(3);
            Replicas copying = new Replicas(2, List.of(a.node, b.node, x.node), y.node, null, false);
            joint = new Replicas(3, copying.voters(), y.node, x.node, true);
            follow(copying, a, b, x, y);
            a.lead(b, x, y);
        }

        boolean isCommitted(long index) {
            return a.raft.commitIndex() >= index;
        }
    }

    private static void follow(Replicas next, TestReplica... some) {
        for (TestReplica one : some) {
            one.raft.updateReplicas(next, one);
        }
    }

    /// scylladb #5252: while a replica moves, a write needs fewer copies than the old and the new replica list each
    /// require.
    @Test
    void scylla5252AWriteNeedsAMajorityOfBothLists() {
        assertFalse(isCommittedByOldMajority(Safeguards.ALL));
        assertTrue(isCommittedByOldMajority(Safeguards.without(Safeguard.ASK_BOTH_LISTS)));
    }

    private static boolean isCommittedByOldMajority(Safeguards safeguards) {
        Move move = new Move(safeguards);
        follow(move.joint, move.a, move.b, move.x, move.y);
        long index = move.a.append("on a and x, of which x leaves");
        TestReplica.settle(move.a, move.x);
        return move.isCommitted(index);
    }

    /// The leader has missed the joint stage, so it considers itself and x a majority.
    @Test
    void leaderInAnEarlierEpochCommitsNothing() {
        assertFalse(isCommittedInEarlierEpoch(Safeguards.ALL));
        assertTrue(isCommittedInEarlierEpoch(Safeguards.without(Safeguard.REFUSE_OTHER_EPOCH)));
    }

    private static boolean isCommittedInEarlierEpoch(Safeguards safeguards) {
        Move move = new Move(safeguards);
        follow(move.joint, move.b, move.x, move.y);
        long index = move.a.append("on a and x, of which x leaves");
        TestReplica.settle(move.a, move.x);
        return move.isCommitted(index);
    }

    @Test
    void followerThatAdoptsEpochLateAcceptsEarlyEntries() {
        Move move = new Move(Safeguards.ALL);
        follow(move.joint, move.a);
        long index = move.a.append("early");
        TestReplica.settle(move.a, move.b);
        assertFalse(move.isCommitted(index));

        follow(move.joint, move.b);
        TestReplica.settle(move.a, move.b);
        assertEquals(index, move.a.raft.commitIndex());
    }

    @Test
    void leaderThatAdoptsEpochLateResendsDroppedEntries() {
        Move move = new Move(Safeguards.ALL);
        follow(move.joint, move.b);
        long index = move.a.append("dropped");
        TestReplica.settle(move.a, move.b);

        follow(move.joint, move.a);
        move.a.raft.flush(move.a);
        TestReplica.settle(move.a, move.b);
        assertTrue(move.isCommitted(index));
    }

    /// With a down, the new list needs y for a majority, and y has a longer log than the others.
    @Test
    void joiningReplicaLeadsIfNoOtherReplicaCanWin() {
        Move move = new Move(Safeguards.ALL);
        follow(move.joint, move.a, move.b, move.x, move.y);
        move.a.append("on a and y");
        TestReplica.settle(move.a, move.y);
        List.of(move.b, move.x, move.y).forEach(one -> one.unreachable.add(move.a.node));

        move.b.raft.requireLeader(false, move.b);
        TestReplica.settle(move.b, move.x, move.y);
        assertTrue(move.y.raft.isReady(), move.y.raft::toString);
    }
}
