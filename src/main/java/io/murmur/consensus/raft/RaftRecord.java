package io.murmur.consensus.raft;

import io.murmur.machine.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a replica writes to the node's log. Replayed in order, the records give its state back.
public sealed interface RaftRecord {

    /// The term, and who has the vote of this replica in it; null if nobody has.
    record Ballot(long term, @Nullable NodeId vote) implements RaftRecord {}

    /// New entries. They replace all that the log has from the first one on.
    record Entries(List<LogEntry> entries) implements RaftRecord {

        public Entries {
            entries = List.copyOf(entries);
        }
    }

    /// All rows up to this entry were fetched and are on disk.
    ///
    /// @param suspensions how often the replica was suspended before. A replay may begin earlier than the last time
    record SnapshotInstalled(long index, long term, long suspensions) implements RaftRecord {}

    /// The disk may have forgotten votes or entries: it was lost, or put back to an older state. The replica takes
    /// no part until it has fetched all rows.
    ///
    /// @param count how often that has happened, so that a replay does not suspend a replica again
    record Suspended(long count) implements RaftRecord {}

    /// A suspended replica leads, since an operator has said that nobody holds more, see [RaftReplica#recover].
    ///
    /// @param suspensions as for [SnapshotInstalled]
    record Reinstated(long suspensions) implements RaftRecord {}

    /// During a recovery a replica takes the rows of this term's leader before that has committed anything. They may
    /// lack the end of the leader's log until an entry of the term follows them.
    record EarlySnapshot(long term) implements RaftRecord {}
}
