package io.murmur.consensus.group;

import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Rows in a sorted map.
///
/// @param isOnDisk selects the rows that a command must wait for, as if they were on disk
public record MemoryRows(NavigableMap<Key, Row> rows, Predicate<Key> isOnDisk) implements Rows {

    public MemoryRows(NavigableMap<Key, Row> rows) {
        this(rows, _ -> false);
    }

    @Override
    public @Nullable Row findInMemory(Key key) {
        if (isOnDisk.test(key)) {
            throw new RowOnDisk(WantedRows.of(key));
        }
        return find(key);
    }

    @Override
    public boolean hasWaitedForDisk() {
        return rows.keySet().stream().anyMatch(isOnDisk);
    }

    @Override
    public @Nullable Row findIfCached(Key key) {
        return isOnDisk.test(key) ? null : find(key);
    }

    @Override
    public @Nullable Row findIfChanged(Key key) {
        return find(key);
    }

    @Override
    public @Nullable Row find(Key key) {
        return rows.get(key);
    }

    @Override
    public long nextExpiryMillis() {
        return rows.values().stream().mapToLong(row -> row.item().dueAt()).min().orElse(Item.NEVER);
    }

    @Override
    public boolean mayHavePages(Key key) {
        Row row = rows.get(key);
        return row != null && row.item().content().hasPages();
    }

    @Override
    public void put(Key key, Row row) {
        rows.put(key, row);
    }

    @Override
    public void remove(Key key) {
        rows.remove(key);
    }

    @Override
    public List<Key> expiredBy(long wallMillis, int limit, int examinedMax) {
        return rows.entrySet().stream()
                .filter(one -> one.getValue().item().dueAt() <= wallMillis)
                .limit(limit)
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public List<KeyedRow> readPage(WantedRows page) {
        Key key = page.key();
        return (key == null ? rows : rows.tailMap(key, false))
                .entrySet().stream()
                        .filter(one -> one.getKey().isInAnyOf(page.databases()))
                        .limit(page.limit())
                        .map(one -> new KeyedRow(one.getKey(), one.getValue()))
                        .toList();
    }

    @Override
    public List<KeyedRow> readPageInMemory(WantedRows page) {
        Key key = page.key();
        if (key != null && isOnDisk.test(key)) {
            throw new RowOnDisk(page);
        }
        return readPage(page);
    }

    @Override
    public FrozenRows freeze() {
        return new FrozenRows(copyOf(rows));
    }

    /// Returns a copy that is not affected by later changes of `rows`.
    public static FrozenRows.StoredSnapshot copyOf(NavigableMap<Key, Row> rows) {
        MemoryRows copy = new MemoryRows(new TreeMap<>(rows));
        return new FrozenRows.StoredSnapshot() {
            @Override
            public @Nullable Row find(Key key) {
                return copy.find(key);
            }

            @Override
            public List<KeyedRow> after(WantedRows page) {
                return copy.readPage(page);
            }

            @Override
            public void release() {
                copy.rows().clear();
            }
        };
    }
}
