package io.murmur.storage.rows;

import io.murmur.capacity.Usage;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;

/// Estimates the keys and bytes of one group, see [StoredRows#estimate]. Not thread-safe.
///
/// Rows are sorted by hash, so the first rows of a database are a random sample. Keys with pages are sampled
/// separately, from their own index. One large queue among many small keys would otherwise be either missed or
/// multiplied.
final class RowSampler {

    private final RocksDB rocks;
    private final int group;
    private final int limit;
    private final long bytesMax;
    private final ToLongBiFunction<Key, Item> sizeOf;
    private final Map<Integer, Usage> databases = new TreeMap<>();

    /// The bit mask of the databases whose bytes still lack the keys with pages.
    private int sampled;

    RowSampler(RocksDB rocks, int group, int limit, long bytesMax, ToLongBiFunction<Key, Item> sizeOf) {
        this.rocks = rocks;
        this.group = group;
        this.limit = limit;
        this.bytesMax = bytesMax;
        this.sizeOf = sizeOf;
    }

    void addDatabase(int database) {
        long rowCount = 0;
        long readBytes = 0;
        long keys = 0;
        long plainBytes = 0;
        long pagedBytes = 0;
        try (RowCursor rows = new RowCursor(rocks, RowKeys.prefix(group, RowKeys.kindOf(database)))) {
            for (; rows.hasEntry(); rows.next()) {
                byte[] value = rows.value();
                readBytes += value.length;
                if (++rowCount == limit || (rowCount > 1 && readBytes > bytesMax)) {
                    long hash = RowKeys.orderIn(rows.storageKey());
                    add(database, extrapolate(keys, hash), extrapolate(plainBytes, hash));
                    sampled |= 1 << database;
                    return;
                }
                Item item = RocksRows.decodeRow(value).item();
                long size = sizeOf.applyAsLong(RowKeys.keyIn(rows.storageKey()), item);
                if (size >= 0) {
                    keys++;
                    plainBytes += item.content().hasPages() ? 0 : size;
                    pagedBytes += item.content().hasPages() ? size : 0;
                }
            }
        }
        add(database, keys, plainBytes + pagedBytes);
    }

    /// Returns the estimate of the databases that were added.
    ///
    /// @param items reads the item of a key
    StoredRows.Estimate finish(Function<Key, @Nullable Item> items) {
        if (sampled != 0) {
            addPagedKeys(items);
        }
        return new StoredRows.Estimate(databases);
    }

    private void addPagedKeys(Function<Key, @Nullable Item> items) {
        byte[] prefix = RowKeys.pagedPrefix(group);
        long[] bytes = new long[Key.DATABASES];
        long rowCount = 0;
        long readBytes = 0;
        long endHash = -1;
        try (RowCursor paged = new RowCursor(rocks, prefix)) {
            for (; paged.hasEntry() && startsWith(paged.storageKey(), prefix); paged.next()) {
                byte[] entry = paged.storageKey();
                if (++rowCount == limit || readBytes > bytesMax) {
                    endHash = RowKeys.hashInPaged(entry);
                    break;
                }
                Key key = Key.ofOwned(Arrays.copyOfRange(entry, prefix.length + Long.BYTES, entry.length));
                Item item = key.isInAnyOf(sampled) ? items.apply(key) : null;
                if (item != null && item.content().hasPages()) {
                    bytes[key.database()] += sizeOf.applyAsLong(key, item);
                    readBytes += item.weight();
                }
            }
        }
        for (int database = 0; database < Key.DATABASES; database++) {
            add(database, 0, extrapolate(bytes[database], endHash));
        }
    }

    private static boolean startsWith(byte[] bytes, byte[] prefix) {
        return Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }

    /// Divides an amount by the fraction of the hash range that lies before `endHash`. Hashes are uniform.
    private static long extrapolate(long amount, long endHash) {
        return Math.round(amount / ((endHash >>> 1) * 0x1p-63));
    }

    private void add(int database, long keys, long bytes) {
        if (keys > 0 || bytes > 0) {
            databases.merge(database, new Usage(keys, bytes), Usage::plus);
        }
    }
}
