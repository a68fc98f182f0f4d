package io.murmur.consensus.raft;

import io.murmur.machine.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A record that a replica writes to the node's log. Replaying the records in order restores the replica's
/// [LogState].
public sealed interface RaftRecord {

    /// The replica's current term, and the candidate for which it has voted in that term, or null if it has not
    /// voted.
    record Ballot(long term, @Nullable NodeId vote) implements RaftRecord {}

    /// New entries. They replace all existing entries from the index of the first new entry on.
    record Entries(List<LogEntry> entries) implements RaftRecord {

        public Entries {
            entries = List.copyOf(entries);
        }
    }

    /// Records that a snapshot up to the entry at `index` has been fetched and is on disk.
    ///
    /// @param term the term of that entry
    /// @param suspensions the number of times that the replica had been suspended. A replay can start before the
    ///     latest suspension, which an older snapshot must not end
    record SnapshotInstalled(long index, long term, long suspensions) implements RaftRecord {}

    /// Records that the disk may have lost votes or entries, because it was replaced or rolled back. The replica is a
    /// learner until it has installed a snapshot.
    ///
    /// @param count the number of suspensions including this one. It keeps a replay from suspending the replica
    ///     again
    record Suspended(long count) implements RaftRecord {}

    /// Records that a suspended replica has become the leader, and is a member again. This is possible only after
    /// an operator has declared that no other replica has more data, see [RaftReplica#recover].
    ///
    /// @param suspensions the number of times that the replica had been suspended. It keeps a replay of this record
    ///     from ending a later suspension
    record Reinstated(long suspensions) implements RaftRecord {}

    /// Records that the replica requests a snapshot during a recovery, possibly before the leader of `term` has
    /// committed anything. Such a snapshot may lack the end of the leader's log. The replica's vote is provisional
    /// until it has an entry of this term.
    record EarlySnapshot(long term) implements RaftRecord {}
}
