package io.murmur.consensus.group.rows;

import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A point-in-time view of the rows of a group, from which a backup reads. It consists of a snapshot of the stored
/// rows, and of changes in memory that override them. Not thread-safe.
public final class FrozenRows {

    /// An immutable snapshot of the stored rows.
    public interface StoredSnapshot {

        @Nullable
        Row find(Key key);

        /// Returns a page of rows, like [Rows#readPage].
        List<KeyedRow> after(WantedRows page);

        /// Releases the snapshot, so that the storage engine can drop the old versions of changed rows.
        void release();
    }

    private final StoredSnapshot stored;
    private final NavigableMap<Key, @Nullable Item> changes = new TreeMap<>();

    public FrozenRows(StoredSnapshot stored) {
        this.stored = stored;
    }

    /// Adds a change, which overrides the stored row and any earlier change of the key.
    ///
    /// @param item the new item, or null if the row was deleted
    public void change(Key key, @Nullable Item item) {
        changes.put(key, item);
    }

    public @Nullable Item find(Key key) {
        if (changes.containsKey(key)) {
            return changes.get(key);
        }
        Row row = stored.find(key);
        return row == null ? null : row.item();
    }

    /// Returns the next page of about `limit` rows from the given databases. Only the last page is empty.
    ///
    /// @param after the key after which the page starts, or null for the first page
    /// @return the item of each key, or null for a deleted row
    public NavigableMap<Key, @Nullable Item> pageAfter(@Nullable Key after, int limit, int databases) {
        NavigableMap<Key, @Nullable Item> page = new TreeMap<>();
        stored.after(new WantedRows(after, limit, databases))
                .forEach(keyedRow -> page.put(keyedRow.key(), keyedRow.row().item()));
        NavigableMap<Key, @Nullable Item> laterChanges = after == null ? changes : changes.tailMap(after, false);
        int addedCount = 0;
        // Overlay the changes within the stored page's key range. After the last stored page, all remaining changes
        // qualify.
        for (var change : (page.isEmpty() ? laterChanges : laterChanges.headMap(page.lastKey(), true)).entrySet()) {
            if (change.getKey().isInAnyOf(databases)) {
                page.put(change.getKey(), change.getValue());
                if (++addedCount == limit) {
                    // Cut the page here, because the changes to later keys have not been applied to it.
                    return page.headMap(change.getKey(), true);
                }
            }
        }
        return page;
    }

    public void release() {
        stored.release();
    }
}
