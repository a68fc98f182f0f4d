package io.murmur.storage.rocks;

import io.murmur.storage.failure.StorageFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileWriter;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// A table file that is written outside RocksDB, which then adds it to a column family atomically and durably. Rows
/// must be added in the order of their keys. Not thread-safe.
public final class TableFile implements AutoCloseable {

    /// The name of the file until it belongs to the database. RocksDB ignores files with such a name.
    private static final String FILE_NAME = "checkpoint.new";

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /// The longest delay of a file while writes are slowed down. The compactions may catch up in the meantime.
    private static final long DELAY_NANOS_MAX = NANOS_PER_SECOND;

    private final Path file;
    private final Options options;
    private final EnvOptions fileOptions = new EnvOptions();
    private final SstFileWriter table;
    private boolean isOpen;

    /// Prepares a file, which is created with its first row.
    ///
    /// @param directory the directory of the database
    /// @param options the options of the column family
    public TableFile(Path directory, Options options) throws IOException {
        deleteLeftover(directory);
        this.file = directory.resolve(FILE_NAME);
        this.options = options;
        this.table = new SstFileWriter(fileOptions, options);
    }

    /// Deletes the file that a crash or a failure has left. It may be a second name of a table of the database, so
    /// it must never be overwritten.
    public static void deleteLeftover(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE_NAME));
    }

    /// Adds a row, or its deletion if `value` is null.
    public void add(byte[] key, byte @Nullable [] value) throws RocksDBException {
        open();
        if (value == null) {
            table.delete(key);
        } else {
            table.put(key, value);
        }
    }

    /// Like [#add], for callers that do not know RocksDB.
    public void write(byte[] key, byte @Nullable [] value) throws StorageFailure {
        try {
            add(key, value);
        } catch (RocksDBException cause) {
            throw new StorageFailure("a table file cannot be written", cause);
        }
    }

    private void open() throws RocksDBException {
        if (!isOpen) {
            table.open(file.toString());
            isOpen = true;
        }
    }

    /// Completes and syncs the file, and adds it to the database. Its entries replace all earlier ones.
    ///
    /// @return the size of the file, or 0 if no row was added
    public long ingestInto(RocksDB rocks, ColumnFamilyHandle family) throws RocksDBException {
        if (!isOpen) {
            return 0;
        }
        table.finish();
        // RocksDB's writer evicts the file from the operating system's cache. Reading it back in one pass is far
        // cheaper than leaving that to the reads of single rows.
        try (SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        }
        awaitCompactions(rocks);
        try {
            ingest(rocks, family, true);
        } catch (RocksDBException failure) {
            // RocksDB copies the file itself after ENOTSUP, but many file systems without hard links report EPERM.
            if (!String.valueOf(failure.getMessage()).contains("while link file")) {
                throw failure;
            }
            ingest(rocks, family, false);
        }
        return table.fileSize();
    }

    /// @param usesLink whether the database gets a hard link to the file, instead of a copy
    private void ingest(RocksDB rocks, ColumnFamilyHandle family, boolean usesLink) throws RocksDBException {
        try (IngestExternalFileOptions ingestion = new IngestExternalFileOptions().setMoveFiles(usesLink)) {
            rocks.ingestExternalFile(family, List.of(file.toString()), ingestion);
        }
    }

    /// Waits as long as RocksDB would delay a write of the file's size, because compactions lag. RocksDB itself adds
    /// files without any limit, which would make reads slow and fill the disk.
    private void awaitCompactions(RocksDB rocks) throws RocksDBException {
        long bytesPerSecond = rocks.getLongProperty("rocksdb.actual-delayed-write-rate");
        if (bytesPerSecond > 0) {
            LockSupport.parkNanos(Math.min(DELAY_NANOS_MAX, table.fileSize() * NANOS_PER_SECOND / bytesPerSecond));
        }
        // Even an empty write waits while RocksDB has stopped all writes.
        try (WriteBatch empty = new WriteBatch();
                WriteOptions unlogged = new WriteOptions().setDisableWAL(true)) {
            rocks.write(unlogged, empty);
        }
    }

    @Override
    public void close() throws IOException {
        table.close();
        fileOptions.close();
        Files.deleteIfExists(file);
    }
}
