package io.murmur.leaderless.rows;

import io.murmur.leaderless.value.OmittedElements;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.List;
import java.util.Map;

/// The head and some rows of a large collection, which a replica merges in one step.
///
/// @param head may have [OmittedElements]
/// @param rows the rows by key, which must not be modified
/// @param applied the dots of a write, and those that it has superseded
/// @param base the starting point of the delta. If a replica's rows are [complete][RowVersion#complete] up to
///     `base`, they are complete up to `reached` after the merge
/// @param hasMore whether further pages must follow before that is true
public record RowDelta(
        StoredObject head,
        Map<Key, StoredObject> rows,
        List<Dot> applied,
        VersionVector base,
        VersionVector reached,
        boolean hasMore) {

    /// The memory that a row needs while it is decided and stored, beside its values.
    public static final long ROW_OVERHEAD_BYTES = 1024;

    /// The number of copies of a row's key that are in memory during that time. Each contains the key of the
    /// collection.
    public static final long KEY_COPIES = 6;

    /// Creates a delta that says nothing about the other rows.
    public RowDelta(StoredObject head, Map<Key, StoredObject> rows) {
        this(head, rows, List.of(), VersionVector.EMPTY, VersionVector.EMPTY, false);
    }

    /// Returns this delta for a replica whose head has the context `known`.
    public RowDelta omitting(VersionVector known) {
        return new RowDelta(OmittedElements.omit(head, known::covers), rows, applied, base, reached, hasMore);
    }

    /// Returns this delta as a page of a transfer that began at `start`.
    public RowDelta withBase(VersionVector start) {
        return new RowDelta(head, rows, applied, start, reached, hasMore);
    }

    public long encodedBytes() {
        return head.encodedBytes()
                + rows.values().stream().mapToLong(row -> row.encodedBytes()).sum();
    }

    public long memoryBytes() {
        long bytes = 2 * head.encodedBytesMin();
        for (Map.Entry<Key, StoredObject> row : rows.entrySet()) {
            bytes += ROW_OVERHEAD_BYTES
                    + KEY_COPIES * row.getKey().length()
                    + 2L * row.getValue().valueBytes();
        }
        return bytes;
    }
}
