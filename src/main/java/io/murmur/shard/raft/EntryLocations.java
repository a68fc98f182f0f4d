package io.murmur.shard.raft;

import io.murmur.consensus.raft.RaftRecord;
import io.murmur.machine.Invariant;
import java.util.ArrayDeque;

/// Tracks which records of the node's shared log contain the entries of one Raft group that no checkpoint covers yet.
/// The shard must not release those records. Mutable.
final class EntryLocations {

    /// The index of the group's last entry in one log record, and the number of that record.
    private record Location(long lastIndex, long record) {}

    private final ArrayDeque<Location> locations = new ArrayDeque<>();

    /// The last log record into which all entries after the checkpoint were rewritten, or 0 if there is none.
    private long lastRewriteRecord;

    /// Records that the log record with the number `record` contains `raftRecord`.
    void onRecordWritten(RaftRecord raftRecord, long record) {
        if (raftRecord instanceof RaftRecord.Entries(var entries)) {
            Invariant.check(
                    locations.isEmpty() || locations.getLast().record() <= record,
                    "log records must be noted in order");
            locations.add(new Location(entries.getLast().index(), record));
        }
    }

    /// Records that all entries after the checkpoint are rewritten into this log record. Once it is synced, the
    /// earlier records are no longer needed.
    void onRewrite(long record) {
        lastRewriteRecord = record;
    }

    /// Returns the first log record that contains an entry after index `checkpointIndex`, or `Long.MAX_VALUE` if there
    /// is none.
    ///
    /// @param lastSyncedRecord the last log record that is on disk
    long firstNeededRecord(long checkpointIndex, long lastSyncedRecord) {
        // A rewrite replaces the earlier records only once it is on disk.
        long replacedBeforeRecord = lastRewriteRecord <= lastSyncedRecord ? lastRewriteRecord : 0;
        while (!locations.isEmpty()
                && (locations.getFirst().lastIndex() <= checkpointIndex
                        || locations.getFirst().record() < replacedBeforeRecord)) {
            locations.removeFirst();
        }
        return locations.isEmpty() ? Long.MAX_VALUE : locations.getFirst().record();
    }
}
