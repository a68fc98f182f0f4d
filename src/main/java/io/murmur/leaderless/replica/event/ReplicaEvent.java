package io.murmur.leaderless.replica.event;

import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Message;
import java.util.List;

/// The events of a replica, as its journal stores them. Values are not in the events: they are in the table rows of
/// the same batch.
public sealed interface ReplicaEvent extends Message {

    int partition();

    /// The replica now writes under another incarnation. Its clock forgets the events that this node created under
    /// earlier incarnations: if the data directory is an old copy, it may have marked events as skipped that it had
    /// in fact written.
    ///
    /// @param forgottenUpTo operations with sequences up to this may have been executed, and their memory may be
    ///     lost; for ids of all clients
    record IncarnationBegun(int partition, long incarnation, long forgottenUpTo) implements ReplicaEvent {}

    /// The replica may use counters up to `ceiling` after this event is durable.
    record LeaseExtended(int partition, long ceiling) implements ReplicaEvent {}

    /// The counters `from` to `to` of `actor` will never be used for an event.
    record GapVoided(int partition, ActorId actor, long from, long to) implements ReplicaEvent {}

    /// A segment of the Merkle tree did not match the table.
    ///
    /// @param correction the difference to add to the sum of the segment
    record TreeCorrected(int partition, int segment, long correction) implements ReplicaEvent {}

    /// The replica has confirmed that a deleted key is synced here. So this event, and with it all earlier ones,
    /// must be synced, too.
    record Voted(int partition) implements ReplicaEvent {}

    /// The memory of operations is reset, since it is incomplete: a damaged row had events that existed nowhere else,
    /// or the replica has just joined the others.
    ///
    /// @param forgottenUpTo as in [IncarnationBegun]
    record EventsLost(int partition, long forgottenUpTo) implements ReplicaEvent {}

    /// The clock is cleared. It covered events whose rows were handed over to the replicas, and this node may have
    /// become a replica since its data directory was saved.
    record ClockCleared(int partition) implements ReplicaEvent {}

    /// A deleted key was purged, since every replica had the delete.
    ///
    /// @param keyHash the key's second hash
    /// @param digest of the purged object
    /// @param hybridTime later writes here get a greater time
    /// @param count -1 if the key held an expired value that still counted, else 0
    record Purged(int partition, long keyHash, long digest, long hybridTime, CountChange count)
            implements ReplicaEvent {}

    /// The object of a key changed.
    ///
    /// @param keyHash the key's second hash; the key itself is in the table row
    /// @param applied dots that this replica's clock covers from now on
    /// @param hybridTime the greatest time among the key's siblings that may be adopted, 0 for none
    /// @param operations ids of new siblings
    /// @param digest change of the object's digest
    record ObjectChanged(
            int partition,
            long keyHash,
            List<Dot> applied,
            long hybridTime,
            List<OperationId> operations,
            CountChange count,
            DigestChange digest)
            implements ReplicaEvent {
        public ObjectChanged {
            applied = List.copyOf(applied);
            operations = List.copyOf(operations);
        }
    }
}
