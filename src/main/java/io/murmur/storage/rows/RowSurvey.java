package io.murmur.storage.rows;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// Measures the rows of a checkpoint, and checks whether they arrive in the order that a [TableWriter] needs. Keys
/// with equal hashes may not. Not thread-safe.
final class RowSurvey {

    private long bytes;
    private long rows;
    private long deletions;
    private boolean isSorted = true;
    private int previousGroup;
    private @Nullable Key previousKey;

    /// @param row the row, or null for a deletion
    void add(GroupId group, Key key, @Nullable Row row) {
        bytes += RowKeys.PREFIX_BYTES
                + Long.BYTES
                + key.length()
                + (row == null ? 0 : row.item().weight());
        // Transaction rows do not count, because they reuse the same few keys.
        if (!key.isInAnyOf(HiddenKeys.TRANSACTION_DATABASES)) {
            rows += row == null ? 0 : 1;
            deletions += row == null ? 1 : 0;
        }
        Key previous = previousKey;
        if (previous != null) {
            int order = Integer.compareUnsigned(previousGroup, group.number());
            order = order != 0 ? order : Integer.compare(previous.database(), key.database());
            isSorted &= (order != 0 ? order : previous.compareTo(key)) < 0;
        }
        previousGroup = group.number();
        previousKey = key;
    }

    /// Returns the approximate size of the rows and their keys.
    long bytes() {
        return bytes;
    }

    /// Returns the number of rows that are not deletions.
    long rows() {
        return rows;
    }

    long deletions() {
        return deletions;
    }

    boolean isSorted() {
        return isSorted;
    }
}
