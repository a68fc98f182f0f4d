package io.murmur.consensus.group;

import io.murmur.machine.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The committed rows of a group.
public interface Rows {

    /// A page ends behind the row with which it has so many bytes.
    int PAGE_BYTES = 1 << 20;

    @Nullable
    Row find(Key key);

    /// The same for a command, which must not keep others waiting for the disk.
    ///
    /// @throws RowOnDisk when the row is not in memory, and the disk is slow
    @Nullable
    Row findInMemory(Key key);

    /// False if the row of a key surely has no pages. It does not read the disk.
    boolean mayHavePages(Key key);

    void put(Key key, Row row);

    /// The same for a row that will probably be read again, even if it is new.
    default void putAndCache(Key key, Row row) {
        put(key, row);
    }

    void remove(Key key);

    /// Keys whose time is over.
    ///
    /// @param limit how many at the most
    List<Key> endedBy(long wallMillis, int limit);

    /// A page of rows in the order of their keys. Large rows make it shorter, and only the last page is empty.
    List<KeyedRow> after(WantedRows page);

    /// The same for a command, which must not keep others waiting for the disk.
    ///
    /// @throws RowOnDisk when the page has to be read first
    List<KeyedRow> afterInMemory(WantedRows page);

    /// The rows as they are now. The caller releases them.
    FrozenRows freeze();
}
