package io.murmur.storage.rows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/// Iterates over the RocksDB entries that share one [RowKeys] prefix. The iterator has an upper bound, because
/// skipping deleted entries beyond the prefix could take long. Not thread-safe.
final class RowCursor implements AutoCloseable {

    private final Slice upperBound;
    private final ReadOptions options;
    private final RocksIterator iterator;

    /// The key of the current entry, or null after the last entry.
    private byte @Nullable [] storageKey;

    /// @param from the key to start at, which begins with the prefix
    RowCursor(RocksDB rocks, byte[] from) {
        this(rocks, from, null);
    }

    /// @param snapshot the snapshot to read, or null for the current entries
    RowCursor(RocksDB rocks, byte[] from, @Nullable Snapshot snapshot) {
        upperBound = new Slice(RowKeys.upperBound(from));
        options = new ReadOptions().setIterateUpperBound(upperBound).setSnapshot(snapshot);
        iterator = rocks.newIterator(options);
        iterator.seek(from);
        storageKey = iterator.isValid() ? iterator.key() : null;
    }

    /// Returns whether the cursor is at an entry.
    ///
    /// @throws UncheckedIOException if the entry could not be read
    boolean hasEntry() {
        if (storageKey != null) {
            return true;
        }
        try {
            iterator.status();
            return false;
        } catch (RocksDBException failure) {
            throw new UncheckedIOException(new IOException("rows cannot be read: " + failure.getMessage(), failure));
        }
    }

    byte[] storageKey() {
        return Objects.requireNonNull(storageKey);
    }

    byte[] value() {
        return iterator.value();
    }

    void next() {
        iterator.next();
        storageKey = iterator.isValid() ? iterator.key() : null;
    }

    /// Returns whether the current key sorts before that of `other`, ignoring their prefixes.
    boolean isBefore(RowCursor other) {
        byte[] thisKey = storageKey();
        byte[] otherKey = other.storageKey();
        int from = RowKeys.PREFIX_BYTES;
        return Arrays.compareUnsigned(thisKey, from, thisKey.length, otherKey, from, otherKey.length) < 0;
    }

    @Override
    public void close() {
        iterator.close();
        options.close();
        upperBound.close();
    }
}
