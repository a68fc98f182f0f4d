package io.murmur.storage.rows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/// Goes through the entries of RocksDB that have one prefix of [RowKeys]. It does not look beyond them, since deleted
/// entries there would take long to step over. Not thread-safe.
final class RowCursor implements AutoCloseable {

    private final Slice bound;
    private final ReadOptions options;
    private final RocksIterator entries;

    /// The key of the current entry; null behind the last one.
    private byte @Nullable [] place;

    /// @param from the first key, which begins with the prefix
    RowCursor(RocksDB rocks, byte[] from) {
        this(rocks, from, null);
    }

    /// @param snapshot null for the current entries
    RowCursor(RocksDB rocks, byte[] from, @Nullable Snapshot snapshot) {
        bound = new Slice(RowKeys.behind(from));
        options = new ReadOptions().setIterateUpperBound(bound).setSnapshot(snapshot);
        entries = rocks.newIterator(options);
        entries.seek(from);
        place = entries.isValid() ? entries.key() : null;
    }

    /// Whether there is a current entry.
    ///
    /// @throws UncheckedIOException if it could not be read
    boolean hasEntry() {
        if (place != null) {
            return true;
        }
        try {
            entries.status();
            return false;
        } catch (RocksDBException failed) {
            throw new UncheckedIOException(new IOException("rows cannot be read: " + failed.getMessage(), failed));
        }
    }

    byte[] place() {
        return Objects.requireNonNull(place);
    }

    byte[] value() {
        return entries.value();
    }

    /// The length of the value.
    ///
    /// @param none a direct buffer without room
    int valueLength(ByteBuffer none) {
        return entries.value(none);
    }

    void next() {
        entries.next();
        place = entries.isValid() ? entries.key() : null;
    }

    /// Whether the current entry stands before that of another cursor, if their prefixes are left out.
    boolean isBefore(RowCursor other) {
        byte[] own = place();
        byte[] others = other.place();
        int from = RowKeys.PREFIX_BYTES;
        return Arrays.compareUnsigned(own, from, own.length, others, from, others.length) < 0;
    }

    @Override
    public void close() {
        entries.close();
        options.close();
        bound.close();
    }
}
