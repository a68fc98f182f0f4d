package io.murmur.consensus.raft;

import java.util.ArrayList;
import java.util.List;

/// Which of the written records are on disk. Mutable.
final class SyncMarks {

    /// @param mark number of the record
    /// @param lastIndex last entry of the log after it
    private record Written(long mark, long lastIndex) {}

    private final List<Written> open = new ArrayList<>();
    private long written;
    private long synced;
    private long ballotMark;
    private long index;

    /// @param index last entry on disk
    SyncMarks(long index) {
        this.index = index;
    }

    void wroteBallot() {
        ballotMark = ++written;
    }

    /// @param first index of the first new entry, which replaces all behind it
    void wroteEntries(long first, long last) {
        index = Math.min(index, first - 1);
        open.replaceAll(one -> one.lastIndex() < first ? one : new Written(one.mark(), first - 1));
        open.add(new Written(++written, last));
    }

    /// The log begins anew behind `base`.
    void wroteSnapshot(long base) {
        index = 0;
        open.clear();
        open.add(new Written(++written, base));
    }

    /// Number of records written so far.
    long written() {
        return written;
    }

    /// The first `mark` records are on disk.
    void synced(long mark) {
        synced = Math.max(synced, mark);
        while (!open.isEmpty() && open.getFirst().mark() <= mark) {
            index = Math.max(index, open.removeFirst().lastIndex());
        }
    }

    /// The last entry up to which the log is on disk.
    long index() {
        return index;
    }

    boolean isBallotSynced() {
        return synced >= ballotMark;
    }
}
