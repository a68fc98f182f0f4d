package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogStateTest {

    /// A replica that was suspended twice, with rows up to entry 45.
    private static LogState suspended(Safeguards safeguards) {
        return LogState.afterCheckpoint(new RaftRecord.Ballot(3, null), 45, 3, new Membership(false, 2, 0), safeguards);
    }

    private LogState state = suspended(Safeguards.ALL);

    /// The log still contains the records that ended the replica's first suspension.
    @Test
    void replayOfOldRecordsDoesNotEndSuspension() {
        state.apply(new RaftRecord.Suspended(1));
        state.apply(new RaftRecord.SnapshotInstalled(40, 2, 1));
        state.apply(new RaftRecord.Reinstated(1));
        assertFalse(state.isMember());
        assertEquals(45, state.entries().baseIndex());
    }

    /// The disk was restored twice, and the checkpoint is older than both suspensions.
    @Test
    void replayEndsOnlyTheFirstOfTwoSuspensions() {
        state = LogState.afterCheckpoint(
                new RaftRecord.Ballot(1, null), 5, 1, new Membership(true, 0, 0), Safeguards.ALL);
        state.apply(new RaftRecord.Suspended(1));
        state.apply(new RaftRecord.SnapshotInstalled(40, 2, 1));
        assertTrue(state.isMember());

        state.apply(new RaftRecord.Suspended(2));
        assertFalse(state.isMember());
    }

    @Test
    void fetchedRowsEndSuspension() {
        state.apply(new RaftRecord.SnapshotInstalled(50, 3, 2));
        assertTrue(state.isMember());
        assertEquals(50, state.entries().baseIndex());
    }

    private void replay(long index, long term) {
        state.apply(new RaftRecord.Entries(List.of(new LogEntry(index, term, Value.EMPTY))));
    }

    @Test
    void replayRepeatsTruncationBySettledEntry() {
        replay(45, 4);
        replay(46, 4);
        replay(45, 3);
        assertEquals(45, state.entries().lastIndex());
    }

    /// The rows were fetched, and the process ended before this was recorded in its log.
    @Test
    void replayLeavesNoOlderTermAfterSnapshot() {
        replay(45, 2);
        replay(46, 2);
        replay(47, 4);
        assertEquals(45, state.entries().lastIndex());
        replay(46, 5);
        assertEquals(5, state.entries().lastTerm());

        state = suspended(Safeguards.without(Safeguard.REPLAY_NO_OLDER_TERM));
        replay(46, 2);
        assertEquals(2, state.entries().lastTerm(), "noticed that it would vote for who lacks term 3");
    }

    /// The record with entry 46 was released, since a later one repeats it.
    @Test
    void replayMayBeginWithAGapThatRepeatedEntriesClose() {
        replay(47, 3);
        assertTrue(state.hasGap());
        assertEquals(45, state.entries().lastIndex());
        replay(46, 3);
        replay(47, 3);
        assertFalse(state.hasGap());
        assertEquals(47, state.entries().lastIndex());
    }
}
