package io.murmur.consensus.raft;

import io.murmur.machine.Invariant;
import java.util.ArrayList;
import java.util.List;

/// Tracks which of a replica's log records have been synced to disk, and derives from that which entries and which
/// vote are durable. Records are numbered from 1 as they are written, and the number of a record is its *mark*. Not
/// thread-safe.
///
/// Invariant: `synced <= writtenCount`.
final class SyncMarks {

    /// A record with entries or a snapshot that has not been synced yet.
    ///
    /// @param mark the number of the record
    /// @param lastIndex the index up to which the log is durable once the record has been synced
    private record UnsyncedRecord(long mark, long lastIndex) {}

    private final List<UnsyncedRecord> unsynced = new ArrayList<>();
    private long writtenCount;
    private long synced;
    /// The mark of the last record that has to be synced before the replica votes or acknowledges, such as a new
    /// term.
    private long ballotMark;
    private long durableIndex;

    /// Creates an instance without unsynced records.
    ///
    /// @param durableIndex the index of the last entry on disk
    SyncMarks(long durableIndex) {
        this.durableIndex = durableIndex;
    }

    void onBallotWritten() {
        ballotMark = ++writtenCount;
    }

    /// Records a write of the entries from `firstIndex` to `lastIndex`. They replace all entries from `firstIndex` on,
    /// so older copies of those no longer count as durable.
    void onEntriesWritten(long firstIndex, long lastIndex) {
        durableIndex = Math.min(durableIndex, firstIndex - 1);
        // When an earlier record is synced, it must not make the replaced entries count as durable.
        unsynced.replaceAll(
                record -> record.lastIndex() < firstIndex ? record : new UnsyncedRecord(record.mark(), firstIndex - 1));
        unsynced.add(new UnsyncedRecord(++writtenCount, lastIndex));
    }

    /// Records the installation of a snapshot, after which the log restarts at `baseIndex`.
    void onSnapshotWritten(long baseIndex) {
        // The snapshot replaces the whole log, so nothing is durable until its record has been synced.
        durableIndex = 0;
        unsynced.clear();
        unsynced.add(new UnsyncedRecord(++writtenCount, baseIndex));
    }

    /// Returns the number of records written so far.
    long writtenCount() {
        return writtenCount;
    }

    /// Records that the first `mark` records are on disk.
    void synced(long mark) {
        Invariant.check(mark <= writtenCount, "a record must be written before it is synced");
        synced = Math.max(synced, mark);
        while (!unsynced.isEmpty() && unsynced.getFirst().mark() <= mark) {
            durableIndex = Math.max(durableIndex, unsynced.removeFirst().lastIndex());
        }
    }

    /// Returns the highest index up to which the log is on disk.
    long durableIndex() {
        return durableIndex;
    }

    /// Returns whether the current term and vote are on disk.
    boolean isBallotSynced() {
        return synced >= ballotMark;
    }
}
