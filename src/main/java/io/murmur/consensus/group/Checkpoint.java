package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.raft.LogState;
import io.murmur.consensus.raft.Membership;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.machine.Safeguards;

/// What is stored with the rows of a group, in the same write: up to where they include the log, and what of
/// the state is in no row.
///
/// @param ballot term and vote, which may stand in a part of the node's log that is gone
/// @param index of the last log entry that the rows include
/// @param indexTerm its term
/// @param wallMillis the time of the last batch up to there
/// @param results answers that callers may ask for again; nobody changes them any more
public record Checkpoint(
        RaftRecord.Ballot ballot,
        Membership membership,
        long index,
        long indexTerm,
        long wallMillis,
        ResultMemory results) {

    private static final int MEMBER = 1;
    private static final int HAS_EARLY_TERM = 2;

    /// Of a replica without rows.
    ///
    /// @param isMember whether the group is as new as the replica
    public static Checkpoint nothing(boolean isMember) {
        return new Checkpoint(new RaftRecord.Ballot(0, null), Membership.first(isMember), 0, 0, 0, new ResultMemory());
    }

    /// The log behind the rows, before the node's log is replayed.
    public LogState log(Safeguards safeguards) {
        return LogState.behindCheckpoint(ballot, index, indexTerm, membership, safeguards);
    }

    public void writeTo(BytesWriter out) {
        RaftFormat.write(ballot, out);
        boolean isEarly = membership.earlyTerm() > 0;
        out.u8((membership.isMember() ? MEMBER : 0) | (isEarly ? HAS_EARLY_TERM : 0))
                .varint(membership.suspensions());
        if (isEarly) {
            out.varint(membership.earlyTerm());
        }
        out.varint(index).varint(indexTerm).i64(wallMillis);
        results.writeTo(out);
    }

    public static Checkpoint readFrom(BytesReader in) {
        if (!(RaftFormat.readRecord(in) instanceof RaftRecord.Ballot ballot)) {
            throw new MalformedBytes("the state of a partition does not begin with its term");
        }
        int flags = in.u8();
        Membership membership =
                new Membership((flags & MEMBER) != 0, in.varint(), (flags & HAS_EARLY_TERM) == 0 ? 0 : in.varint());
        return new Checkpoint(ballot, membership, in.varint(), in.varint(), in.i64(), ResultMemory.readFrom(in));
    }
}
