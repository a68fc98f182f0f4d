package io.murmur.shard.hosting;

import io.murmur.machine.Invariant;
import io.murmur.storage.log.Log;
import io.murmur.storage.rows.StoredRows;

/// Counts the records that this node has synced to its log. Other nodes remember the count, which lets them detect a
/// disk that was rolled back. It is written on the shard's thread, and may be read from any thread.
///
/// When corrupt files are replaced, a new log begins. The new row store then records how many records the earlier
/// logs had, so the count never decreases.
public final class LogProgress {

    private final long countAtOpen;
    private long earlierRecords;
    private volatile long synced;

    LogProgress(StoredRows rows, Log log) {
        continueIn(rows, log);
        this.countAtOpen = synced;
    }

    /// Returns the count at the time when this process opened the files.
    public long countAtOpen() {
        return countAtOpen;
    }

    /// Returns the current count.
    public long synced() {
        return synced;
    }

    /// Continues counting in the files that the shard has just opened.
    void continueIn(StoredRows rows, Log log) {
        earlierRecords = rows.earlierRecords();
        onSynced(log.lastRecord());
    }

    void onSynced(long record) {
        Invariant.check(earlierRecords + record >= synced, "the number of synced records must never decrease");
        synced = earlierRecords + record;
    }
}
