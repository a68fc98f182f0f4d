package io.murmur.leaderless.replica.event;

import io.murmur.leaderless.rows.LocalRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A journal event, and the change of a row that belongs to it. Both are written atomically.
///
/// @param row the change of the row. Null if no key changed, and for every event that is replayed from the journal
/// @param synced whether the event must be synced to disk before it counts as durable
/// @param localRows the changes of the local rows, which the replica derives from a large collection
public record Recorded(ReplicaEvent event, @Nullable RowChange row, boolean synced, List<LocalRow> localRows) {

    public Recorded(ReplicaEvent event, @Nullable RowChange row, boolean synced) {
        this(event, row, synced, List.of());
    }

    /// Wraps an event that was read from the journal.
    public static Recorded replayed(ReplicaEvent event) {
        return new Recorded(event, null, true);
    }
}
