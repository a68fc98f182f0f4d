package io.murmur.leaderless.replica.event;

import org.jspecify.annotations.Nullable;

/// An event and the change of a table row that goes with it. Both are written atomically.
///
/// @param row null if no key changed, and always after a replay
/// @param synced whether it must be synced before it counts as durable
public record Recorded(ReplicaEvent event, @Nullable RowChange row, boolean synced) {

    /// An event read from the journal.
    public static Recorded replayed(ReplicaEvent event) {
        return new Recorded(event, null, true);
    }
}
