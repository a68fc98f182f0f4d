package io.murmur.shard;

import io.murmur.log.Log;
import io.murmur.storage.rows.StoredRows;

/// How many records a node has synced to its log. Other nodes remember this number, and so notice a disk that was
/// rolled back. Read on any thread, written on that of the shard.
///
/// Files that replace damaged ones begin a new log. Their rows store how many records came before, so the number does
/// not fall.
public final class LogProgress {

    private final long opened;
    private long earlier;
    private volatile long synced;

    LogProgress(StoredRows rows, Log log) {
        continueIn(rows, log);
        this.opened = synced;
    }

    /// The number when this process opened the files.
    public long opened() {
        return opened;
    }

    /// The number now.
    public long synced() {
        return synced;
    }

    /// The shard uses these files from now on.
    void continueIn(StoredRows rows, Log log) {
        earlier = rows.earlierRecords();
        noteSynced(log.last());
    }

    void noteSynced(long record) {
        synced = earlier + record;
    }
}
