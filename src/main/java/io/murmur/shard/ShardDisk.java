package io.murmur.shard;

import io.murmur.log.Log;
import io.murmur.log.LogSettings;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Path;

/// Where a shard keeps its log and its rows. The simulator has one in memory.
public interface ShardDisk {

    /// The directory, for messages.
    Path path();

    /// Opens the rows, and creates them if there are none.
    StoredRows openRows(long cacheBytes, long bufferBytes) throws IOException;

    boolean hasLog();

    /// See [Log#open].
    Log openLog(LogSettings settings, long known, Log.Reader reader, Log.Listener listener) throws IOException;

    /// Moves the closed files to [RowFiles#asideOf] their directory, durably.
    void setAside() throws IOException;

    /// Whether files that were set aside are still there.
    boolean hasSetAside();
}
