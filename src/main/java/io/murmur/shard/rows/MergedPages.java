package io.murmur.shard.rows;

import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Iterator;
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
            TreeMap<Key, @Nullable Row> changes = new TreeMap<>();
            Key storedEnd = stored.isEmpty() ? null : stored.getLast().key();
            Key end = newer.copyPage(wanted, older.copyPage(wanted, storedEnd, changes), changes);
            page = merge(stored, changes, end, first.limit());
            wanted = end == null ? null : wanted.startingAfter(end);
        }
        return page;
    }

    /// Returns the first rows of two sorted sources, of which `changes` overrides `stored`.
    ///
    /// @param end the last key up to which both sources are complete, or null if they are complete
    private static List<KeyedRow> merge(
            List<KeyedRow> stored, Map<Key, @Nullable Row> changes, @Nullable Key end, int limit) {
        List<KeyedRow> page = new ArrayList<>(stored.size());
        Iterator<Map.Entry<Key, @Nullable Row>> laterChanges =
                changes.entrySet().iterator();
        Map.Entry<Key, @Nullable Row> change = laterChanges.hasNext() ? laterChanges.next() : null;
        int next = 0;
        long bytes = 0;
        while (page.size() < limit && bytes < Rows.PAGE_BYTES && (change != null || next < stored.size())) {
            KeyedRow found;
            if (change == null
                    || (next < stored.size() && stored.get(next).key().compareTo(change.getKey()) < 0)) {
                found = stored.get(next++);
            } else {
                next += next < stored.size() && stored.get(next).key().equals(change.getKey()) ? 1 : 0;
                Row row = change.getValue();
                found = row == null ? null : new KeyedRow(change.getKey(), row);
                change = laterChanges.hasNext() ? laterChanges.next() : null;
            }
            if (found != null && end != null && found.key().compareTo(end) > 0) {
                break;
            } else if (found != null) {
                page.add(found);
                bytes += found.row().item().weight();
            }
        }
        return page;
    }
}
