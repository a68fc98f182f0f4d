package io.murmur.shard.rows;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import io.murmur.storage.rows.StoredRows;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A page of a group's rows that a background thread can read while the group keeps running. If a row changes in the
/// meantime, the page contains either its old or its new version.
public final class DetachedPage {

    private final GroupId group;
    private final StoredRows stored;
    private final WantedRows wanted;
    private final NavigableMap<Key, @Nullable Row> recentChanges = new TreeMap<>();
    /// The last key up to which all dirty rows were copied, or null if all of them were copied.
    private final @Nullable Key copiedUpTo;

    /// Creates a page that has not been read yet, and copies the dirty rows that override its stored rows.
    ///
    /// @param newer changes that override those in `older`
    DetachedPage(GroupId group, StoredRows stored, WantedRows wanted, ChangedRows older, ChangedRows newer) {
        this.group = group;
        this.stored = stored;
        this.wanted = wanted;
        this.copiedUpTo = newer.copyPage(wanted, older.copyPage(wanted, null, recentChanges), recentChanges);
    }

    /// Returns the lower of two keys, where null stands for no limit.
    private static @Nullable Key lowerOf(@Nullable Key one, @Nullable Key other) {
        return one == null || (other != null && other.compareTo(one) < 0) ? other : one;
    }

    /// The rows of a page.
    ///
    /// @param upTo the last key that the page covers; null if there are no further rows
    public record Content(List<KeyedRow> rows, @Nullable Key upTo) {}

    /// Reads the page, or returns null if the row store is closed. May be called from any thread.
    public @Nullable Content read() {
        List<KeyedRow> page = stored.whileOpen(() -> stored.after(group, wanted));
        if (page == null) {
            return null;
        }
        // The page ends where either the copied changes or the stored rows end, because later keys are incomplete.
        Key upTo = lowerOf(copiedUpTo, page.isEmpty() ? null : page.getLast().key());
        TreeMap<Key, @Nullable Row> rows = new TreeMap<>();
        page.forEach(one -> rows.put(one.key(), one.row()));
        rows.putAll(recentChanges);
        List<KeyedRow> content = new ArrayList<>();
        (upTo == null ? rows : rows.headMap(upTo, true)).forEach((key, row) -> {
            if (row != null) {
                content.add(new KeyedRow(key, row));
            }
        });
        return new Content(content, upTo);
    }
}
