package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Elections after an operator has declared disks lost.
final class RaftRecoveryTest {

    /// The leader `c` has committed an entry with `b` alone, and loses its disk. The operator names `a` and `b`.
    private static List<TestReplica> twoWholeAndOneBlank(Safeguards safeguards) {
        List<TestReplica> all = TestReplica.ofOneLog(3, safeguards);
        TestReplica a = all.get(0);
        TestReplica b = all.get(1);
        TestReplica c = all.get(2);
        c.lead(a, b);
        long index = c.append("acknowledged");
        TestReplica.settle(c, b);
        assertEquals(index, c.raft.commitIndex());
        c.restartBlank();
        a.restart();
        b.restart();
        a.raft.recovered(Set.of(a.node, b.node));
        b.raft.recovered(Set.of(a.node, b.node));
        c.raft.recover(Set.of(a.node, b.node));
        return all;
    }

    private static boolean isElected(List<TestReplica> all, int candidate) {
        TestReplica one = all.get(candidate);
        one.raft.requireLeader(false, one);
        TestReplica.settle(all.toArray(TestReplica[]::new));
        return one.raft.isLeader();
    }

    @Test
    void anEmptyReplicaDoesNotElectOneThatLacksACommittedEntry() {
        assertFalse(isElected(twoWholeAndOneBlank(Safeguards.ALL), 0));
        assertTrue(isElected(twoWholeAndOneBlank(Safeguards.ALL), 1));
        assertTrue(isElected(twoWholeAndOneBlank(Safeguards.without(Safeguard.PROVISIONAL_VOTE_NEEDS_ALL)), 0));
    }

    @Test
    void emptyReplicasElectSoleSurvivorAfterItsRestart() {
        List<TestReplica> all = TestReplica.ofOneLog(3, Safeguards.ALL);
        TestReplica left = all.getFirst();
        left.restartSuspended();
        all.subList(1, 3).forEach(TestReplica::restartBlank);
        all.forEach(one -> one.raft.recover(Set.of(left.node)));
        assertTrue(isElected(all, 0));
        left.restart();
        left.raft.recovered(Set.of(left.node));
        assertTrue(isElected(all, 0));
    }

    /// The backup of the follower has a later checkpoint than that of the leader, whose snapshot replaces it.
    @Test
    void aSnapshotThatEndsBeforeTheOldCheckpointCommitsNothingBeyondIt() {
        TestReplica step = TestReplica.ofOneLog(2, Safeguards.ALL).getLast();
        NodeId leader = new NodeId(1);
        RaftReplica restored = new RaftReplica(
                step.node,
                Replicas.first(List.of(leader, step.node)),
                LogState.afterCheckpoint(
                        new RaftRecord.Ballot(1, null), 5, 1, new Membership(false, 1, 0), Safeguards.ALL),
                new RaftSettings(50, 100, 1 << 20, 100, 1 << 10, Safeguards.ALL),
                new SplittableRandom(1));
        restored.receive(leader, new RaftMessage.Append(2, 5, 1, List.of(), 4, 0, 0), step);
        restored.installSnapshot(4, 1, step);

        restored.receive(leader, new RaftMessage.Append(2, 4, 1, List.of(), 6, 0, 0), step);

        assertEquals(4, restored.lastIndex());
        assertEquals(4, restored.commitIndex());
    }

    @Test
    void aGroupThatHasLostAllReplicasBeginsEmpty() {
        List<TestReplica> all = TestReplica.ofOneLog(3, Safeguards.ALL);
        all.forEach(TestReplica::restartBlank);
        all.forEach(one -> one.raft.recover(Set.of(new NodeId(9))));
        assertFalse(isElected(all.subList(0, 2), 0), "all of them have to vote");
        assertTrue(isElected(all, 0));
    }

    @Test
    void aFinishedRecoveryDoesNotLetReplicasVoteThatLoseTheirDisksLater() {
        List<TestReplica> all = TestReplica.ofOneLog(3, Safeguards.ALL);
        all.subList(1, 3).forEach(TestReplica::restartBlank);
        all.forEach(one -> one.raft.recovered(Set.of(all.getFirst().node)));
        assertFalse(isElected(all, 0));
    }

    @Test
    void aProvisionalVoteSurvivesItsEncoding() {
        var vote = new RaftMessage.Vote(3, true, false, true);
        BytesWriter out = new BytesWriter(16);
        RaftFormat.write(vote, out);
        assertEquals(vote, RaftFormat.readMessage(new BytesReader(out.toByteArray())));
    }

    @Test
    void anEarlierRecoveryDoesNotKeepTheOnlyReplicaFromLeadingAfterARestore() {
        List<TestReplica> all = TestReplica.ofOneLog(1, Safeguards.ALL);
        TestReplica only = all.getFirst();
        only.restartSuspended();
        only.raft.recovered(Set.of(only.node));
        only.raft.recover(Set.of(only.node));
        assertTrue(isElected(all, 0));
    }

    @Test
    void survivorWithWrongRowsYieldsToIntactOneWithEqualLog() {
        List<TestReplica> all = TestReplica.ofOneLog(3, Safeguards.ALL);
        TestReplica wrong = all.get(0);
        TestReplica intact = all.get(1);
        wrong.restartSuspended();
        intact.restartSuspended();
        all.get(2).restartBlank();
        wrong.raft.markRowsWrong();
        all.forEach(one -> one.raft.recover(Set.of(wrong.node, intact.node)));
        assertFalse(isElected(all, 0));
        assertTrue(intact.raft.isLeader());
    }

    @Test
    void survivorWithWrongRowsLeadsIfOnlyItHasTheNewestLog() {
        List<TestReplica> all = twoWholeAndOneBlank(Safeguards.ALL);
        TestReplica wrong = all.get(1);
        wrong.raft.markRowsWrong();
        wrong.raft.recover(Set.of(all.get(0).node, wrong.node));
        assertFalse(isElected(all, 1));
        wrong.pass(10 * TestReplica.PATIENCE_MILLIS);
        assertTrue(isElected(all, 1));
    }

    @Test
    void survivorWithWrongRowsRefusesHandover() {
        List<TestReplica> all = TestReplica.ofOneLog(3, Safeguards.ALL);
        TestReplica wrong = all.get(0);
        TestReplica leader = all.get(1);
        leader.lead(wrong, all.get(2));
        wrong.raft.markRowsWrong();
        wrong.raft.recover(Set.of(wrong.node, leader.node));
        wrong.raft.receive(leader.node, new RaftMessage.TakeOver(leader.raft.term()), wrong);
        assertFalse(wrong.raft.isCampaigning());
    }

    @Test
    void onlyReplicaLeadsWithWrongRowsAfterRecovery() {
        List<TestReplica> all = TestReplica.ofOneLog(1, Safeguards.ALL);
        TestReplica only = all.getFirst();
        only.raft.markRowsWrong();
        assertFalse(isElected(all, 0));
        only.raft.recover(Set.of(only.node));
        assertTrue(isElected(all, 0));
    }
}
