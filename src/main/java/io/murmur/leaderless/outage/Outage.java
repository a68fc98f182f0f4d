package io.murmur.leaderless.outage;

import io.murmur.machine.NodeId;
import java.util.List;

/// A time in which this node could not reach another one, as this node saw it. Immutable. Times are milliseconds of
/// this node's wall clock.
///
/// @param peer the other node
/// @param sinceStart whether it began with this process; nobody recorded the time before
/// @param fromMillis when it was noticed
/// @param untilMillis when the other node was reachable again; [#NOT_YET] while it is not
/// @param writes number of writes that this node coordinated during that time
/// @param objects number of objects fetched from the other node afterwards, until both held the same data
/// @param bytes total size of these objects
/// @param agreedMillis when this node, for the first time afterwards, held the same data as the other one in each
///     common partition, or had fetched everything it lacked; [#NOT_YET] if that has not happened
/// @param conflictCount number of keys written on both sides
/// @param conflicts the first of them
public record Outage(
        NodeId peer,
        boolean sinceStart,
        long fromMillis,
        long untilMillis,
        long writes,
        long objects,
        long bytes,
        long agreedMillis,
        long conflictCount,
        List<ConflictingKey> conflicts) {

    /// Stands for a time that has not come.
    public static final long NOT_YET = 0;

    public Outage {
        conflicts = List.copyOf(conflicts);
    }

    /// Whether it is over, and both nodes hold the same data again.
    public boolean isHealed() {
        return agreedMillis != NOT_YET;
    }
}
