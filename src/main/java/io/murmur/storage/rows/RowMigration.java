package io.murmur.storage.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Migrates rows from format 1 to the layout of [RowKeys]. Format 1 has the rows of all databases in one range, and
/// no entries for the keys that have pages.
///
/// The migration reads all rows twice. The first pass only checks the free space. A crash loses nothing: each row
/// moves in one atomic write, and the migration is repeated at each start until its last write is on disk.
final class RowMigration {

    private static final Logger LOG = LoggerFactory.getLogger(RowMigration.class);
    private static final int BATCH_BYTES = 1 << 20;

    private RowMigration() {}

    /// Migrates the rows if they still have format 1. Returns the bit set of databases that have ever had a row.
    ///
    /// @param freeBytes the free space of the disk
    static int run(RocksDB rocks, long freeBytes) throws RocksDBException, IOException {
        byte[] storedDatabases = rocks.get(RowKeys.DATABASES);
        if (storedDatabases != null) {
            return (int) new BytesReader(storedDatabases).i64();
        }
        if (rocks.get(RowKeys.KNOWN_RECORD) != null) {
            LOG.info("Converting the rows of raft namespaces to a new format, which reads all of them twice");
        }
        requireSpace(rocks, freeBytes);
        // Compactions free the space of the rows that have moved.
        rocks.enableAutoCompaction(List.of(rocks.getDefaultColumnFamily()));
        try (WriteOptions syncedWrite = new WriteOptions().setSync(true)) {
            moveIncarnation(rocks, syncedWrite);
            int databases = moveRows(rocks);
            rocks.put(
                    syncedWrite,
                    RowKeys.DATABASES,
                    new BytesWriter(0).i64(databases).toByteArray());
            return databases;
        }
    }

    /// Fails if the rows still need the migration and the disk has too little space for it. Changes nothing.
    static void requireSpace(RocksDB rocks, long freeBytes) throws RocksDBException, IOException {
        long neededBytes = rocks.get(RowKeys.DATABASES) == null ? bytesToMove(rocks) : 0;
        if (neededBytes > freeBytes) {
            throw new IOException("converting the rows of raft namespaces needs " + neededBytes
                    + " bytes of free disk space, and there are " + freeBytes);
        }
    }

    private static long bytesToMove(RocksDB rocks) throws RocksDBException {
        long bytes = 0;
        try (RocksIterator entries = rocks.newIterator()) {
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                byte[] storageKey = entries.key();
                // Moving a row writes its key twice: in the new row, and in the deletion of the old one.
                bytes += RowKeys.isRow(storageKey) && isMisplaced(storageKey)
                        ? 2L * storageKey.length + entries.value().length
                        : 0;
            }
            entries.status();
        }
        return bytes;
    }

    /// Returns whether a row is stored outside the key range of its database.
    private static boolean isMisplaced(byte[] storageKey) {
        return RowKeys.kindIn(storageKey)
                != RowKeys.kindOf(RowKeys.keyIn(storageKey).database());
    }

    private static void moveIncarnation(RocksDB rocks, WriteOptions syncedWrite) throws RocksDBException {
        byte[] incarnation = rocks.get(RowKeys.INCARNATION_OF_FORMAT_1);
        if (incarnation != null) {
            try (WriteBatch batch = new WriteBatch()) {
                batch.put(RowKeys.INCARNATION, incarnation);
                batch.delete(RowKeys.INCARNATION_OF_FORMAT_1);
                rocks.write(syncedWrite, batch);
            }
        }
    }

    private static int moveRows(RocksDB rocks) throws RocksDBException {
        int databases = 0;
        try (WriteOptions unloggedWrite = new WriteOptions().setDisableWAL(true);
                FlushOptions flushOptions = new FlushOptions().setWaitForFlush(true);
                WriteBatch batch = new WriteBatch();
                RocksIterator entries = rocks.newIterator()) {
            entries.seekToFirst();
            while (entries.isValid()) {
                byte[] storageKey = entries.key();
                if (RowKeys.isRow(storageKey)) {
                    databases |= 1 << migrateRow(storageKey, entries.value(), batch);
                }
                if (batch.getDataSize() > BATCH_BYTES) {
                    rocks.write(unloggedWrite, batch);
                    batch.clear();
                    // An iterator pins the files that it started with, which would keep compactions from freeing
                    // space.
                    entries.refresh();
                    // Continue after the current key. Appending a zero byte gives the smallest greater key.
                    entries.seek(Arrays.copyOf(storageKey, storageKey.length + 1));
                } else {
                    entries.next();
                }
            }
            entries.status();
            if (databases != 0) {
                rocks.write(unloggedWrite, batch);
                rocks.flush(flushOptions);
            }
        }
        return databases;
    }

    /// Adds the writes that migrate one row to `batch`. Returns the database of the row.
    private static int migrateRow(byte[] storageKey, byte[] row, WriteBatch batch) throws RocksDBException {
        int group = RowKeys.groupIn(storageKey);
        Key key = RowKeys.keyIn(storageKey);
        if (isMisplaced(storageKey)) {
            batch.put(RowKeys.row(group, key), row);
            batch.delete(storageKey);
        }
        if (RocksRows.decodeRow(row).item().content().hasPages()) {
            batch.put(RowKeys.paged(group, key), new byte[0]);
        }
        return key.database();
    }
}
