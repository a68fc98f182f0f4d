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
    /// @throws RowOnDisk when the row is not in memory
    @Nullable
    Row findInMemory(Key key);

    void put(Key key, Row row);

    void remove(Key key);

    /// Keys whose time is over.
    ///
    /// @param limit how many at the most
    List<Key> endedBy(long wallMillis, int limit);

    /// A page of the rows behind a key, in the order of keys; from the first one on if it is null. Only the last
    /// page is empty.
    ///
    /// @param limit how many at the most. Large rows make it fewer
    List<KeyedRow> after(@Nullable Key key, int limit);

    /// The same for who must not keep others waiting for the disk.
    ///
    /// @throws RowOnDisk when the page has to be read first
    List<KeyedRow> afterInMemory(@Nullable Key key, int limit);
}
