package io.murmur.storage.rows;

import io.murmur.storage.rocks.TableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.DirectSlice;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WBWIRocksIterator;
import org.rocksdb.WriteBatchWithIndex;

/// Writes a large checkpoint as one [TableFile]. Not thread-safe.
///
/// The rows go from the row cache to the file one block at a time. A write batch would hold a copy of all of them,
/// and the write buffer another one.
///
/// A table file must be written in the order of its keys. The rows arrive in that order. The other entries of the
/// checkpoint, such as expiry entries, are sorted by a batch with an index, and are merged in between the rows.
final class TableWriter implements AutoCloseable {

    private final TableFile table;
    private final WBWIRocksIterator otherEntries;
    private byte @Nullable [] previousKey;

    /// @param directory the directory of the database
    /// @param otherEntries the entries of the checkpoint that are not rows
    TableWriter(Path directory, Options options, WriteBatchWithIndex otherEntries) throws IOException {
        this.table = new TableFile(directory, options);
        this.otherEntries = otherEntries.newIterator();
        this.otherEntries.seekToFirst();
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
        table.add(storageKey, value);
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
                table.add(storageKey, isPut ? bytesOf(entry.getValue()) : null);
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

    /// Completes and syncs the file, and adds it to the database. Its entries replace all earlier ones.
    void ingestInto(RocksDB rocks) throws RocksDBException {
        addOtherEntries(null);
        var _ = table.ingestInto(rocks, rocks.getDefaultColumnFamily());
    }

    @Override
    public void close() throws IOException {
        otherEntries.close();
        table.close();
    }
}
