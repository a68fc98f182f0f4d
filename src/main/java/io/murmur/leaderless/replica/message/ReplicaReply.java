package io.murmur.leaderless.replica.message;

import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Message;
import io.murmur.machine.Value;
import java.util.List;

/// What a replica answers.
public sealed interface ReplicaReply extends Message {

    /// The correlation of the request.
    long correlation();

    /// The weight of an object that was read and sent whole; 0 if there is none.
    default long objectBytes() {
        return this instanceof Held held
                ? held.object().weight()
                : this instanceof HeldBehind behind ? behind.object().weight() : 0;
    }

    /// To somebody who writes a key, or asks whether it was written.
    sealed interface OfWrite extends ReplicaReply {}

    /// To somebody who reads a key.
    sealed interface OfRead extends ReplicaReply {}

    /// To somebody who asks for the keys of a partition.
    sealed interface OfScan extends ReplicaReply {}

    /// A dot was created, and is durable here: now the object may travel.
    ///
    /// @param applied the new dot and those it superseded
    /// @param existed whether this replica showed a value before
    /// @param found which of the elements it is about were in place here before
    /// @param before the context of the object before
    record EventCreated(
            long correlation,
            StoredObject object,
            List<Dot> applied,
            boolean existed,
            List<Value> found,
            VersionVector before)
            implements OfWrite {

        public EventCreated {
            applied = List.copyOf(applied);
            found = List.copyOf(found);
        }

        /// Of a write that is not about elements, to a key that was not known.
        public EventCreated(long correlation, StoredObject object, List<Dot> applied, boolean existed) {
            this(correlation, object, applied, existed, List.of(), VersionVector.EMPTY);
        }
    }

    /// What this replica remembers of an operation, and the key's object; both durable.
    record Recalled(long correlation, Memory memory, StoredObject object) implements OfWrite {}

    /// Whether an operation was carried out.
    enum Memory {
        /// It was.
        SEEN,
        /// It was not.
        NEVER,
        /// It may have been: ids that old are forgotten.
        FORGOTTEN
    }

    /// The operation had been carried out before; `object` is the key's state now, and durable here.
    record Repeated(long correlation, StoredObject object, boolean existed) implements OfWrite {}

    /// The request's object is durable here.
    ///
    /// @param beyond what this replica knows of the key if it holds siblings the request's context did not
    ///     cover, else [StoredObject#ABSENT]. Its context and not just the siblings' dots: what supersedes
    ///     a sibling must also supersede all that the sibling had superseded, or that would show again
    ///     beside it. Without siblings, unless what was stored is an increment, or an element of which this
    ///     replica knows more
    record Stored(long correlation, StoredObject beyond) implements ReplicaReply {

        /// Nothing beyond what the request brought.
        public Stored(long correlation) {
            this(correlation, StoredObject.ABSENT);
        }
    }

    /// What a replica said to a [ReplicaRequest.PurgeVote] or [ReplicaRequest.VoidVote].
    ///
    /// @param holds whether it holds exactly that, synced; or nothing of what is to be void
    /// @param incarnations one number for those in which it knew the replicas: a vote that was given before a
    ///     data directory lost data must not be counted with one that was given afterwards
    record PurgeVoted(long correlation, boolean holds, long incarnations) implements ReplicaReply {}

    /// The key's whole object; [StoredObject#ABSENT] if nothing is known of it.
    record Held(long correlation, StoredObject object) implements OfRead {}

    /// The digest of an object too large to send unasked.
    record HeldDigest(long correlation, ObjectDigest digest) implements OfRead {}

    /// The key's whole object, of a replica that has not applied all that whoever asked has seen.
    record HeldBehind(long correlation, StoredObject object) implements OfRead {}

    /// A page of rows of the index in hash order.
    ///
    /// @param nextHash where the next page begins, behind all of them; 0 if there is none
    /// @param last whether there is none
    record RowsListed(long correlation, List<ListedRow> rows, long nextHash, boolean last) implements OfScan {
        public RowsListed {
            rows = List.copyOf(rows);
        }
    }

    record Counted(long correlation, KeyCounts keys) implements OfScan {}

    /// The asker's partition map of the partition is older, or newer, than the replica's.
    record StaleEpoch(long correlation, int partition, long epoch) implements ReplicaReply {}

    /// Nothing was done.
    record Refused(long correlation, Refusal reason) implements ReplicaReply {}
}
