package io.murmur.consensus.group.size;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.Usage;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The contents of the row [HiddenKeys#SIZES]: the keys and bytes of each counted database of a group. Not thread-safe.
///
/// The count of a database is *incomplete* until a scan has passed all its keys. It then includes exactly the keys
/// whose hashes are below the position of the scan.
public final class DatabaseSizes {

    private static final class Count {
        private long keys;
        private long bytes;

        /// The lowest hash that the scan has not passed.
        private long nextHash;
    }

    private final @Nullable Count[] counts = new Count[Key.DATABASES];
    private int counted;
    private int complete;

    /// Decodes the row. Without a row, no database is counted.
    public static DatabaseSizes of(@Nullable Item row) {
        DatabaseSizes sizes = new DatabaseSizes();
        if (row == null) {
            return sizes;
        }
        for (BytesReader in = new BytesReader(row.content().value().bytes()); !in.isAtEnd(); ) {
            int database = in.count(Key.DATABASES - 1);
            sizes.start(database);
            sizes.add(database, in.varint(), in.varint());
            if (in.u8() == 0) {
                sizes.advance(database, in.i64());
            } else {
                sizes.finish(database);
            }
        }
        return sizes;
    }

    /// Encodes the row, or returns null if no database is counted.
    @Nullable
    Item toItem() {
        if (counted == 0) {
            return null;
        }
        BytesWriter out = new BytesWriter(32);
        for (int database = 0; database < Key.DATABASES; database++) {
            Count count = counts[database];
            if (count != null) {
                out.varint(database).varint(count.keys).varint(count.bytes).u8(isComplete(database) ? 1 : 0);
                if (!isComplete(database)) {
                    out.i64(count.nextHash);
                }
            }
        }
        return Item.text(out.toByteArray());
    }

    /// Returns the bit mask of the databases that have a count, complete or not.
    public int counted() {
        return counted;
    }

    /// Returns the bit mask of the databases whose counts are complete.
    public int complete() {
        return complete;
    }

    private boolean isComplete(int database) {
        return (complete >>> database & 1) != 0;
    }

    /// Returns the size of the keys that a counted database includes so far.
    public Usage usage(int database) {
        Count count = countOf(database);
        return new Usage(count.keys, count.bytes);
    }

    /// Returns whether a count includes this key, if the key exists.
    boolean includes(Key key) {
        return key.isInAnyOf(complete)
                || (key.isInAnyOf(counted) && Long.compareUnsigned(key.hash(), nextHash(key.database())) < 0);
    }

    long nextHash(int database) {
        return countOf(database).nextHash;
    }

    /// Begins a new count, which includes no key yet.
    void start(int database) {
        stop(database);
        counts[database] = new Count();
        counted |= 1 << database;
    }

    void stop(int database) {
        counts[database] = null;
        counted &= ~(1 << database);
        complete &= ~(1 << database);
    }

    /// Changes a count. A negative result proves that rows were lost or wrong, so the count then starts again.
    void add(int database, long keys, long bytes) {
        Count count = countOf(database);
        count.keys += keys;
        count.bytes += bytes;
        if (count.keys < 0 || count.bytes < 0) {
            start(database);
        }
    }

    /// Records that the scan has passed all hashes below `nextHash`.
    void advance(int database, long nextHash) {
        countOf(database).nextHash = nextHash;
    }

    /// Records that the scan has passed all keys.
    void finish(int database) {
        complete |= 1 << database;
    }

    private Count countOf(int database) {
        return Objects.requireNonNull(counts[database]);
    }
}
