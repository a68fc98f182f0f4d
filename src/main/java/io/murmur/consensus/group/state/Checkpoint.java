package io.murmur.consensus.group.state;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.raft.LogState;
import io.murmur.consensus.raft.Membership;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.machine.Safeguards;

/// The state of a replica that is not in any row, including the log position of the rows. It is stored with the rows
/// in one atomic write. After a restart, the replica replays the log from this position.
///
/// @param ballot the term and the vote. They are stored here because their log record may be in a part of the node's
///     log that has been released
/// @param membership whether the replica is a voter or a learner
/// @param index the index of the last log entry that the rows include
/// @param indexTerm the term of that entry
/// @param wallMillis the time of the last batch up to that entry
/// @param results the replies that callers may request again by retrying. Must not be modified
/// @param pageTerm the last term whose entries the rows may include although they follow `index`, or 0. See
///     `PatchReader`
/// @param hasWrongRows whether a patch has proved the rows wrong, and no snapshot has replaced them yet
public record Checkpoint(
        RaftRecord.Ballot ballot,
        Membership membership,
        long index,
        long indexTerm,
        long wallMillis,
        ResultMemory results,
        long pageTerm,
        boolean hasWrongRows) {

    // Flag bits of the stored format.
    private static final int MEMBER = 1;
    private static final int HAS_EARLY_TERM = 2;
    private static final int HAS_PAGE_TERM = 4;
    private static final int HAS_WRONG_ROWS = 8;

    /// Returns the checkpoint of a replica that has no rows.
    ///
    /// @param isMember true if the group is as new as the replica, so that the replica cannot have missed anything
    public static Checkpoint empty(boolean isMember) {
        return new Checkpoint(
                new RaftRecord.Ballot(0, null), Membership.initial(isMember), 0, 0, 0, new ResultMemory(), 0, false);
    }

    /// Returns an empty Raft log that starts after this checkpoint. The node's log is then replayed into it.
    public LogState toLogState(Safeguards safeguards) {
        return LogState.afterCheckpoint(ballot, index, indexTerm, membership, safeguards);
    }

    public void writeTo(BytesWriter out) {
        RaftFormat.write(ballot, out);
        boolean hasEarlyTerm = membership.earlyTerm() > 0;
        out.u8((membership.isMember() ? MEMBER : 0)
                        | (hasEarlyTerm ? HAS_EARLY_TERM : 0)
                        | (pageTerm > 0 ? HAS_PAGE_TERM : 0)
                        | (hasWrongRows ? HAS_WRONG_ROWS : 0))
                .varint(membership.suspensions());
        if (hasEarlyTerm) {
            out.varint(membership.earlyTerm());
        }
        out.varint(index).varint(indexTerm).i64(wallMillis);
        results.writeTo(out);
        // This field is last, because releases before feature level 12 ignore unknown flags and trailing bytes.
        if (pageTerm > 0) {
            out.varint(pageTerm);
        }
    }

    public static Checkpoint readFrom(BytesReader in) {
        if (!(RaftFormat.readRecord(in) instanceof RaftRecord.Ballot ballot)) {
            throw new MalformedBytes("the checkpoint of a group does not start with its term");
        }
        int flags = in.u8();
        Membership membership =
                new Membership((flags & MEMBER) != 0, in.varint(), (flags & HAS_EARLY_TERM) == 0 ? 0 : in.varint());
        return new Checkpoint(
                ballot,
                membership,
                in.varint(),
                in.varint(),
                in.i64(),
                ResultMemory.readFrom(in),
                (flags & HAS_PAGE_TERM) == 0 ? 0 : in.varint(),
                (flags & HAS_WRONG_ROWS) != 0);
    }
}
