package io.murmur.consensus.group;

import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The rows of a group as they were at one moment: stored ones, and the changes that lie over them. Not thread-safe.
public final class FrozenRows {

    /// Stored rows that do not change any more.
    public interface Stored {

        @Nullable
        Row find(Key key);

        /// See [Rows#after].
        List<KeyedRow> after(WantedRows page);

        /// Lets the storage drop rows that have changed since.
        void release();
    }

    private final Stored stored;
    private final NavigableMap<Key, @Nullable Item> changes = new TreeMap<>();

    public FrozenRows(Stored stored) {
        this.stored = stored;
    }

    /// Lays a change over the rows and over earlier changes.
    ///
    /// @param item null if the row was deleted
    public void change(Key key, @Nullable Item item) {
        changes.put(key, item);
    }

    @Nullable
    Item find(Key key) {
        if (changes.containsKey(key)) {
            return changes.get(key);
        }
        Row row = stored.find(key);
        return row == null ? null : row.item();
    }

    /// The keys of some databases behind a key, from about `limit` rows. Only the last page is empty.
    ///
    /// @param after null for the first page
    /// @return null for a deleted row
    NavigableMap<Key, @Nullable Item> pageAfter(@Nullable Key after, int limit, int databases) {
        NavigableMap<Key, @Nullable Item> page = new TreeMap<>();
        stored.after(new WantedRows(after, limit, databases))
                .forEach(one -> page.put(one.key(), one.row().item()));
        NavigableMap<Key, @Nullable Item> later = after == null ? changes : changes.tailMap(after, false);
        int added = 0;
        for (var change : (page.isEmpty() ? later : later.headMap(page.lastKey(), true)).entrySet()) {
            if (change.getKey().isIn(databases)) {
                page.put(change.getKey(), change.getValue());
                if (++added == limit) {
                    return page.headMap(change.getKey(), true);
                }
            }
        }
        return page;
    }

    void release() {
        stored.release();
    }
}
