package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.InvariantViolation;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RaftReplicaTest {

    private TestReplica a = TestReplica.ofOneLog(3, Safeguards.ALL).getFirst();
    private TestReplica b = a;
    private TestReplica c = a;

    private void three(Safeguards safeguards) {
        List<TestReplica> three = TestReplica.ofOneLog(3, safeguards);
        a = three.get(0);
        b = three.get(1);
        c = three.get(2);
    }

    @BeforeEach
    void three() {
        three(Safeguards.ALL);
    }

    @Test
    void electsLeaderOnDemand() {
        a.raft.requireLeader(false, a);
        TestReplica.settle(a, b, c);
        assertTrue(a.raft.isReady());
        assertEquals(a.node, c.raft.leader());
    }

    @Test
    void idleGroupSendsNothing() {
        a.lead(b, c);
        a.pass(1_000);
        TestReplica.settle(a, b, c);
        assertFalse(a.raft.needsTicks(a) || b.raft.needsTicks(b) || c.raft.needsTicks(c));
        a.pass(100_000);
        b.pass(100_000);
        assertTrue(a.sent.isEmpty() && b.sent.isEmpty());
    }

    /// A duplicate acknowledgement does not prove that a later message has arrived.
    @Test
    void resendsCommitIndexToIdleFollowerUntilAcknowledged() {
        a.lead(b, c);
        long index = a.append("x");
        a.sync();
        a.deliver(b);
        b.sync();
        TestReplica.Sent acknowledgement = b.sent.getLast();
        b.deliver(a);
        a.pass(1_000);
        a.sent.clear();
        a.raft.receive(b.node, acknowledgement.message(), a);
        a.pass(1_000);
        TestReplica.settle(a, b);
        assertEquals(index, b.raft.commitIndex());
    }

    @Test
    void commitsWhenMajorityHasSynced() {
        a.lead(b, c);
        long index = a.append("x");
        a.deliver(b);
        b.deliver(a);
        a.sync();
        assertTrue(a.raft.commitIndex() < index, "its own disk is no majority");
        b.sync();
        b.deliver(a);
        assertEquals(index, a.raft.commitIndex());
    }

    /// An entry that is on only one disk is lost with that disk.
    @Test
    void followerAcknowledgesOnlySyncedEntries() {
        three(Safeguards.without(Safeguard.APPEND_IS_SYNCED));
        a.lead(b, c);
        long index = a.append("x");
        a.deliver(b);
        b.deliver(a);
        a.sync();
        assertEquals(index, a.raft.commitIndex(), "noticed that only one disk has it");
    }

    /// Under load, a follower always has entries that arrived during its last sync.
    @Test
    void followerAcknowledgesSyncedEntriesWhileLaterOnesAreNot() {
        a.lead(b, c);
        long first = a.append("x");
        a.deliver(b);
        long mark = b.raft.writtenRecordCount();
        a.append("y");
        a.deliver(b);
        a.sync();

        b.raft.synced(mark, b);
        b.deliver(a);

        assertEquals(first, a.raft.commitIndex());
    }

    /// Large messages are slower than small ones.
    @Test
    void entriesMayOvertakeEachOther() {
        a.lead(b, c);
        a.append("large");
        long last = a.append("small");
        Collections.reverse(a.sent);
        a.deliver(b);
        b.deliver(a);
        assertEquals(last, b.raft.lastIndex());
        assertTrue(a.sent.stream().noneMatch(one -> one.to().equals(b.node)), "nothing is sent again");
    }

    @Test
    void commitsThroughFollowersWhileOwnDiskIsSlow() {
        a.lead(b, c);
        long index = a.append("x");
        a.deliver(b);
        a.deliver(c);
        b.sync();
        c.sync();
        b.deliver(a);
        c.deliver(a);
        assertEquals(index, a.raft.commitIndex());
    }

    /// Figure 8 of the Raft paper: an entry of an earlier term may still be replaced although a majority holds it.
    @Test
    void commitsEarlierTermsOnlyWithEntryOfOwnTerm() {
        assertEquals(0, commitOfEarlierTermByCounting(Safeguards.ALL));
        assertTrue(commitOfEarlierTermByCounting(Safeguards.without(Safeguard.COMMIT_OWN_TERM)) > 0);
    }

    /// Returns how many entries are committed although another leader can still replace them.
    private long commitOfEarlierTermByCounting(Safeguards safeguards) {
        three(safeguards);
        a.lead(b);
        long before = a.raft.commitIndex();
        long index = a.append("old");
        a.sync();
        a.restart();
        // a becomes leader again, and sends the old entry and its first new entry. Only the old entry arrives.
        a.unreachable.add(c.node);
        a.raft.requireLeader(false, a);
        a.deliver(b);
        b.deliver(a);
        a.deliver(b);
        b.sync();
        a.sync();
        b.deliver(a);
        RaftMessage.Append first = a.sent.stream()
                .filter(one -> one.to().equals(b.node))
                .map(one -> (RaftMessage.Append) one.message())
                .findFirst()
                .orElseThrow();
        a.sent.clear();
        assertTrue(first.entries().getLast().index() > index);
        b.raft.receive(
                a.node,
                new RaftMessage.Append(
                        first.term(), before, a.raft.termAt(before), List.of(a.raft.entry(index)), 0, 0, 0),
                b);
        b.sync();
        b.deliver(a);
        return Math.max(0, a.raft.commitIndex() - before);
    }

    /// A late message has fewer entries than the follower's log.
    @Test
    void lateMessageDoesNotTruncateLog() {
        assertEquals(3, lengthAfterLateMessage(Safeguards.ALL));
        Safeguards without = Safeguards.without(Safeguard.TRUNCATE_ONLY_ON_CONFLICT);
        assertEquals(2, lengthAfterLateMessage(without));
    }

    private long lengthAfterLateMessage(Safeguards safeguards) {
        three(safeguards);
        a.lead(b, c);
        a.append("x");
        RaftMessage late = a.sent.getFirst().message();
        a.append("y");
        a.deliver(b);
        b.raft.receive(a.node, late, b);
        return b.raft.lastIndex();
    }

    @Test
    void sendsVoteOnlyAfterSync() {
        assertEquals(1, leadersOfOneTerm(Safeguards.ALL));
        assertEquals(2, leadersOfOneTerm(Safeguards.without(Safeguard.VOTE_IS_SYNCED)));
    }

    /// `c` votes for `a`, loses power, and is asked by `b` in the same term.
    private int leadersOfOneTerm(Safeguards safeguards) {
        three(safeguards);
        var ask = new RaftMessage.AskVote(1, 0, 0, false);
        c.raft.receive(a.node, ask, c);
        int votes = votesOf(c);
        c.restart();
        c.raft.receive(b.node, ask, c);
        c.sync();
        return votes + votesOf(c);
    }

    private static int votesOf(TestReplica replica) {
        return (int) replica.sent.stream()
                .filter(one -> one.message() instanceof RaftMessage.Vote vote && vote.isGranted())
                .count();
    }

    @Test
    void replicaThatMayHaveForgottenItsVoteDoesNotVote() {
        c.restartBlank();
        c.raft.receive(a.node, new RaftMessage.AskVote(1, 0, 0, false), c);
        c.sync();
        assertEquals(0, votesOf(c));
        three(Safeguards.without(Safeguard.BLANK_REPLICA_GIVES_NO_VOTE));
        c.restartBlank();
        c.raft.receive(a.node, new RaftMessage.AskVote(1, 0, 0, false), c);
        c.sync();
        assertEquals(1, votesOf(c));
    }

    /// Both followers lose the leader at the same moment, and each wins its pre-vote.
    @Test
    void splitVoteIsDecidedWithoutWaiting() {
        a.lead(b, c);
        b.unreachable.add(a.node);
        c.unreachable.add(a.node);
        b.raft.requireLeader(false, b);
        c.raft.requireLeader(false, c);
        List<TestReplica.Sent> trialOfC = List.copyOf(c.sent);
        c.sent.clear();
        b.deliver(c);
        trialOfC.stream()
                .filter(one -> one.to().equals(b.node))
                .forEach(one -> b.raft.receive(c.node, one.message(), b));
        b.deliver(c);
        c.deliver(b);
        assertEquals(b.node, b.raft.ballot().vote());
        assertEquals(c.node, c.raft.ballot().vote());
        TestReplica.settle(b, c);
        assertTrue(b.raft.isReady());
    }

    @Test
    void candidatesInExactLockstepElectALeader() {
        List<TestReplica> five = TestReplica.ofOneLog(5, Safeguards.ALL);
        five.forEach(one -> one.raft.requireLeader(false, one));
        for (int round = 0; round < 30; round++) {
            five.forEach(TestReplica::sync);
            List<List<TestReplica.Sent>> inFlight =
                    five.stream().map(one -> List.copyOf(one.sent)).toList();
            five.forEach(one -> one.sent.clear());
            for (int from = 0; from < five.size(); from++) {
                for (TestReplica.Sent sent : inFlight.get(from)) {
                    TestReplica to = five.get((int) sent.to().bits() - 1);
                    to.raft.receive(five.get(from).node, sent.message(), to);
                }
            }
        }
        assertTrue(five.getFirst().raft.isReady());
    }

    @Test
    void votesOnceInTerm() {
        c.raft.receive(a.node, new RaftMessage.AskVote(1, 0, 0, false), c);
        c.sync();
        c.restart();
        c.raft.receive(b.node, new RaftMessage.AskVote(1, 0, 0, false), c);
        c.sync();
        assertEquals(0, votesOf(c));
    }

    @Test
    void deniesVoteToCandidateThatLacksEntries() {
        a.lead(b);
        a.append("x");
        TestReplica.settle(a, b);
        b.unreachable.add(a.node);
        c.raft.requireLeader(false, c);
        TestReplica.settle(b, c);
        assertFalse(c.raft.isLeader());
        b.raft.requireLeader(false, b);
        TestReplica.settle(b, c);
        assertTrue(b.raft.isReady());
        assertEquals(b.raft.lastIndex(), c.raft.lastIndex());
    }

    @Test
    void restartedLeaderFollows() {
        a.lead(b, c);
        a.restart();
        assertFalse(a.raft.isLeader());
        three(Safeguards.without(Safeguard.FOLLOW_AFTER_RESTART));
        a.lead(b, c);
        a.restart();
        assertTrue(a.raft.isLeader());
    }

    /// A node that was cut off does not hear from the leader, but the other nodes do.
    @Test
    void nodeThatWasCutOffDoesNotDeposeLeader() {
        a.lead(b, c);
        long term = a.raft.term();
        c.unreachable.add(a.node);
        c.raft.requireLeader(false, c);
        TestReplica.settle(a, b, c);
        assertTrue(a.raft.isLeader());
        assertEquals(term, c.raft.term());
        assertEquals(a.node, c.raft.leader());
    }

    /// The leader's heartbeats come from a different thread than its syncs.
    @Test
    void replacesLeaderWhoseDiskHangs() {
        a.lead(b, c);
        b.raft.requireLeader(true, b);
        b.deliver(a);
        b.pass(TestReplica.PATIENCE_MILLIS);
        b.raft.requireLeader(true, b);
        b.deliver(c);
        c.deliver(b);
        assertFalse(b.raft.isLeader(), "the third one has not asked the leader yet");
        c.pass(TestReplica.PATIENCE_MILLIS);
        b.pass(10 * TestReplica.PATIENCE_MILLIS);
        b.raft.requireLeader(true, b);
        TestReplica.settle(b, c);
        assertTrue(b.raft.isReady());
    }

    @Test
    void leaderWithGoodDiskStays() {
        a.lead(b, c);
        b.raft.requireLeader(true, b);
        TestReplica.settle(a, b, c);
        b.pass(TestReplica.PATIENCE_MILLIS);
        b.raft.requireLeader(true, b);
        TestReplica.settle(a, b, c);
        assertTrue(a.raft.isLeader());
    }

    @Test
    void preferredReplicaTakesOverWhenItHasEverything() {
        b.lead(c);
        b.append("x");
        TestReplica.settle(b, c);
        b.pass(TestReplica.PATIENCE_MILLIS);
        TestReplica.settle(a, b, c);
        b.pass(TestReplica.PATIENCE_MILLIS);
        TestReplica.settle(a, b, c);
        assertTrue(a.raft.isReady());
        assertEquals(b.raft.lastIndex(), a.raft.lastIndex());
    }

    /// The preferred replica was slow, and the leader has continued to append. No command follows.
    @Test
    void electsALeaderAfterAHandoverThatCameTooLate() {
        b.lead(c);
        b.pass(TestReplica.PATIENCE_MILLIS);
        TestReplica.settle(a, b, c);
        b.pass(TestReplica.PATIENCE_MILLIS);
        assertTrue(b.raft.isHandingOver(b));
        long index = b.append("x");
        TestReplica.settle(b, c);
        TestReplica.settle(a, b, c);
        assertFalse(a.raft.isLeader() || b.raft.isLeader() || c.raft.isLeader());
        assertTrue(a.raft.lastIndex() < index);

        a.pass(2 * TestReplica.PATIENCE_MILLIS);
        TestReplica.settle(a, b, c);
        assertTrue(b.raft.isReady() || c.raft.isReady());
        assertTrue(a.raft.lastIndex() > index);
    }

    /// Otherwise a minority would never become idle.
    @Test
    void staysQuietAfterAPreVoteThatHasFailed() {
        a.raft.requireLeader(false, a);
        a.sent.clear();
        a.pass(2 * TestReplica.PATIENCE_MILLIS);
        assertFalse(a.raft.isCampaigning());
        assertEquals(List.of(), a.sent);
    }

    @Test
    void confirmsThatItLeads() {
        a.lead(b, c);
        long round = a.raft.confirm();
        a.raft.flush(a);
        assertTrue(a.raft.confirmedRound() < round);
        a.deliver(b);
        b.deliver(a);
        assertEquals(round, a.raft.confirmedRound(), "a confirmation takes no sync");
    }

    @Test
    void asksOneNearFollowerToConfirmAndTheOtherAtTheNextTick() {
        long round = beginRoundOfIdleLeader();
        assertEquals(List.of(b.node), recipientsOf(a));
        assertTrue(a.raft.needsTicks(a));
        a.pass(1);
        a.deliver(c);
        c.deliver(a);
        assertEquals(round, a.raft.confirmedRound());
    }

    @Test
    void sendsEachNearFollowerOneRoundAtATime() {
        beginRoundOfIdleLeader();
        a.raft.confirm();
        a.raft.flush(a);
        long third = a.raft.confirm();
        a.raft.flush(a);
        assertEquals(List.of(b.node, c.node), recipientsOf(a));

        TestReplica.settle(a, c);
        a.raft.flush(a);
        TestReplica.settle(a, c);
        assertEquals(third, a.raft.confirmedRound());
    }

    @Test
    void sendsEveryRoundToAllFarFollowers() {
        a.roundTripNanos = 1_000_000;
        beginRoundOfIdleLeader();
        a.raft.confirm();
        a.raft.flush(a);
        assertEquals(List.of(b.node, c.node, b.node, c.node), recipientsOf(a));
    }

    @Test
    void sendsARoundToAllFollowersWhileOneLacksAnEntry() {
        a.lead(b, c);
        a.append("x");
        TestReplica.settle(a, b);
        a.sent.clear();
        a.raft.confirm();
        a.raft.flush(a);
        assertEquals(List.of(b.node, c.node), recipientsOf(a));
    }

    private long beginRoundOfIdleLeader() {
        a.lead(b, c);
        a.pass(1_000);
        TestReplica.settle(a, b, c);
        long round = a.raft.confirm();
        a.raft.flush(a);
        return round;
    }

    private static List<NodeId> recipientsOf(TestReplica sender) {
        return sender.sent.stream().map(TestReplica.Sent::to).toList();
    }

    @Test
    void deposedLeaderIsNotConfirmed() {
        a.lead(b, c);
        b.lead(c);
        long round = a.raft.confirm();
        a.raft.flush(a);
        a.pass(1);
        a.deliver(c);
        c.deliver(a);
        assertFalse(a.raft.isLeader());
        assertTrue(a.raft.confirmedRound() < round);
        assertNull(a.raft.leader());
    }

    @Test
    void followerKeepsSettledEntriesOnlyWhileAnotherLacksThem() {
        a.lead(b, c);
        long index = a.append("x");
        TestReplica.settle(a, b);
        a.append("y");
        TestReplica.settle(a, b);
        b.raft.compact(index);
        assertTrue(b.raft.baseIndex() < index);
        TestReplica.settle(a, b, c);
        a.append("z");
        TestReplica.settle(a, b, c);
        b.raft.compact(index);
        assertEquals(index, b.raft.baseIndex());
    }

    @Test
    void followerThatNeedsCompactedEntriesNeedsSnapshot() {
        a.lead(b);
        a.append("x".repeat(1 + TestReplica.LAG_BYTES));
        TestReplica.settle(a, b);
        a.sent.clear();
        a.raft.compact(a.raft.commitIndex());
        a.append("y");
        TestReplica.settle(a, b, c);
        a.pass(TestReplica.PATIENCE_MILLIS);
        TestReplica.settle(a, b, c);
        assertTrue(c.raft.needsSnapshot());
        assertFalse(b.raft.needsSnapshot());
    }

    /// Only the follower has the last entry, so the restarted leader cannot lead again. The follower still
    /// considers it the leader.
    @Test
    void leaderThatLostEntriesIsReplacedByItsFollower() {
        a.lead(b, c);
        a.append("x");
        a.deliver(b);
        b.sync();
        a.restart();
        b.sent.clear();
        a.raft.requireLeader(false, a);
        TestReplica.settle(a, b);
        assertFalse(a.raft.isLeader());
        a.pass(10 * TestReplica.PATIENCE_MILLIS);
        b.raft.requireLeader(false, b);
        TestReplica.settle(a, b);
        assertTrue(b.raft.isReady());
    }

    /// The refusal is older than the follower's latest acknowledgement.
    @Test
    void lateRefusalDoesNotKeepFollowerBehind() {
        a.lead(b, c);
        long index = a.append("x");
        TestReplica.settle(a, b, c);
        a.raft.receive(b.node, RaftMessage.Appended.mismatch(a.raft.term(), 0), a);
        assertEquals(
                List.of(new TestReplica.Sent(b.node, new RaftMessage.Acknowledged(1, index, 1))),
                a.sent,
                "it gets no entries at once, only a message that it does not answer");
        a.append("y");
        a.pass(TestReplica.PATIENCE_MILLIS);
        TestReplica.settle(a, b, c);
        assertEquals(index + 1, b.raft.lastIndex());
    }

    /// The replica has lost an election, and needs entries that the leader has compacted.
    @Test
    void replicaInLaterTermFollowsLeaderAgain() {
        a.lead(b);
        a.append("x");
        TestReplica.settle(a, b);
        a.raft.compact(a.raft.commitIndex());
        a.sent.clear();
        c.raft.receive(b.node, new RaftMessage.AskVote(a.raft.term() + 1, 0, 0, false), c);
        c.sync();
        a.append("y");
        a.pass(TestReplica.PATIENCE_MILLIS);
        TestReplica.settle(a, b, c);
        assertFalse(a.raft.isLeader());
        assertEquals(c.raft.term(), a.raft.term());
    }

    @Test
    void onlyLeaderAppends() {
        assertThrows(InvariantViolation.class, () -> a.append("x"));
    }

    /// All disks were restored to older states. No replica may lead until an operator declares that no other disks
    /// exist.
    @Test
    void mostRecentSurvivorBecomesLeader() {
        a.lead(b, c);
        a.append("on all");
        TestReplica.settle(a, b, c);
        a.append("on two");
        TestReplica.settle(a, c);
        List<TestReplica> all = List.of(a, b, c);
        all.forEach(TestReplica::restartSuspended);
        b.raft.requireLeader(false, b);
        TestReplica.settle(a, b, c);
        assertTrue(all.stream().noneMatch(one -> one.raft.isLeader()));
        all.forEach(one -> one.raft.recover(Set.of(a.node, b.node, c.node)));
        b.raft.requireLeader(false, b);
        TestReplica.settle(a, b, c);
        assertFalse(b.raft.isLeader(), "it lacks an entry");
        a.pass(1_000);
        b.pass(1_000);
        a.raft.requireLeader(false, a);
        TestReplica.settle(a, b);
        assertFalse(a.raft.isLeader(), "c may have more");
        a.pass(1_000);
        a.raft.requireLeader(false, a);
        TestReplica.settle(a, b, c);
        assertTrue(a.raft.isLeader() && a.raft.isMember());
        assertEquals(3, a.raft.lastIndex() - 1, "with an entry of its own term");
        assertTrue(b.raft.prepareSnapshotRequest(b) && b.raft.needsSnapshot());
        b.raft.installSnapshot(0, 0, b);
        a.pass(1_000);
        TestReplica.settle(a, b, c);
        assertEquals(a.raft.lastIndex(), a.raft.commitIndex());
    }

    /// The snapshots of the followers lack entries that only the leader's log has, and have replaced the followers'
    /// own logs.
    @ParameterizedTest(name = "restarted: {0}")
    @ValueSource(booleans = {false, true})
    void replicasFilledInRecoveryDoNotElectEachOther(boolean restarts) {
        assertFalse(isElectedAfterFilling(Safeguards.ALL, restarts));
        assertTrue(isElectedAfterFilling(Safeguards.without(Safeguard.FILLED_NEEDS_ALL_VOTES), restarts));
    }

    private static boolean isElectedAfterFilling(Safeguards safeguards, boolean restarts) {
        List<TestReplica> all = TestReplica.ofOneLog(3, safeguards);
        TestReplica a = all.get(0);
        TestReplica b = all.get(1);
        TestReplica c = all.get(2);
        a.lead(b, c);
        a.append("acknowledged");
        TestReplica.settle(a, b, c);
        all.forEach(TestReplica::restartSuspended);
        all.forEach(one -> one.raft.recover(Set.of(a.node, b.node, c.node)));
        a.raft.requireLeader(false, a);
        TestReplica.settle(a, b, c);
        assertTrue(a.raft.isLeader());

        for (TestReplica filled : List.of(b, c)) {
            assertTrue(filled.raft.prepareSnapshotRequest(filled));
            filled.raft.installSnapshot(0, 0, filled);
            if (restarts) {
                filled.sync();
                filled.restart();
            }
            filled.unreachable.add(a.node);
        }
        b.raft.requireLeader(false, b);
        TestReplica.settle(b, c);
        return b.raft.isLeader();
    }

    /// A replica has voted and is waiting for its disk when one of its clients needs a leader.
    @Test
    void sendsPendingVoteAlthoughClientNeedsLeader() {
        a.lead(b, c);
        b.unreachable.add(a.node);
        c.unreachable.add(a.node);
        b.raft.requireLeader(false, b);
        b.deliver(c);
        c.deliver(b);
        b.deliver(c);
        c.raft.requireLeader(false, c);
        b.sync();
        c.sync();
        c.deliver(b);
        assertTrue(b.raft.isLeader(), () -> "b is " + b.raft + ", c is " + c.raft);
    }
}
