package io.murmur.consensus.raft;

import java.util.ArrayList;
import java.util.List;

/// Tracks which of a replica's log records have been synced to disk, and derives from that which entries and which
/// vote are durable. Records are numbered from 1 as they are written, and the number of a record is its *mark*. Not
/// thread-safe.
final class SyncMarks {

    /// A record with entries or a snapshot that has not been synced yet.
    ///
    /// @param mark the number of the record
    /// @param lastIndex the index up to which the log is durable once the record has been synced
    private record Written(long mark, long lastIndex) {}

    private final List<Written> unsynced = new ArrayList<>();
    private long written;
    private long synced;
    /// The mark of the last record that has to be synced before the replica votes or acknowledges, such as a new
    /// term.
    private long ballotMark;
    private long index;

    /// Creates an instance without unsynced records.
    ///
    /// @param index the index of the last entry on disk
    SyncMarks(long index) {
        this.index = index;
    }

    void wroteBallot() {
        ballotMark = ++written;
    }

    /// Records a write of the entries from `first` to `last`. They replace all entries from `first` on, so older
    /// copies of those no longer count as durable.
    void wroteEntries(long first, long last) {
        index = Math.min(index, first - 1);
        // When an earlier record is synced, it must not make the replaced entries count as durable.
        unsynced.replaceAll(record -> record.lastIndex() < first ? record : new Written(record.mark(), first - 1));
        unsynced.add(new Written(++written, last));
    }

    /// Records the installation of a snapshot, after which the log restarts at `base`.
    void wroteSnapshot(long base) {
        // The snapshot replaces the whole log, so nothing is durable until its record has been synced.
        index = 0;
        unsynced.clear();
        unsynced.add(new Written(++written, base));
    }

    /// Returns the number of records written so far.
    long written() {
        return written;
    }

    /// Records that the first `mark` records are on disk.
    void synced(long mark) {
        synced = Math.max(synced, mark);
        while (!unsynced.isEmpty() && unsynced.getFirst().mark() <= mark) {
            index = Math.max(index, unsynced.removeFirst().lastIndex());
        }
    }

    /// Returns the highest index up to which the log is on disk.
    long index() {
        return index;
    }

    /// Returns whether the current term and vote are on disk.
    boolean isBallotSynced() {
        return synced >= ballotMark;
    }
}
