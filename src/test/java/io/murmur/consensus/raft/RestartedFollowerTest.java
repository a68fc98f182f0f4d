package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests a replica that restarts in an idle group.
final class RestartedFollowerTest {

    private List<TestReplica> group = TestReplica.ofOneLog(3, Safeguards.ALL);

    private TestReplica leader() {
        return group.get(0);
    }

    private TestReplica follower() {
        return group.get(1);
    }

    private void settle() {
        TestReplica.settle(group.toArray(TestReplica[]::new));
    }

    private long commitOne() {
        leader().lead(follower(), group.get(2));
        long index = leader().append("x");
        settle();
        return index;
    }

    @Test
    void learnsCommitIndexWithoutElection() {
        long index = commitOne();
        follower().restart();
        assertFalse(follower().raft.isUpToDate());
        follower().raft.seekLeader(true, follower());
        settle();
        assertEquals(index, follower().raft.commitIndex());
        assertTrue(follower().raft.isUpToDate());
        assertEquals(1, leader().raft.term());
        assertFalse(follower().raft.hasLostEntries());
    }

    @Test
    void isNotUpToDateWhileItLacksCommittedEntries() {
        commitOne();
        long missed = leader().append("y");
        TestReplica.settle(leader(), group.get(2));
        leader().sent.clear();
        follower().restart();
        follower().raft.seekLeader(false, follower());
        follower().deliver(leader());
        leader().deliver(follower());
        assertEquals(leader().node, follower().raft.leader());
        assertFalse(follower().raft.isUpToDate());
        leader().pass(1_000);
        settle();
        assertTrue(follower().raft.isUpToDate());
        assertEquals(missed, follower().raft.commitIndex());
    }

    @Test
    void electsLeaderOnlyIfAllowedToCampaign() {
        long index = commitOne();
        group.forEach(TestReplica::restart);
        follower().raft.seekLeader(false, follower());
        settle();
        assertFalse(follower().raft.isLeader());
        follower().raft.seekLeader(true, follower());
        settle();
        assertTrue(follower().raft.isUpToDate() && follower().raft.commitIndex() > index);
    }

    private boolean noticesRollback(Safeguards safeguards) {
        group = TestReplica.ofOneLog(3, safeguards);
        commitOne();
        follower().restartWithoutLastRecord();
        follower().raft.seekLeader(true, follower());
        settle();
        return follower().raft.hasLostEntries();
    }

    @Test
    void detectsLossOfAcknowledgedEntries() {
        assertTrue(noticesRollback(Safeguards.ALL));
        assertFalse(noticesRollback(Safeguards.without(Safeguard.NOTICE_SHRUNK_LOG)));
    }

    @Test
    void aLateReportOfAShorterLogIsNoRollback() {
        commitOne();
        leader().raft.receive(follower().node, RaftMessage.Appended.mismatch(1, 0), leader());
        assertTrue(leader().sent.getLast().message() instanceof RaftMessage.Acknowledged);
        settle();
        assertFalse(follower().raft.hasLostEntries());
    }

    @Test
    void urgesTheOthersToElectALeaderAfterItHasLostItsDisk() {
        commitOne();
        leader().restartBlank();
        leader().raft.seekLeader(true, leader());
        settle();
        assertNull(leader().raft.leader());
        leader().raft.urgeElection(leader());
        settle();
        assertTrue(leader().raft.needsSnapshot());
    }
}
