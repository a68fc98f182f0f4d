package io.murmur.engine;

import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.machine.Key;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Stored keys in a sorted map, so that they can be listed.
public record SortedKeys(NavigableMap<Key, Item> items) implements StoredKeys {

    @Override
    public @Nullable Item find(Key key) {
        return items.get(key);
    }

    @Override
    public NavigableMap<Key, @Nullable Item> pageAfter(int databases, Key key, int rows) {
        NavigableMap<Key, @Nullable Item> page = new TreeMap<>();
        items.tailMap(key, false).entrySet().stream()
                .filter(one -> one.getKey().isInAnyOf(databases))
                .limit(rows)
                .forEach(one -> page.put(one.getKey(), one.getValue()));
        return page;
    }
}
