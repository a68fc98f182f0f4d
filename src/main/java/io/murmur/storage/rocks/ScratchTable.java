package io.murmur.storage.rocks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/// A sorted map of bytes in a temporary directory, for data that may not fit into memory. Nothing in it is durable. Not
/// thread-safe.
public final class ScratchTable implements AutoCloseable {

    private final Options options;
    private final WriteOptions writeOptions;
    private final RocksDB database;

    /// @param directory the caller deletes it after [#close]
    public ScratchTable(Path directory) throws IOException {
        Files.createDirectories(directory);
        NativeLibrary.load(directory);
        this.options = new Options().setCreateIfMissing(true).setAvoidFlushDuringShutdown(true);
        this.writeOptions = new WriteOptions().setDisableWAL(true);
        try {
            this.database = RocksDB.open(options, directory.toString());
        } catch (RocksDBException failure) {
            writeOptions.close();
            options.close();
            throw failureOf(failure).getCause();
        }
    }

    private static UncheckedIOException failureOf(RocksDBException failure) {
        return new UncheckedIOException(
                new IOException("temporary data cannot be stored: " + failure.getMessage(), failure));
    }

    public byte @Nullable [] get(byte[] key) {
        try {
            return database.get(key);
        } catch (RocksDBException failure) {
            throw failureOf(failure);
        }
    }

    /// Stores a value, or deletes the key if `value` is null.
    public void put(byte[] key, byte @Nullable [] value) {
        try {
            if (value == null) {
                database.delete(writeOptions, key);
            } else {
                database.put(writeOptions, key, value);
            }
        } catch (RocksDBException failure) {
            throw failureOf(failure);
        }
    }

    /// Returns up to `count` keys after `key`, or from the start if that is null.
    public List<byte[]> keysAfter(byte @Nullable [] key, int count) {
        List<byte[]> keys = new ArrayList<>();
        try (RocksIterator rows = database.newIterator()) {
            for (rows.seek(key == null ? new byte[0] : Arrays.copyOf(key, key.length + 1));
                    rows.isValid() && keys.size() < count;
                    rows.next()) {
                keys.add(rows.key());
            }
            rows.status();
        } catch (RocksDBException failure) {
            throw failureOf(failure);
        }
        return keys;
    }

    @Override
    public void close() {
        database.close();
        writeOptions.close();
        options.close();
    }
}
