package io.murmur.consensus.group.rows;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The committed rows of a group: the storage to which a replica applies its log. The shard implements it with
/// changes in memory on top of RocksDB.
///
/// The methods whose names end in `InMemory` are for commands, which must not block the shard's thread on a slow
/// disk. The other reads may block.
public interface Rows {

    /// The size of a page in bytes. A page ends after the row with which it reaches this size.
    int PAGE_BYTES = 1 << 20;

    /// Announces that the rows of these keys will be used at once. This only affects speed.
    default void prefetch(Collection<Key> keys) {}

    /// Returns whether a command has recently had to wait for its row, because the disk is slow.
    default boolean hasWaitedForDisk() {
        return false;
    }

    /// Returns the row of a key, or null if there is none.
    @Nullable
    Row find(Key key);

    /// Like [#find], for a row that will probably be read again.
    default @Nullable Row findAndCache(Key key) {
        return find(key);
    }

    /// Returns the row of a key, or null if there is none. Does not wait for a slow disk.
    ///
    /// @throws RowOnDisk if the row is not in memory and the disk is slow
    @Nullable
    Row findInMemory(Key key);

    /// Returns the [Row#checksumOf] the row that [#findInMemory] would return.
    default int checksumInMemory(Key key, BytesWriter scratch) {
        return Row.checksumOf(findInMemory(key), scratch);
    }

    /// Like [#findInMemory], for a row that is about to be replaced and is therefore not worth caching.
    default @Nullable Row findReplaced(Key key) {
        return findInMemory(key);
    }

    /// Returns the row of a key if it is cached or has changed recently, and otherwise null. Never reads the disk,
    /// not even a fast one.
    @Nullable
    Row findIfCached(Key key);

    /// Returns the row of a key if it has changed since the last completed checkpoint, and otherwise null. Never reads
    /// the disk.
    @Nullable
    Row findIfChanged(Key key);

    /// Returns false if the key's value certainly has no pages, that is, no further rows. Never reads the disk.
    boolean mayHavePages(Key key);

    /// Returns a time before which no row expires.
    long nextExpiryMillis();

    void put(Key key, Row row);

    /// Stores a row that will probably be read again. Unlike [#put], this caches the row even if it is new.
    default void putAndCache(Key key, Row row) {
        put(key, row);
    }

    void remove(Key key);

    /// Returns keys whose expiry time has been reached at `wallMillis`.
    ///
    /// @param limit the most keys to return
    /// @param examinedMax the most expiry times to examine in each index, including outdated ones. The next call
    ///     continues there
    List<Key> expiredBy(long wallMillis, int limit, int examinedMax);

    /// Returns a page of rows in the order of their keys. Large rows make the page shorter than its limit. Only the
    /// last page is empty.
    List<KeyedRow> readPage(WantedRows page);

    /// Returns a page of rows in the order of their keys, without waiting for the disk.
    ///
    /// @throws RowOnDisk if the page has to be loaded first
    List<KeyedRow> readPageInMemory(WantedRows page);

    /// Returns a point-in-time view of the current rows, which must be released after use.
    FrozenRows freeze();
}
