package io.murmur.shard.rows;

import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.storage.rows.StoredRows;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The rows of one group that have changed between two checkpoints. Used on the shard's thread, except for [#forEach].
///
/// The rows themselves are in the [RowCache]. This class keeps their addresses sorted by key and by expiry time, like
/// RocksDB, so that a listing or a search for expired keys reads only the rows that it needs. A negative address stands
/// for a row in the heap.
final class ChangedRows implements StoredRows.ChangeSource {

    /// The maximum number of deleted rows of a database that one page includes.
    private static final int PAGE_DELETIONS_MAX = 1_000;

    private static final int PREFETCHED_ROWS = 32;

    private record HeapRow(Key key, @Nullable Row row) {}

    private final RowCache cache;
    private final int owner;
    /// For each database, the hash of each changed key and the address of its row.
    private final Map<Integer, ChangedKeys> databases = new TreeMap<>();
    /// The expiry times of the rows and their addresses. A change leaves the pair of the old row in place.
    private final SortedPairs expiries;
    /// The rows that are not in the cache. The address of a row is the complement of its index.
    private final List<HeapRow> heapRows = new ArrayList<>();
    /// The keys that were given a row with pages, which is the row of a large collection or string.
    private final Set<Key> keysWithPages = new HashSet<>();
    /// Keeps the compiler from dropping the reads of [#prefetch].
    @SuppressWarnings("UnusedVariable") // Writing it is enough.
    private long prefetchedSum;

    ChangedRows(RowCache cache, int owner) {
        this.cache = cache;
        this.owner = owner;
        this.expiries = cache.newSortedPairs();
    }

    boolean isEmpty() {
        return databases.isEmpty();
    }

    /// Returns a number whose signed order is the order of the key's hash.
    private static long orderOf(Key key) {
        return key.hash() ^ Long.MIN_VALUE;
    }

    /// Records a change.
    ///
    /// @param row the new row, or null if the row was deleted
    /// @param isHot whether the row will probably be read, even if its key is not cached
    void put(Key key, @Nullable Row row, boolean isHot) {
        long address = cache.search(owner, key);
        boolean isUnchanged =
                address != RowCache.NONE && !cache.chunkOf(address).isChanged(address);
        if (!cache.overwrite(address, key, row)) {
            long listedAddress = isUnchanged ? RowCache.NONE : search(key);
            address = putNewEntry(key, row, address, isHot);
            list(key, listedAddress, address, row == null);
        } else if (isUnchanged) {
            list(key, RowCache.NONE, address, row == null);
        } else if (row == null) {
            cache.countUnmatchedDeletions(keysOf(key).weighChange(true, false));
        }
        if (row == null) {
            return;
        }
        if (row.item().dueAt() != Item.NEVER && expiries.add(row.item().dueAt(), address)) {
            cache.countPair();
        }
        if (row.item().content().hasPages()) {
            keysWithPages.add(key);
        }
    }

    private long putNewEntry(Key key, @Nullable Row row, long cachedAddress, boolean isHot) {
        long address = cache.append(owner, key, row, cachedAddress, isHot);
        if (address == RowCache.NONE) {
            address = ~heapRows.size();
            heapRows.add(new HeapRow(key, row));
        }
        return address;
    }

    /// Records the address of a key's change.
    ///
    /// @param oldAddress the result of [#search] for the key
    private void list(Key key, long oldAddress, long address, boolean isDeletion) {
        ChangedKeys keys = keysOf(key);
        cache.countUnmatchedDeletions(keys.weighChange(isDeletion, oldAddress == RowCache.NONE));
        if (oldAddress == RowCache.NONE) {
            cache.countPair();
            keys.add(orderOf(key), address);
            return;
        }
        keys.replace(orderOf(key), oldAddress, address);
        if (oldAddress < 0) {
            // Drop the old row, but keep its key for the pair in `expiries`.
            heapRows.set((int) ~oldAddress, new HeapRow(key, null));
        }
    }

    private ChangedKeys keysOf(Key key) {
        ChangedKeys keys = databases.get(key.database());
        return keys != null ? keys : databases.computeIfAbsent(key.database(), _ -> cache.newChangedKeys());
    }

    /// Returns the address of a key's change, or [RowCache#NONE] if the key has not changed.
    long search(Key key) {
        ChangedKeys keys = databases.get(key.database());
        return keys == null ? RowCache.NONE : keys.find(orderOf(key), address -> hasKeyAt(address, key));
    }

    private boolean hasKeyAt(long address, Key key) {
        return address < 0 ? keyAt(address).equals(key) : cache.chunkOf(address).hasKeyAt(address, key);
    }

    private Key keyAt(long address) {
        return address < 0
                ? heapRows.get((int) ~address).key()
                : cache.chunkOf(address).keyAt(address);
    }

    /// Returns the row at an address, or null if the row was deleted.
    @Nullable
    Row rowAt(long address) {
        return rowAt(address, cache.buffer());
    }

    private @Nullable Row rowAt(long address, byte[] buffer) {
        return address < 0
                ? heapRows.get((int) ~address).row()
                : cache.chunkOf(address).rowAt(address, buffer);
    }

    boolean mayHavePages(Key key) {
        return keysWithPages.contains(key);
    }

    /// Visits the changes in the order in which RocksDB stores them. May be called from any thread between the begin
    /// and the end of their checkpoint.
    @Override
    public void forEach(BiConsumer<Key, @Nullable Row> action) {
        if (isEmpty()) {
            return;
        }
        byte[] buffer = cache.newBuffer();
        long[] addresses = new long[PREFETCHED_ROWS];
        for (ChangedKeys keys : databases.values()) {
            ChangedKeys.Cursor at = keys.from(Long.MIN_VALUE);
            int count;
            do {
                count = prefetch(at, addresses);
                for (int index = 0; index < count; index++) {
                    action.accept(keyAt(addresses[index]), rowAt(addresses[index], buffer));
                }
            } while (count == addresses.length);
        }
    }

    /// Takes the next addresses of a cursor, and returns their number. The rows are scattered over the cache, and
    /// touching them in a short loop lets the processor wait for all of them at once.
    private int prefetch(ChangedKeys.Cursor at, long[] addresses) {
        int count = 0;
        while (count < addresses.length && at.next()) {
            addresses[count++] = at.address();
        }
        prefetchedSum += cache.touch(addresses, count);
        return count;
    }

    /// Copies the changes that belong to a page into `rows`. A deleted row is copied as null.
    ///
    /// @param end the last key of the page, or null if it has no end yet
    /// @return the key up to which all changes were copied. It is before `end` if the changes fill the page
    @Nullable
    Key copyPage(WantedRows page, @Nullable Key end, Map<Key, @Nullable Row> rows) {
        Key copiedUpTo = end;
        for (Map.Entry<Integer, ChangedKeys> database : databases.entrySet()) {
            if ((page.databases() >>> database.getKey() & 1) != 0) {
                copiedUpTo = copyPage(database.getValue(), page, copiedUpTo, rows);
            }
        }
        return copiedUpTo;
    }

    private @Nullable Key copyPage(ChangedKeys keys, WantedRows page, @Nullable Key end, Map<Key, @Nullable Row> rows) {
        Key after = page.key();
        Key highest = null;
        int rowCount = 0;
        int deletionCount = 0;
        long bytes = 0;
        ChangedKeys.Cursor at = keys.from(after == null ? Long.MIN_VALUE : orderOf(after));
        while (at.next() && (end == null || at.order() <= orderOf(end))) {
            boolean isFull =
                    rowCount >= page.limit() || bytes >= Rows.PAGE_BYTES || deletionCount >= PAGE_DELETIONS_MAX;
            // Keys with equal hashes are not sorted, so the page must not end between them.
            if (isFull && highest != null && at.order() != orderOf(highest)) {
                return highest;
            }
            Key key = keyAt(at.address());
            if ((after == null || key.compareTo(after) > 0) && (end == null || key.compareTo(end) <= 0)) {
                Row row = rowAt(at.address());
                rows.put(key, row);
                highest = highest == null || key.compareTo(highest) > 0 ? key : highest;
                if (row == null) {
                    deletionCount++;
                } else {
                    rowCount++;
                    bytes += row.item().weight();
                }
            }
        }
        return end;
    }

    /// Adds keys that have expired by `wallMillis` to `expired`, until that has `limit` keys. Drops the outdated expiry
    /// times that it passes.
    ///
    /// @param examinedMax the most expiry times to examine
    /// @param currentExpiry returns the expiry time of the current row of a key
    /// @return whether the search has given up before it reached `wallMillis` or the limit
    boolean findExpired(
            long wallMillis, int limit, int examinedMax, ToLongFunction<Key> currentExpiry, Set<Key> expired) {
        int at = expiries.first();
        for (int examined = 0; at != SortedPairs.END; examined++) {
            long millis = expiries.orderAt(at);
            if (examined == examinedMax) {
                return millis <= wallMillis;
            }
            Key key = keyAt(expiries.valueAt(at));
            if (currentExpiry.applyAsLong(key) != millis) {
                at = expiries.removeAt(at);
            } else if (millis > wallMillis || expired.size() >= limit) {
                break;
            } else {
                expired.add(key);
                at = expiries.next(at);
            }
        }
        return false;
    }

    /// Returns a time before which none of these rows expires.
    long earliestExpiryMillis() {
        int first = expiries.first();
        return first == SortedPairs.END ? Item.NEVER : expiries.orderAt(first);
    }

    /// Returns a copy for reading rows and pages. It is valid while the cache holds the rows that are dirty now.
    ChangedRows copy() {
        ChangedRows copy = new ChangedRows(cache, owner);
        databases.forEach((database, keys) -> copy.databases.put(database, keys.copy()));
        copy.heapRows.addAll(heapRows);
        return copy;
    }

    /// Returns the memory of the indexes to the cache. This object must not be used afterwards.
    void release() {
        databases.values().forEach(ChangedKeys::release);
        expiries.clear();
    }
}
