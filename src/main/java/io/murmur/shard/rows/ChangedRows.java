package io.murmur.shard.rows;

import io.murmur.consensus.group.rows.Row;
import io.murmur.machine.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The rows of one group that have changed between two checkpoints. Not thread-safe.
///
/// The rows are kept in a hash table, which is several times faster than a tree. They move to a tree only when a
/// listing needs them in order.
final class ChangedRows {

    /// The new row of each changed key. The value is null if the row was deleted.
    private Map<Key, @Nullable Row> rows = new HashMap<>();
    /// The keys that were given a row with pages, which is the row of a large collection or string.
    private final Set<Key> keysWithPages = new HashSet<>();

    /// Records a change.
    ///
    /// @param row the new row, or null if the row was deleted
    void put(Key key, @Nullable Row row) {
        rows.put(key, row);
        if (row != null && row.item().content().hasPages()) {
            keysWithPages.add(key);
        }
    }

    boolean mayHavePages(Key key) {
        return keysWithPages.contains(key);
    }

    /// Returns all changes, in no particular order.
    Map<Key, @Nullable Row> all() {
        return rows;
    }

    /// Returns all changes in key order. The first call moves them to a tree, where they then stay.
    NavigableMap<Key, @Nullable Row> sorted() {
        if (rows instanceof NavigableMap<Key, @Nullable Row> tree) {
            return tree;
        }
        NavigableMap<Key, @Nullable Row> tree = new TreeMap<>(rows);
        rows = tree;
        return tree;
    }
}
