package io.murmur.leaderless.replica.message;

import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests to a replica.
public sealed interface ReplicaRequest extends Message {

    Routing routing();

    /// Requests that may change the replica. They are executed by its lane and journaled.
    sealed interface Change extends ReplicaRequest {}

    /// Changes of one key. Its object is loaded before the request is decided.
    sealed interface KeyChange extends Change {
        Key key();
    }

    /// Requests that only read.
    sealed interface Look extends ReplicaRequest {}

    /// Create an event for a write. Sent only by the coordinator on the same node.
    ///
    /// @param past the events that the writer has seen, and so supersedes; null for all that this replica holds (a
    ///     plain SET or DEL)
    record CreateEvent(
            Routing routing,
            Key key,
            Mutation mutation,
            @Nullable CausalPast past,
            OperationId operation,
            Attempt attempt)
            implements KeyChange {}

    /// Tell whether an operation was executed here, and what the key holds. It is executed like a change, after
    /// earlier ones, so that the reply contains only durable data.
    record Recall(Routing routing, Key key, OperationId operation) implements KeyChange {}

    /// Merge an object of a key, to replicate a write or to repair the replica.
    ///
    /// @param applied the dots that this message accounts for: the new one and those it superseded; empty for a
    ///     repair
    /// @param askedAt the replica's purge epoch when this node asked for `object`, or [#UNASKED]. It is not sent:
    ///     only the node itself knows what it has asked for
    record Merge(Routing routing, Key key, StoredObject object, List<Dot> applied, long askedAt) implements KeyChange {

        /// For an object that this node did not ask for.
        public static final long UNASKED = -1;

        public Merge {
            applied = List.copyOf(applied);
        }

        public Merge(Routing routing, Key key, StoredObject object, List<Dot> applied) {
            this(routing, key, object, applied, UNASKED);
        }

        /// The same request for an object that was asked for at `purgeEpoch`.
        public Merge askedAt(long purgeEpoch) {
            return new Merge(routing, key, object, applied, purgeEpoch);
        }
    }

    /// Merge the change of an object, for replicas that know the old state. Others reply that they are behind, and
    /// get the whole object.
    ///
    /// @param before the causal context of the old object
    /// @param change the new object, with only the new ones of its siblings
    /// @param applied the dots of new siblings, and those of superseded ones
    record MergeChange(Routing routing, Key key, VersionVector before, StoredObject change, List<Dot> applied)
            implements KeyChange {

        public MergeChange {
            applied = List.copyOf(applied);
        }
    }

    /// Tell whether this deleted key is synced here exactly like this, and all events before it are known.
    ///
    /// @param digest over the whole object
    record PurgeVote(Routing routing, Key key, long digest) implements KeyChange {}

    /// Purge a deleted key, since every replica has voted for it. If the object has changed, it stays.
    ///
    /// @param digest over the whole object
    record Purge(Routing routing, Key key, long digest) implements KeyChange {}

    /// Remove these events of a key: a quorum of other replicas has seen them superseded. Sent only by the own
    /// node, for a replica that lost data or holds hinted writes.
    record RemovePurged(Routing routing, Key key, List<Dot> dots) implements KeyChange {
        public RemovePurged {
            dots = List.copyOf(dots);
        }
    }

    /// Drop a key after hinted handoff: its replicas have it now. Sent only by the own node. If the object has
    /// changed, it stays.
    ///
    /// @param digest over the whole object
    record Release(Routing routing, Key key, long digest) implements KeyChange {}

    /// Replace a damaged row. Sent only by the own node.
    ///
    /// @param object the merged object of so many other replicas that it contains every acknowledged write
    /// @param isAll whether all other replicas were asked, and no write that was under way when the damage was
    ///     found can still be acknowledged. Events that none of them has are then lost
    record Restore(Routing routing, Key key, StoredObject object, boolean isAll) implements KeyChange {}

    /// Tell whether `actor` creates no more events, and none of its events `from` to `to` are here.
    record VoidVote(Routing routing, ActorId actor, long from, long to) implements Change {}

    /// Record that the counters `from` to `to` of `actor` will never be used for an event.
    record FillVoid(Routing routing, ActorId actor, long from, long to) implements Change {}

    /// This replica has copied the data of the others, but not their memory of operations. Sent only by the own node.
    /// The answer also says that all earlier changes are synced.
    record Joined(Routing routing) implements Change {}

    /// Send the object of a key, or only its digest if it is larger than `fullBytesMax`.
    record Read(Routing routing, Key key, int fullBytesMax) implements Look {}

    /// As [Read], for a client that has seen events of the partition.
    ///
    /// @param seen the last event seen of each actor; a replica that has not applied all of them says so
    record ReadAfter(Routing routing, Key key, int fullBytesMax, VersionVector seen) implements Look {}

    /// List rows of the index sorted by hash, from `fromHash` (unsigned) on, tombstones included.
    ///
    /// @param limit maximum number of rows with a visible value; the number of all rows may be 16 times as high
    /// @param wallMillis the time that decides whether values have expired
    /// @param database whose keys are listed
    record ListRows(Routing routing, long fromHash, int limit, long wallMillis, int database) implements Look {}

    /// Count the keys of the partition with a visible value.
    record Count(Routing routing) implements Look {}
}
