package io.murmur.consensus.group.size;

import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads the committed rows of one database in a circle, a part at a time. Not thread-safe.
final class VictimSweep {

    /// The size of the rows after which a part ends.
    private static final long BYTES_MAX = 4 << 20;

    private static final int PAGE_ROWS_MIN = 16;

    private final Rows rows;
    private final int database;

    /// The last key that was read, or null at the start of a lap.
    private @Nullable Key position;

    /// Whether the current lap has missed its start, or may have passed a candidate.
    private boolean mayHaveCandidate = true;

    private boolean isExhausted;

    /// @param startHash the hash at which the first lap begins. It should be random, because otherwise every new leader
    ///     would evict from the same range
    VictimSweep(Rows rows, int database, long startHash) {
        this.rows = rows;
        this.database = database;
        this.position = Key.beforeHash(startHash);
    }

    /// Returns whether a whole lap has found no candidate, and none has been written since that lap began.
    boolean isExhausted() {
        return isExhausted;
    }

    /// Returns whether [#recordCandidate] would have any effect.
    boolean isWithoutCandidate() {
        return !mayHaveCandidate;
    }

    /// Records that the database has a candidate that the sweep may not have seen.
    void recordCandidate() {
        mayHaveCandidate = true;
        isExhausted = false;
    }

    /// Returns the next rows that `isCandidate` accepts. No row is returned twice.
    ///
    /// @param count the number of candidates that are wanted
    /// @param rowsMax the number of rows after which the search ends, even if it has found fewer candidates
    List<KeyedRow> next(int count, int rowsMax, Predicate<KeyedRow> isCandidate) {
        List<KeyedRow> candidates = new ArrayList<>();
        Key start = position;
        boolean hasWrapped = false;
        int rowCount = 0;
        long bytes = 0;
        while (candidates.size() < count && rowCount < rowsMax && bytes < BYTES_MAX) {
            // If candidates are rare, the pages grow.
            int limit = Math.max(count - candidates.size(), Math.max(PAGE_ROWS_MIN, rowCount - candidates.size()));
            List<KeyedRow> page = rows.readPage(new WantedRows(position, Math.min(limit, rowsMax), 1 << database));
            for (KeyedRow row : page) {
                if (hasWrapped && start != null && row.key().compareTo(start) > 0) {
                    return candidates;
                }
                position = row.key();
                rowCount++;
                bytes += row.key().length() + row.row().item().weight();
                if (isCandidate.test(row)) {
                    recordCandidate();
                    candidates.add(row);
                }
            }
            if (page.isEmpty()) {
                position = null;
                isExhausted = !mayHaveCandidate;
                mayHaveCandidate = false;
                if (hasWrapped || start == null || isExhausted) {
                    break;
                }
                hasWrapped = true;
            }
        }
        return candidates;
    }
}
