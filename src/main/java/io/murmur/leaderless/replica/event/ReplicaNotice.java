package io.murmur.leaderless.replica.event;

import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import java.util.List;

/// What a replica reports to its own node.
public sealed interface ReplicaNotice extends Message {

    /// Counters of this replica will never be used. The other replicas should be told.
    record VoidFound(ReplicaEvent.GapVoided gap) implements ReplicaNotice {}

    /// Another node knows an event of this replica that this replica never created. So the data directory is an old
    /// copy, and the node must stop at once.
    record RolledBack(int partition, Dot seen) implements ReplicaNotice {}

    /// A key contains only deletes, which are durable.
    ///
    /// @param digest over the whole object
    record KeyDied(int partition, Key key, long digest) implements ReplicaNotice {}

    /// This replica began the purge of a key whose values had expired, and has removed them.
    record KeyExpired(Key key) implements ReplicaNotice {}

    /// A deleted key cannot be purged yet, because this replica lacks events of a writer that the key names.
    ///
    /// @param counters all events of that writer that are missing here, including those it has not created yet
    record EventsMissed(int partition, ActorId actor, IntervalSet counters) implements ReplicaNotice {}

    /// A key has values that may expire.
    ///
    /// @param expiresAt wall milliseconds, see [io.murmur.leaderless.value.StoredObject#expiresAt]
    record KeyEnds(int partition, long expiresAt) implements ReplicaNotice {}

    /// Asynchronous writes in these partitions are durable here. The other replicas have to fetch them.
    record Unpushed(List<Integer> partitions) implements ReplicaNotice {
        public Unpushed {
            partitions = List.copyOf(partitions);
        }
    }

    /// The row of a key is damaged.
    record RowDamaged(int partition, Key key) implements ReplicaNotice {}

    /// A damaged row was restored, except for these events, which no other replica holds.
    record EventsLost(int partition, Key key, List<Dot> dots) implements ReplicaNotice {
        public EventsLost {
            dots = List.copyOf(dots);
        }
    }

    /// A key has many siblings. Writes to it are refused once it has [ReplicaLimits#siblingsMax].
    record ManySiblings(int partition, String key, int siblings) implements ReplicaNotice {}
}
