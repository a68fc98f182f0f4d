package io.murmur.shard.rows;

import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Merges pages of stored rows with the dirty rows that override them.
final class MergedPages {

    private MergedPages() {}

    /// Returns a page of rows, see [Rows#readPage].
    ///
    /// @param newer changes that override those in `older`
    static List<KeyedRow> read(
            WantedRows first, Function<WantedRows, List<KeyedRow>> storedRows, ChangedRows older, ChangedRows newer) {
        List<KeyedRow> page = List.of();
        WantedRows wanted = first;
        // If all rows of a page were deleted recently, continue with the next page.
        while (wanted != null && page.isEmpty()) {
            List<KeyedRow> stored = storedRows.apply(wanted);
            TreeMap<Key, @Nullable Row> rows = new TreeMap<>();
            stored.forEach(entry -> rows.put(entry.key(), entry.row()));
            Key storedEnd = stored.isEmpty() ? null : stored.getLast().key();
            Key end = newer.copyPage(wanted, older.copyPage(wanted, storedEnd, rows), rows);
            page = firstRows(end == null ? rows : rows.headMap(end, true), first.limit());
            wanted = end == null ? null : wanted.startingAfter(end);
        }
        return page;
    }

    private static List<KeyedRow> firstRows(Map<Key, @Nullable Row> rows, int limit) {
        List<KeyedRow> page = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<Key, @Nullable Row> entry : rows.entrySet()) {
            Row row = entry.getValue();
            if (page.size() == limit || bytes >= Rows.PAGE_BYTES) {
                break;
            } else if (row != null) {
                page.add(new KeyedRow(entry.getKey(), row));
                bytes += row.item().weight();
            }
        }
        return page;
    }
}
