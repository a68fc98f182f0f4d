package io.murmur.shard.context;

import io.murmur.storage.ReplacedRows;
import io.murmur.storage.log.Log;
import io.murmur.storage.log.LogSettings;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The storage for a shard's log and rows. A node uses [ShardDirectory], and the simulator has an implementation in
/// memory.
public interface ShardDisk {

    /// Returns the directory of the files, for use in messages.
    Path path();

    /// Opens the row store, and creates it if it does not exist.
    StoredRows openRows(long cacheBytes, long bufferBytes) throws IOException;

    boolean hasLog();

    /// Opens the log and replays its records. See [Log#open].
    Log openLog(LogSettings settings, long knownRecordNumber, Log.Reader reader, Log.Listener listener)
            throws IOException;

    /// Moves the files, which must be closed, to the directory [RowFiles#setAsidePath]. The move is durable when this
    /// method returns.
    void setAside() throws IOException;

    /// Returns the copies of rows that repairs have replaced, or null if this disk cannot keep any.
    default @Nullable ReplacedRows replacedRows() {
        return null;
    }

    /// Returns whether files that [#setAside] has moved still exist.
    boolean hasSetAside();
}
