package io.murmur.storage.tables;

import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The changes of one partition in one [Generation].
///
/// @param objects the objects with their index rows
/// @param localDots the changes of [Family#DOTS] if the partition holds local rows, which have keys of any form
/// @param dots those changes in any other partition
/// @param scans the number of running scans. They read a snapshot, so no entry is overwritten meanwhile
record DirtyPartition(int number, DirtyRows objects, DirtyRows localDots, DirtyDots dots, AtomicInteger scans) {

    DirtyPartition(int number, RowMemory memory, boolean cancelsDots) {
        this(
                number,
                new DirtyRows(memory, true),
                new DirtyRows(memory, false),
                new DirtyDots(memory, number, cancelsDots),
                new AtomicInteger());
    }

    /// Returns the entries of a table, or null if its changes are in `dots`.
    @Nullable
    DirtyRows rowsOf(Family table) {
        return table != Family.DOTS ? objects : number >= Keys.LOCAL_PARTITIONS ? localDots : null;
    }

    /// Returns the changes of a table from the key `from` to before the key `end`.
    Changes between(Family table, byte[] from, byte[] end) {
        DirtyRows rows = rowsOf(table);
        return rows == null ? dots.between(from, end) : rows.between(table, from, end);
    }
}
