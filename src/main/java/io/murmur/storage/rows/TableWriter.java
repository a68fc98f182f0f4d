package io.murmur.storage.rows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.DirectSlice;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileWriter;
import org.rocksdb.WBWIRocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;

/// Writes a large checkpoint as one table file, which RocksDB then adds to the database atomically and durably. Not
/// thread-safe.
///
/// The rows go from the row cache to the file one block at a time. A write batch would hold a copy of all of them,
/// and the write buffer another one.
///
/// A table file must be written in the order of its keys. The rows arrive in that order. The other entries of the
/// checkpoint, such as expiry entries, are sorted by a batch with an index, and are merged in between the rows.
final class TableWriter implements AutoCloseable {

    /// The name of the file until it belongs to the database. RocksDB ignores files with such a name.
    private static final String FILE_NAME = "checkpoint.new";

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    /// The longest delay of a file while writes are slowed down. The compactions may catch up in the meantime.
    private static final long DELAY_NANOS_MAX = NANOS_PER_SECOND;

    private final Path file;
    private final Options options;
    private final EnvOptions fileOptions = new EnvOptions();
    private final SstFileWriter table;
    private final WBWIRocksIterator otherEntries;
    private byte @Nullable [] previousKey;

    /// @param directory the directory of the database
    /// @param otherEntries the entries of the checkpoint that are not rows
    TableWriter(Path directory, Options options, WriteBatchWithIndex otherEntries) {
        this.file = directory.resolve(FILE_NAME);
        this.options = options;
        this.table = new SstFileWriter(fileOptions, options);
        this.otherEntries = otherEntries.newIterator();
    }

    /// Deletes the file that a crash or a failure has left. It may be a second name of a table of the database, so
    /// it must never be overwritten.
    static void deleteLeftover(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE_NAME));
    }

    /// Creates the file.
    void open() throws IOException, RocksDBException {
        Files.deleteIfExists(file);
        table.open(file.toString());
        otherEntries.seekToFirst();
    }

    /// Adds a row, whose key must sort after those of all earlier rows.
    ///
    /// @param value the encoded row, or null to delete the row
    void add(byte[] storageKey, byte @Nullable [] value) throws RocksDBException {
        byte[] previous = previousKey;
        // No other entry has the prefix of a row, so they belong only where the prefix changes.
        if (previous == null
                || !Arrays.equals(previous, 0, RowKeys.PREFIX_BYTES, storageKey, 0, RowKeys.PREFIX_BYTES)) {
            addOtherEntries(storageKey);
        }
        previousKey = storageKey;
        append(storageKey, value);
    }

    /// Adds the other entries that sort before `end`, or all of them if that is null.
    private void addOtherEntries(byte @Nullable [] end) throws RocksDBException {
        for (; otherEntries.isValid(); otherEntries.next()) {
            // Each entry has native memory, which the iterator does not free when it moves on.
            try (WBWIRocksIterator.WriteEntry entry = otherEntries.entry()) {
                byte[] storageKey = bytesOf(entry.getKey());
                if (end != null && Arrays.compareUnsigned(storageKey, end) > 0) {
                    return;
                }
                boolean isPut = entry.getType() == WBWIRocksIterator.WriteType.PUT;
                append(storageKey, isPut ? bytesOf(entry.getValue()) : null);
            }
        }
        otherEntries.status();
    }

    /// @param slice a key or a value. RocksDB returns null for an empty value
    private static byte[] bytesOf(@Nullable DirectSlice slice) {
        if (slice == null) {
            return new byte[0];
        }
        ByteBuffer buffer = slice.data();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    private void append(byte[] storageKey, byte @Nullable [] value) throws RocksDBException {
        if (value == null) {
            table.delete(storageKey);
        } else {
            table.put(storageKey, value);
        }
    }

    /// Completes and syncs the file, and adds it to the database. Its entries replace all earlier ones.
    void ingestInto(RocksDB rocks) throws RocksDBException {
        addOtherEntries(null);
        table.finish();
        // RocksDB's writer evicts the file from the operating system's cache. Reading it back in one pass is far
        // cheaper than leaving that to the reads of single rows.
        try (SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        }
        awaitCompactions(rocks);
        try {
            ingest(rocks, true);
        } catch (RocksDBException failure) {
            // RocksDB copies the file itself after ENOTSUP, but many file systems without hard links report EPERM.
            if (!String.valueOf(failure.getMessage()).contains("while link file")) {
                throw failure;
            }
            ingest(rocks, false);
        }
    }

    /// @param usesLink whether the database gets a hard link to the file, instead of a copy
    private void ingest(RocksDB rocks, boolean usesLink) throws RocksDBException {
        try (IngestExternalFileOptions ingestion = new IngestExternalFileOptions().setMoveFiles(usesLink)) {
            rocks.ingestExternalFile(List.of(file.toString()), ingestion);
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
        otherEntries.close();
        table.close();
        fileOptions.close();
        Files.deleteIfExists(file);
    }
}
