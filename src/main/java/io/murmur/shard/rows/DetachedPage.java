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
    private final @Nullable Key startAfter;
    private final int limit;
    private final NavigableMap<Key, @Nullable Row> recentChanges = new TreeMap<>();
    /// The last key up to which all in-memory changes were copied, or null if all changes were copied.
    private @Nullable Key copiedUpTo;

    /// Creates a page that has not been read yet.
    ///
    /// @param startAfter the page begins after this key; null for the first page
    DetachedPage(GroupId group, StoredRows stored, @Nullable Key startAfter, int limit) {
        this.group = group;
        this.stored = stored;
        this.startAfter = startAfter;
        this.limit = limit;
    }

    /// Copies in-memory changes, which override the stored rows. The changes of a later call override those of an
    /// earlier call.
    DetachedPage withChanges(NavigableMap<Key, @Nullable Row> changes) {
        int copied = 0;
        for (var change : (startAfter == null ? changes : changes.tailMap(startAfter, false)).entrySet()) {
            Key key = change.getKey();
            recentChanges.put(key, change.getValue());
            if (++copied == limit) {
                copiedUpTo = lowerOf(copiedUpTo, key);
                break;
            }
        }
        return this;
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
        List<KeyedRow> page = stored.whileOpen(() -> stored.after(group, new WantedRows(startAfter, limit)));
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
