package io.murmur.leaderless.replica.message;

import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A replica's reply to a [ReplicaRequest].
public sealed interface ReplicaReply extends Message {

    /// Returns the correlation id of the request.
    long correlation();

    /// Returns the estimated memory size of the object in a reply to a read, or 0 if the reply has no such object.
    default long objectBytes() {
        return this instanceof Held held
                ? held.object().memoryBytes()
                : this instanceof HeldBehind behind ? behind.object().memoryBytes() : 0;
    }

    /// Returns whether this reply says only that the replica has the object of the request.
    default boolean isPlainAcknowledgement() {
        return this instanceof Stored stored && !stored.beyond().isKnown();
    }

    /// A reply to a request that writes a key, or that asks whether a write was executed.
    sealed interface OfWrite extends ReplicaReply {}

    /// A reply to a request that reads a key.
    sealed interface OfRead extends ReplicaReply {}

    /// A reply to a request that lists or counts the keys of a partition.
    sealed interface OfScan extends ReplicaReply {}

    /// A vote on purging keys, or on declaring events void.
    sealed interface OfPurge extends ReplicaReply {}

    /// The replica has created the event of a write and made it durable. The coordinator may now send the object to
    /// the other replicas.
    ///
    /// @param applied the new dot, and the dots that it superseded
    /// @param result the reply, unless the write gets a second round
    /// @param before the object before the write, see [FirstRound#local]
    /// @param wallMillis the time that decided whether values had expired
    record EventCreated(
            long correlation,
            StoredObject object,
            List<Dot> applied,
            WriteResult result,
            StoredObject before,
            long wallMillis)
            implements OfWrite {

        public EventCreated {
            applied = List.copyOf(applied);
        }

        /// Creates the reply for a write of a whole key that the replica did not know.
        public EventCreated(long correlation, StoredObject object, List<Dot> applied, boolean existed) {
            this(correlation, object, applied, new WriteResult(existed, 0), StoredObject.ABSENT, 0);
        }
    }

    /// The replica has created no event, because the write must take the general route.
    record NeedsQuorum(long correlation) implements OfWrite {}

    /// The replica has executed a [ReplicaRequest.Execute], and all its events are durable.
    ///
    /// @param result the encoded result for the client's node
    /// @param keys the state of each key of the request
    record Executed(long correlation, Value result, List<ExecutedKey> keys) implements OfWrite {

        public Executed {
            keys = List.copyOf(keys);
        }
    }

    /// The replica has created no event, because the write changes element rows. It needs a
    /// [ReplicaRequest.ExecuteWrite]. A program gets this reply if rows of its collections are missing.
    ///
    /// @param lackingSums if only the deleted sums of some counts are missing, the keys of their rows
    record NeedsRows(long correlation, List<Key> lackingSums) implements OfWrite {

        public NeedsRows {
            lackingSums = List.copyOf(lackingSums);
        }

        public NeedsRows(long correlation) {
            this(correlation, List.of());
        }
    }

    /// A script has used keys that its request does not name, and has had no effect. The coordinator must read them
    /// from a quorum, and send the request again with them.
    record NeedsKeys(long correlation, List<Key> keys) implements OfWrite {
        public NeedsKeys {
            keys = List.copyOf(keys);
        }
    }

    /// The command is large, and has had no effect yet. The coordinator gives it an [ExtendedTime], and sends the
    /// request again. It also passes this reply to the node that has forwarded the command.
    record NeedsTime(long correlation) implements OfWrite {}

    /// The replica's partition clock, which covers all events that the replica has. Some of them may not be durable
    /// yet.
    record ClockHeld(long correlation, PartitionClock clock) implements OfWrite {}

    /// The durable version of a large collection.
    ///
    /// @param isBehind whether the replica lacks events that the session has seen
    /// @param page the rows that were asked for, if any
    record RowsHeld(
            long correlation,
            int step,
            RowVersion version,
            boolean isBehind,
            @Nullable RowDelta page) implements OfWrite {}

    /// The replica has not started a [ReplicaRequest.Execute] or an `ExecuteWrite`. Either earlier commands have
    /// used up the limits of the batch, or the tree of a large collection is not ready. The coordinator sends the
    /// request again. See also [RunRequest.CachedReads].
    record Postponed(long correlation) implements OfWrite {}

    /// The reply to a [ReplicaRequest.Recall]: whether the replica remembers the operation, and the key's object.
    /// Both are durable.
    record Recalled(long correlation, Memory memory, StoredObject object) implements OfWrite {}

    /// Says whether a replica has executed an operation.
    enum Memory {
        /// The replica has executed the operation.
        SEEN,
        /// The replica has not executed the operation.
        NEVER,
        /// The replica may have executed the operation, because it has forgotten ids of that age.
        FORGOTTEN
    }

    /// The replica has created no event, because it had already executed the operation. `object` is the current state
    /// of the key, and is durable on this replica.
    record Repeated(long correlation, StoredObject object, boolean existed) implements OfWrite {}

    /// The acknowledgement of a request: its change is durable on this replica.
    ///
    /// @param beyond what the replica reports if it knows more than the sender ([UnseenBySender]), and otherwise
    ///     [StoredObject#ABSENT]. It includes the whole context, not only the dots of the unseen siblings. An event
    ///     that supersedes a sibling must also supersede all events that the sibling had superseded, or they would
    ///     reappear
    record Stored(long correlation, StoredObject beyond) implements ReplicaReply {

        /// Creates the acknowledgement of a replica that holds nothing beyond the request's object.
        public Stored(long correlation) {
            this(correlation, StoredObject.ABSENT);
        }
    }

    /// A replica's vote on a [ReplicaRequest.PurgeVote] or a [ReplicaRequest.VoidVote].
    ///
    /// @param agrees whether the replica agrees. For a purge, it has exactly that object, synced to disk. For a
    ///     void, it has none of the events
    /// @param incarnations a digest of the incarnations of all replicas, as the voter knows them. A vote from
    ///     before a data directory lost data must not be counted together with a vote from after the loss
    record PurgeVoted(long correlation, boolean agrees, long incarnations) implements OfPurge {}

    /// A replica's votes on a [ReplicaRequest.PurgeBatchVote].
    ///
    /// @param votes the votes in the order of the keys. If the objects are large, only the first keys have one
    /// @param incarnations as in [PurgeVoted]
    /// @param contexts the context of each key that has a vote. Only the voter's own node gets them
    record PurgeBatchVoted(long correlation, List<KeyVote> votes, long incarnations, List<VersionVector> contexts)
            implements OfPurge {
        public PurgeBatchVoted {
            votes = List.copyOf(votes);
            contexts = List.copyOf(contexts);
        }

        public PurgeBatchVoted(long correlation, List<KeyVote> votes, long incarnations) {
            this(correlation, votes, incarnations, List.of());
        }
    }

    /// A replica's vote on one key of a batch.
    enum KeyVote {
        /// The replica has exactly that object, synced to disk, and has applied all events before it.
        AGREES,
        /// The replica cannot agree yet. For example, it holds another object without a visible value, it lacks
        /// events, or the object has not expired by its clock.
        NOT_YET,
        /// The replica has another object with a visible value, or no object.
        OBSOLETE
    }

    /// The key's whole object, or [StoredObject#ABSENT] if the replica does not know the key.
    record Held(long correlation, StoredObject object) implements OfRead {}

    /// The reply to the first [ReplicaRequest.ReadElement] of a lookup. It is never sent to another node.
    ///
    /// @param context the context of the collection's head
    record ElementHeld(long correlation, StoredObject element, VersionVector context) implements OfRead {}

    /// The digest of the key's object, which is larger than the size limit in the request.
    record HeldDigest(long correlation, ObjectDigest digest) implements OfRead {}

    /// The key's whole object, from a replica that has not applied all events that the session has seen.
    record HeldBehind(long correlation, StoredObject object) implements OfRead {}

    /// One page of index rows, in the order of their hashes.
    ///
    /// @param nextHash the hash at which the next page starts, which is greater than the hashes of all rows. It is
    ///     0 if this is the last page
    /// @param last whether this is the last page
    record RowsListed(long correlation, List<ListedRow> rows, long nextHash, boolean last) implements OfScan {
        public RowsListed {
            rows = List.copyOf(rows);
        }
    }

    /// The number of keys with a visible value in the partition, for each database.
    record Counted(long correlation, KeyCounts keys) implements OfScan {}

    /// One or more replies to the requests of one [RunRequest].
    record OfRun(List<ReplicaReply> replies) implements ReplicaReply {
        public OfRun {
            replies = List.copyOf(replies);
        }

        /// Returns the id of the first request, which identifies the coordinator of all.
        @Override
        public long correlation() {
            return replies.getFirst().correlation();
        }
    }

    /// The sender and the replica are in different epochs of the partition. Either of them may be behind.
    record StaleEpoch(long correlation, int partition, long epoch) implements ReplicaReply {}

    /// The replica has refused the request and has not executed it.
    record Refused(long correlation, Refusal reason) implements ReplicaReply {}
}
