package io.murmur.leaderless.replica.message;

import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.FirstRound;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A request to a replica, which responds with a [ReplicaReply]. A write uses [CreateEvent] on the coordinator's own
/// replica, and then [Merge] or [MergeChange] on the other replicas.
public sealed interface ReplicaRequest extends Message {

    Routing routing();

    /// A request that may change the replica. The replica's lane executes it and writes its events to the journal.
    sealed interface Change extends ReplicaRequest {}

    /// A [Change] of one key. The lane loads the key's object before it decides the request.
    sealed interface KeyChange extends Change {
        Key key();
    }

    /// A [Change] of several deleted keys of one partition. The lane loads their objects before it decides the request.
    sealed interface BatchChange extends Change {
        List<DeletedKey> keys();
    }

    /// A request that only reads.
    sealed interface Query extends ReplicaRequest {}

    /// Asks the replica to create the event of a write. Only a coordinator on the same node sends this request.
    ///
    /// @param past the events that the client has seen, which the write supersedes. Null for a plain `SET` or
    ///     `DEL`, which supersedes all events that this replica holds
    record CreateEvent(
            Routing routing,
            Key key,
            Mutation mutation,
            @Nullable CausalPast past,
            OperationId operation,
            Attempt attempt)
            implements KeyChange {}

    /// Asks the replica to execute a command, transaction or script, and to create the events of its effects. Only a
    /// coordinator on the same node sends this request.
    ///
    /// @param keys the keys that are ready for the program, without duplicates
    /// @param needsWholeWrites whether the reply is [ReplicaReply.NeedsRows] if a write has arrived only in part
    /// @param quorumEvents the events that the replica must have before a script may use undeclared keys. If it
    ///     lacks some, or if this is null, such a script gets the reply [ReplicaReply.NeedsKeys]
    /// @param mayAskForTime whether the reply to a large command is [ReplicaReply.NeedsTime]
    /// @param hasAskedAll whether all replicas were asked for the deleted sums that counts lack. If not, a program
    ///     that would remove or replace such a count gets the reply [ReplicaReply.NeedsRows]
    record Execute(
            Routing routing,
            List<Key> keys,
            Value program,
            OperationId operation,
            boolean needsWholeWrites,
            @Nullable PartitionClock quorumEvents,
            boolean mayAskForTime,
            boolean hasAskedAll)
            implements Change {
        public Execute {
            keys = List.copyOf(keys);
        }

        public Execute(
                Routing routing, List<Key> keys, Value program, OperationId operation, boolean needsWholeWrites) {
            this(routing, keys, program, operation, needsWholeWrites, null, false, false);
        }

        /// Returns this request with further keys, or with the events of a quorum.
        public Execute with(List<Key> allKeys, @Nullable PartitionClock events) {
            return new Execute(
                    routing, allKeys, program, operation, needsWholeWrites, events, mayAskForTime, hasAskedAll);
        }

        /// Returns whether the program needs no event of another replica, as in `passive` without a session.
        public boolean isLocal() {
            return quorumEvents != null && quorumEvents.isEmpty();
        }

        /// Returns whether the program only reads.
        public boolean isQuery() {
            return operation.equals(OperationId.NONE);
        }
    }

    /// Like [CreateEvent], on the general route. Only a coordinator on the same node sends this request. The reply is a
    /// [ReplicaReply.Executed], whose result is an encoded `WriteResult`.
    ///
    /// @param firstRound null unless the fast route has created events
    record ExecuteWrite(
            Routing routing,
            Key key,
            Mutation mutation,
            @Nullable CausalPast past,
            OperationId operation,
            @Nullable FirstRound firstRound,
            boolean needsWholeWrites,
            boolean mayAskForTime)
            implements KeyChange {
        public ExecuteWrite(
                Routing routing,
                Key key,
                Mutation mutation,
                @Nullable CausalPast past,
                OperationId operation,
                @Nullable FirstRound firstRound,
                boolean needsWholeWrites) {
            this(routing, key, mutation, past, operation, firstRound, needsWholeWrites, false);
        }
    }

    /// Asks for the version of a large collection. The reply is a [ReplicaReply.RowsHeld].
    ///
    /// @param step a number that the reply repeats
    /// @param seen as in [ReadAfter]
    /// @param known if not null, the reply has the next page for a replica with this version
    record ReadRows(
            Routing routing,
            Key key,
            int step,
            VersionVector seen,
            @Nullable RowVersion known) implements KeyChange {}

    /// Asks the replica to merge rows of a large collection. The reply is a [ReplicaReply.RowsHeld].
    ///
    /// @param step a number that the reply repeats
    /// @param askedAt as in [Merge]
    record MergeRows(Routing routing, Key key, int step, RowDelta delta, long askedAt) implements KeyChange {}

    /// Asks the replica to add a page to a [Spool], and to merge the spool if no more pages follow. The reply is
    /// [ReplicaReply.Postponed] while the replica waits for others, or merges.
    /// Repeating the request then asks for the result.
    ///
    /// @param index the number of earlier pages
    /// @param page the last one may be empty
    /// @param askedAt as in [Merge]
    record SpoolRows(Routing routing, Key key, Spool.Id spool, int index, RowDelta page, long askedAt)
            implements KeyChange {}

    /// Says how many pages of a [Spool] the sender has. A gateway's replica sends it to the other replicas, which reply
    /// with the same message unless `isMerging`.
    ///
    /// @param isMerging whether enough replicas have all pages, so that each may merge them
    record SpoolHeld(Routing routing, Key key, Spool.Id spool, int pages, boolean isMerging) implements KeyChange {}

    /// Asks which events of the partition the replica has. The reply is a [ReplicaReply.ClockHeld].
    record ReadClock(Routing routing) implements Change {}

    /// Asks the replica to continue the pending work of a large collection. Only its own lane creates this request.
    record MaintainRows(Routing routing, Key key) implements KeyChange {}

    /// Asks whether the replica has executed an operation, and for the key's object. The lane handles this request
    /// like a change, in order with the other changes, so that the reply contains only durable data.
    record Recall(Routing routing, Key key, OperationId operation) implements KeyChange {}

    /// Asks the replica to merge an object, either to replicate a write or to repair the replica.
    ///
    /// @param applied the dots to add to the replica's clock: the new dot and the dots that it superseded. Empty
    ///     for a repair
    /// @param askedAt the replica's purge epoch at the time when its node asked for `object`, or [#UNASKED]. This
    ///     field is not sent to other nodes, because only the node itself knows what it has asked for
    record Merge(Routing routing, Key key, StoredObject object, List<Dot> applied, long askedAt) implements KeyChange {

        /// The value of `askedAt` for an object that this node did not ask for.
        public static final long UNASKED = -1;

        public Merge {
            applied = List.copyOf(applied);
        }

        public Merge(Routing routing, Key key, StoredObject object, List<Dot> applied) {
            this(routing, key, object, applied, UNASKED);
        }

        /// Returns a copy of this request for an object that this node asked for in `purgeEpoch`.
        public Merge askedAt(long purgeEpoch) {
            return new Merge(routing, key, object, applied, purgeEpoch);
        }
    }

    /// Asks the replica to merge a delta ([Changes]). A replica that lacks the old state replies that it is behind,
    /// and then gets the whole object.
    ///
    /// @param before the causal context of the old object
    /// @param change the new object, reduced to its new siblings
    /// @param applied the dots of the new siblings and of the superseded siblings
    record MergeChange(Routing routing, Key key, VersionVector before, StoredObject change, List<Dot> applied)
            implements KeyChange {

        public MergeChange {
            applied = List.copyOf(applied);
        }
    }

    /// Asks whether the replica has exactly this deleted object synced to disk, and has applied all events before it.
    ///
    /// @param digest the digest of the whole object
    record PurgeVote(Routing routing, Key key, long digest) implements KeyChange {}

    /// Asks the replica to purge a deleted key, after every replica has voted for the purge. The key stays if its
    /// object has changed.
    ///
    /// @param digest the digest of the whole object
    record Purge(Routing routing, Key key, long digest) implements KeyChange {}

    /// A [PurgeBatchVote] for a fallback node.
    ///
    /// @param history the events up to the contexts of the keys to which all replicas have agreed
    record FallbackVote(Routing routing, List<DeletedKey> keys, PartitionClock history) implements BatchChange {
        public FallbackVote {
            keys = List.copyOf(keys);
        }
    }

    /// A [PurgeVote] for each of several keys. The reply is a [ReplicaReply.PurgeBatchVoted].
    record PurgeBatchVote(Routing routing, List<DeletedKey> keys) implements BatchChange {
        public PurgeBatchVote {
            keys = List.copyOf(keys);
        }
    }

    /// A [Purge] for each of several keys.
    record PurgeBatch(Routing routing, List<DeletedKey> keys) implements BatchChange {
        public PurgeBatch {
            keys = List.copyOf(keys);
        }
    }

    /// Asks the replica to remove events of a key that a quorum of other replicas has seen superseded. Only the
    /// replica's own node sends this request, if the replica has lost data or holds hinted writes.
    record RemovePurged(Routing routing, Key key, List<Dot> dots) implements KeyChange {
        public RemovePurged {
            dots = List.copyOf(dots);
        }
    }

    /// Asks a node to drop a key after hinted handoff, because the replicas have the key. Only the node itself sends
    /// this request. The key stays if its object has changed.
    ///
    /// @param digest the digest of the whole object
    record Release(Routing routing, Key key, long digest) implements KeyChange {}

    /// Asks the replica to delete a key because of a size limit. Only the replica's own lane creates this request. The
    /// key stays if its object has changed.
    ///
    /// @param digest the digest of the whole object that was examined
    record Evict(Routing routing, Key key, long digest) implements KeyChange {}

    /// Asks the replica to replace a damaged row. Only the replica's own node sends this request.
    ///
    /// @param object the merged object of enough other replicas to contain every acknowledged write
    /// @param isAll whether all other replicas were asked, and no write that was in flight when the damage was
    ///     found can still be acknowledged. An event that none of them has is then lost
    record Restore(Routing routing, Key key, StoredObject object, boolean isAll) implements KeyChange {}

    /// Asks the replica to confirm that `actor` creates no more events, and that the replica has none of its events
    /// `from` to `to`.
    record VoidVote(Routing routing, ActorId actor, long from, long to) implements Change {}

    /// Asks the replica to record that the counters `from` to `to` of `actor` are void: no event will ever use them.
    record FillVoid(Routing routing, ActorId actor, long from, long to) implements Change {}

    /// Notifies a joining replica that it has copied the data of the other replicas.
    /// Only the replica's own node sends this request. The reply also confirms that all earlier changes are synced.
    record Joined(Routing routing) implements Change {}

    /// Tells a replica which operation ids another replica has seen. Another node sends this request only
    /// before the partition drops a replica.
    ///
    /// @param sources the number of replicas whose ids this replica will have when it has finished catching up
    /// @param isRefill whether the replica has lost its data, and so its own ids. One that has only restarted has
    ///     them, although it does not serve yet either
    record Inherit(Routing routing, OperationBounds bounds, int sources, boolean isRefill) implements Change {}

    /// Asks for the object of a key, or for only its digest if the object is larger than `fullBytesMax`.
    record Read(Routing routing, Key key, int fullBytesMax) implements Query {}

    /// Asks whether the replica has the object with this digest. If so, the reply is [ReplicaReply.Stored]. Otherwise
    /// it is that of a [Read].
    record Compare(Routing routing, Key key, int fullBytesMax, long digest) implements Query {

        public Read asRead() {
            return new Read(routing, key, fullBytesMax);
        }

        /// Turns the reply to [#asRead] into that of this request.
        public ReplicaReply shorten(ReplicaReply reply) {
            boolean isSame = reply instanceof ReplicaReply.Held held
                    ? ObjectDigest.contentOf(held.object()) == digest
                    : reply instanceof ReplicaReply.HeldDigest other
                            && other.digest().content() == digest;
            return isSame ? new ReplicaReply.Stored(reply.correlation()) : reply;
        }
    }

    /// Asks for one element of a large collection, as an object of its own (`ElementLookup`). The replica refuses
    /// the request if only a program can read the element.
    ///
    /// @param digest if not 0, the reply is [ReplicaReply.Stored] for an object with this digest, and a refusal for
    ///     any other
    record ReadElement(Routing routing, Key key, Element element, long digest) implements Query {

        /// Returns the key of the element's row.
        public Key row() {
            return ElementRows.keyOf(key, Objects.requireNonNull(element.name()));
        }

        public ReplicaReply refusal() {
            return new ReplicaReply.Refused(routing.correlation(), Refusal.BEHIND);
        }

        /// Returns the reply for the result of a lookup under `head`.
        public ReplicaReply replyWith(@Nullable StoredObject found, StoredObject head) {
            if (found == null || (digest != 0 && digest != ObjectDigest.contentOf(found))) {
                return refusal();
            }
            return digest == 0
                    ? new ReplicaReply.ElementHeld(routing.correlation(), found, head.context())
                    : new ReplicaReply.Stored(routing.correlation());
        }
    }

    /// Asks for the object of a key, or its digest, on behalf of a causal session. The replica also checks whether
    /// it has applied all events that the session has seen.
    ///
    /// @param seen the last event of each writer that the session has seen. A replica that has not applied all of
    ///     them replies that it is behind
    record ReadAfter(Routing routing, Key key, int fullBytesMax, VersionVector seen) implements Query {}

    /// Asks for a page of index rows, including tombstones. The rows are sorted by their unsigned hash, starting at
    /// `fromHash`.
    ///
    /// @param limit the maximum number of rows with a visible value. The total number of rows may be 16 times as
    ///     high
    /// @param wallMillis the time that decides whether a value has expired
    /// @param database the database whose keys are listed
    record ListRows(Routing routing, long fromHash, int limit, long wallMillis, int database) implements Query {}

    /// Asks for the number of keys in the partition that have a visible value.
    record Count(Routing routing) implements Query {}
}
