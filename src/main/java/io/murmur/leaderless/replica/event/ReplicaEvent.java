package io.murmur.leaderless.replica.event;

import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Message;
import java.util.List;

/// A change of a replica's state, as the journal stores it. These events contain no values. The values are in the
/// rows that are written in the same batch.
public sealed interface ReplicaEvent extends Message {

    int partition();

    /// The replica has started to write under a new incarnation. Its clock drops the events that this node created
    /// under earlier incarnations. The reason is that an old copy of the data directory may have marked counters as
    /// skipped although they were used for writes.
    ///
    /// @param forgottenUpTo the sequence number up to which the replica may have forgotten executed operations. It
    ///     applies to the ids of all clients
    record IncarnationBegun(int partition, long incarnation, long forgottenUpTo) implements ReplicaEvent {}

    /// A fallback node creates its next events as `writer`, which is the next generation of its incarnation. The
    /// counters start again.
    record WriterRenewed(int partition, ActorId writer) implements ReplicaEvent {}

    /// The replica has reserved the event counters up to `ceiling`. It may use them once this event is durable.
    record LeaseExtended(int partition, long ceiling) implements ReplicaEvent {}

    /// The counters `from` to `to` of `actor` will never be used for an event.
    record GapVoided(int partition, ActorId actor, long from, long to) implements ReplicaEvent {}

    /// A segment of the Merkle tree did not match the stored rows, and was corrected.
    ///
    /// @param correction the difference to add to the sum of the segment
    record TreeCorrected(int partition, int segment, long correction) implements ReplicaEvent {}

    /// An event that changes no state. Syncing it also syncs all earlier events. A replica records it before it
    /// votes for a purge, so that the deleted key is synced to its disk. The event also carries the changes of a
    /// large collection's local rows.
    record Voted(int partition) implements ReplicaEvent {}

    /// The replica has reset its window of operation ids, because the window is incomplete. Either a damaged row
    /// held events that no other replica has, or the replica has just joined the partition.
    ///
    /// @param forgottenUpTo the sequence number up to which the replica may have forgotten executed operations
    record EventsLost(int partition, long forgottenUpTo) implements ReplicaEvent {}

    /// The replica treats the operation ids within `bounds`, which another replica has seen, as possibly forgotten.
    record OperationsInherited(int partition, OperationBounds bounds) implements ReplicaEvent {}

    /// A fallback node has learnt that all replicas have applied `events`, some of which they may purge.
    record FloorRaised(int partition, PartitionClock events) implements ReplicaEvent {}

    /// The node has begun to drop rows that it has handed off, or has fetched them again. In between, its clock covers
    /// events that it does not hold.
    record HandoffMarked(int partition, boolean hasHandedOff) implements ReplicaEvent {}

    /// The replica has cleared its clock. The clock covered events whose rows this node had handed off to the
    /// replicas, and this node may have become a replica since its data directory was saved.
    record ClockCleared(int partition) implements ReplicaEvent {}

    /// A key was removed from disk. Either it was purged because every replica had the delete, or this node has
    /// handed it off to the replicas.
    ///
    /// @param keyHash the key's second hash
    /// @param digest the digest of the purged object
    /// @param hybridTime a timestamp that all later writes on this replica must exceed
    /// @param count a change of -1 if the key still held a value, even an expired one, and otherwise 0
    record Purged(int partition, long keyHash, long digest, long hybridTime, CountChange count)
            implements ReplicaEvent {}

    /// The object of a key has changed.
    ///
    /// @param keyHash the key's second hash. The key itself is in the row
    /// @param applied the dots to add to the replica's clock
    /// @param hybridTime the greatest timestamp among the key's siblings that the hybrid clock may adopt, or 0 for
    ///     none
    /// @param operations the operation ids of the new siblings
    /// @param digest the change of the object's digest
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

        /// Returns this event with another digest of the new object.
        public ObjectChanged withDigestAfter(long after) {
            var changed = new DigestChange(digest.isBeforeKnown(), digest.before(), after);
            return new ObjectChanged(partition, keyHash, applied, hybridTime, operations, count, changed);
        }
    }
}
