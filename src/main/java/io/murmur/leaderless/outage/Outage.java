package io.murmur.leaderless.outage;

import io.murmur.machine.NodeId;
import java.util.List;

/// A period in which this node could not reach another node, as this node observed it. Immutable. Times are
/// milliseconds on this node's wall clock.
///
/// @param peer the other node
/// @param sinceStart whether the outage began with the start of this process. The time before the start is not
///     recorded
/// @param fromMillis when the outage was detected
/// @param untilMillis when the peer became reachable again, or [#NOT_YET]
/// @param writes the number of writes that this node coordinated during the outage
/// @param objects the number of objects that were fetched from the peer afterwards, until both nodes held the same
///     data
/// @param bytes the total size of these objects
/// @param agreedMillis when this node had caught up with the peer in every shared partition, or [#NOT_YET]. It has
///     caught up once both hold the same data, or once it has fetched all data that it lacked
/// @param conflictCount the number of keys that were written on both sides
/// @param conflicts the first of these keys
/// @param decidedKeyCount the number of keys on which both sides made a decision, so that two clients may have won
/// @param decidedKeys the first of these keys
/// @param isPlanned whether the peer had announced an orderly shutdown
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
        List<ConflictingKey> conflicts,
        long decidedKeyCount,
        List<ConflictingKey> decidedKeys,
        boolean isPlanned) {

    /// The value of a timestamp whose event has not happened yet.
    public static final long NOT_YET = 0;

    public Outage {
        conflicts = List.copyOf(conflicts);
        decidedKeys = List.copyOf(decidedKeys);
    }

    /// Creates an unplanned outage without conflicting decisions.
    public Outage(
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
        this(
                peer,
                sinceStart,
                fromMillis,
                untilMillis,
                writes,
                objects,
                bytes,
                agreedMillis,
                conflictCount,
                conflicts,
                0,
                List.of(),
                false);
    }

    /// Returns a copy whose missing end times are taken from `next`, the following outage with the same peer. The
    /// times are missing if this node stopped, or the peer failed again, before this outage had ended.
    Outage completedBy(Outage next) {
        return new Outage(
                peer,
                sinceStart,
                fromMillis,
                untilMillis == NOT_YET ? next.untilMillis : untilMillis,
                writes,
                objects,
                bytes,
                isHealed() ? agreedMillis : next.agreedMillis,
                conflictCount,
                conflicts,
                decidedKeyCount,
                decidedKeys,
                isPlanned);
    }

    /// Returns whether the outage is over and this node has caught up with the peer.
    public boolean isHealed() {
        return agreedMillis != NOT_YET;
    }
}
