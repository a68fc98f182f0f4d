package io.murmur.leaderless.replica.event;

import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import java.util.List;

/// A notification from a replica to the other components of its own node.
public sealed interface ReplicaNotice extends Message {

    /// This replica has skipped event counters, which will never be used. The other replicas should be notified.
    record VoidFound(ReplicaEvent.GapVoided gap) implements ReplicaNotice {}

    /// Another node knows an event of this replica that is missing from this replica's own history. So the data
    /// directory is an old copy, and the node must stop at once.
    record RolledBack(int partition, Dot seen) implements ReplicaNotice {}

    /// A key contains only deletes, and they are durable. The key is a candidate for a purge.
    ///
    /// @param digest the digest of the whole object
    record KeyDeleted(int partition, Key key, long digest) implements ReplicaNotice {}

    /// This replica has removed the expired values of a key, by starting their purge or by evicting them.
    record KeyExpired(Key key) implements ReplicaNotice {}

    /// This replica has deleted a key because of a size limit.
    record KeyEvicted(Key key) implements ReplicaNotice {}

    /// A deleted key cannot be purged yet, because this replica lacks events of a writer in the key's context.
    ///
    /// @param counters all counters of that writer that are missing here, including those that it has not used yet
    record EventsMissed(int partition, ActorId actor, IntervalSet counters) implements ReplicaNotice {}

    /// A key has values that are due to expire.
    ///
    /// @param expiresAt the wall-clock time of the expiry in milliseconds, see
    ///     [io.murmur.leaderless.value.StoredObject#expiresAt]
    record KeyWillExpire(int partition, long expiresAt) implements ReplicaNotice {}

    /// Writes in these partitions are durable here, and the other replicas must fetch them. Most are asynchronous.
    record Unpushed(List<Integer> partitions) implements ReplicaNotice {
        public Unpushed {
            partitions = List.copyOf(partitions);
        }
    }

    /// Writes of this cluster in these partitions are durable here. Linked clusters must fetch them.
    record Changed(List<Integer> partitions) implements ReplicaNotice {
        public Changed {
            partitions = List.copyOf(partitions);
        }
    }

    /// A write of a linked cluster has reached the gateway of its key.
    ///
    /// @param eventClass the letter of the keyspace event's class
    /// @param event the name of the keyspace event
    record KeyArrived(Key key, char eventClass, String event) implements ReplicaNotice {}

    /// A merge was refused, because the node has too little memory for its result.
    record TooLarge(int partition, Key key) implements ReplicaNotice {}

    /// The row of a key is damaged.
    record RowDamaged(int partition, Key key) implements ReplicaNotice {}

    /// A damaged row was restored, except for these events, which no other replica holds.
    record EventsLost(int partition, Key key, List<Dot> dots) implements ReplicaNotice {
        public EventsLost {
            dots = List.copyOf(dots);
        }
    }

    /// A key has many siblings. Writes to the key are refused once their number reaches [ReplicaLimits#siblingsMax].
    record ManySiblings(int partition, String key, int siblings) implements ReplicaNotice {}
}
