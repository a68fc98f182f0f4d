package io.murmur.shard.context;

import io.murmur.storage.ReplacedRows;
import io.murmur.storage.log.Log;
import io.murmur.storage.log.LogSettings;
import io.murmur.storage.rows.RocksRows;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The files of a shard in a directory of the real file system.
///
/// @param tablesMax the number of table files that may stay open
public record ShardDirectory(Path path, int tablesMax) implements ShardDisk {

    public ShardDirectory(Path path) {
        this(path, RocksRows.OPEN_TABLES_MAX);
    }

    /// Returns the directory of the log.
    public Path log() {
        return path.resolve("log");
    }

    @Override
    public StoredRows openRows(long cacheBytes, long bufferBytes) throws IOException {
        return new RocksRows(path.resolve(RowFiles.ROWS), cacheBytes, bufferBytes, tablesMax);
    }

    @Override
    public boolean hasLog() {
        return Files.exists(log());
    }

    @Override
    public Log openLog(LogSettings settings, long knownRecordNumber, Log.Reader reader, Log.Listener listener)
            throws IOException {
        return Log.open(log(), settings, knownRecordNumber, reader, listener);
    }

    @Override
    public void setAside() throws IOException {
        RowFiles.setAside(path);
    }

    @Override
    public boolean hasSetAside() {
        return Files.exists(RowFiles.setAsidePath(path));
    }

    @Override
    public ReplacedRows replacedRows() {
        return new ReplacedRows(path.resolve(RowFiles.REPLACED));
    }
}
