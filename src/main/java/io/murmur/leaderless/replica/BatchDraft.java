package io.murmur.leaderless.replica;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.CountChange;
import io.murmur.leaderless.replica.event.DigestChange;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The working copy of a lane while [LaneDecider] decides one batch. It holds the replica counters and the objects as
/// they will be after the requests decided so far, and it collects the events and messages of those requests.
///
/// A draft exists for one batch only. It does not modify the [LaneState], except for the set of operations that were
/// looked up.
final class BatchDraft {

    private static final Comparator<Recorded> BY_PARTITION =
            Comparator.comparingInt(recorded -> recorded.event().partition());

    /// A placeholder for the digest of an object that the same batch may replace again, so that a replaced object
    /// is never encoded. One event adds the placeholder to the Merkle tree, and the next event of its key removes
    /// it. The last event of a key gets the real digest.
    private static final long INTERIM_DIGEST = 1;

    private static final int SMALL_BYTES_MAX = 1024;

    private final LaneState state;
    private final ReplicaLimits limits;
    private final Safeguards safeguards;
    private final boolean mayAcknowledge;
    private final LookupTable<Integer, ReplicaDraft> replicas = new LookupTable<>();
    private final List<ReplicaDraft> drafts = new ArrayList<>();
    /// The new object of each key that this batch has changed.
    private final LookupTable<Key, StoredObject> objects = new LookupTable<>();
    private final List<Recorded> events = new ArrayList<>();

    /// For each key whose last event still ends with [#INTERIM_DIGEST], the position of that event in [#events].
    private final Map<Key, Integer> interimEvents = new LinkedHashMap<>();

    private final List<Output<ReplicaReply>> sendNow = new ArrayList<>();
    private final List<Output<ReplicaReply>> afterDurable = new ArrayList<>();
    /// The partitions with new writes that the other replicas must fetch.
    private final TreeSet<Integer> unpushedPartitions = new TreeSet<>();
    /// The reason why the node must stop, or null if there is none.
    private @Nullable ReplicaNotice fatalNotice;

    private Consumer<Recorded> listener = _ -> {};

    /// Creates the draft of one batch.
    ///
    /// @param mayAcknowledge whether the lane may acknowledge writes. It is false after data loss, because an
    ///     acknowledgement also reports which other values of the key the replica holds, and the replica has lost
    ///     them. It is also false until the start of the node is confirmed
    BatchDraft(LaneState state, ReplicaLimits limits, Safeguards safeguards, boolean mayAcknowledge) {
        this.mayAcknowledge = mayAcknowledge;
        this.state = state;
        this.limits = limits;
        this.safeguards = safeguards;
    }

    /// Returns the draft of one replica, or null if the partition does not belong to this lane.
    @Nullable
    ReplicaDraft replica(int partition) {
        ReplicaDraft draft = replicas.get(partition);
        if (draft == null) {
            ReplicaState replica = state.replica(partition);
            if (replica == null) {
                return null;
            }
            draft = new ReplicaDraft(replica, limits, safeguards);
            replicas.put(partition, draft);
            drafts.add(draft);
        }
        return draft;
    }

    /// Returns the object of a request's key, including the changes that earlier requests of this batch have made.
    StoredObject objectOf(Key key, Loaded loaded) {
        return objectOf(key, loaded.object());
    }

    /// Returns the object of a key that was loaded as `stored`, including the changes of this batch.
    StoredObject objectOf(Key key, StoredObject stored) {
        StoredObject drafted = objects.get(key);
        return drafted != null ? drafted : stored;
    }

    /// Returns whether an earlier request of this batch has changed the key's row.
    boolean hasChanged(Key key) {
        return objects.contains(key);
    }

    /// Returns a copy of the replica's clock that includes the events applied so far in this batch.
    PartitionClock clockOf(ReplicaDraft replica) {
        PartitionClock clock = replica.state().clock().copy();
        for (Recorded recorded : events) {
            if (recorded.event() instanceof ReplicaEvent.ObjectChanged changed
                    && changed.partition() == replica.state().partition()) {
                clock.addAll(changed.applied());
            }
        }
        return clock;
    }

    /// Records that a coordinator has looked up the operation here. This changes the lane's state directly, because
    /// lookups are not written to the journal.
    void recordLookup(OperationId operation) {
        state.lookedUpOperations().add(operation);
    }

    /// Returns whether a coordinator has looked up the operation here, or may have done so.
    boolean wasLookedUp(OperationId operation) {
        return state.lookedUpOperations().contains(operation)
                || state.lookedUpOperations().mayHaveForgotten(operation);
    }

    /// Sets the listener that gets each change of an object.
    void listen(Consumer<Recorded> onChange) {
        listener = onChange;
    }

    /// Adds dots to a replica's clock. One event for many dots is cheap even if the clock has many gaps.
    void recordDots(int partition, List<Dot> dots, boolean synced) {
        record(new Recorded(
                new ReplicaEvent.ObjectChanged(
                        partition, 0, dots, 0, List.of(), new CountChange(0, 0), DigestChange.NONE),
                null,
                synced));
    }

    void record(Recorded recorded) {
        events.add(recorded);
        if (recorded.row() != null) {
            Integer interim = interimEvents.remove(recorded.row().key());
            if (interim != null) {
                computeDigest(interim);
            }
            objects.put(recorded.row().key(), recorded.row().after());
            listener.accept(recorded);
        }
    }

    /// Records that the object of one key changes.
    ///
    /// @param applied the dots to add to the replica's clock
    /// @param hybridTime see [ReplicaEvent.ObjectChanged]
    /// @param operations the operation ids that are new to this replica
    void recordChange(RowChange row, List<Dot> applied, long hybridTime, List<OperationId> operations, boolean synced) {
        long before = interimEvents.remove(row.key()) == null ? DigestChange.digestOf(row.before()) : INTERIM_DIGEST;
        // Most keys change once. Their objects are hashed now, while the CPU has them in its cache.
        boolean isInterim = hasChanged(row.key()) || row.after().encodedBytesMin() > SMALL_BYTES_MAX;
        var digest = new DigestChange(true, before, isInterim ? INTERIM_DIGEST : DigestChange.digestOf(row.after()));
        record(new Recorded(
                new ReplicaEvent.ObjectChanged(
                        row.partition(), row.key().hash(), applied, hybridTime, operations, row.count(), digest),
                row,
                synced));
        if (isInterim) {
            interimEvents.put(row.key(), events.size() - 1);
        }
    }

    private void computeDigest(int position) {
        Recorded recorded = events.get(position);
        RowChange row = Objects.requireNonNull(recorded.row());
        var changed = (ReplicaEvent.ObjectChanged) recorded.event();
        events.set(
                position,
                new Recorded(changed.withDigestAfter(DigestChange.digestOf(row.after())), row, recorded.synced()));
    }

    /// Notifies the node if the key can be purged, either now because it is deleted, or later when its values have
    /// expired.
    void notifyIfPurgeable(RowChange row) {
        long expiresAt = row.after().expiresAt();
        if (PurgeRule.isDeleted(row.after())) {
            publishAfterDurable(
                    new ReplicaNotice.KeyDeleted(row.partition(), row.key(), DigestChange.digestOf(row.after())));
        } else if (row.after().isAlive() && expiresAt != Expiry.NEVER) {
            publishAfterDurable(new ReplicaNotice.KeyWillExpire(row.partition(), expiresAt));
        }
    }

    /// Records that the partition has a write that the other replicas must fetch.
    void markUnpushed(int partition) {
        unpushedPartitions.add(partition);
    }

    /// Queues a reply that may be sent before the batch is durable. The reply must make no claim about this node's
    /// disk.
    void replyNow(NodeId recipient, ReplicaReply reply) {
        if (reply.correlation() != Routing.NO_REPLY) {
            sendNow.add(new Output.Send<>(recipient, reply));
        }
    }

    /// Queues a reply that must wait until the batch is durable, because it confirms durability or contains data of
    /// this batch.
    void replyAfterDurable(NodeId recipient, ReplicaReply reply) {
        if (reply.correlation() != Routing.NO_REPLY) {
            sendAfterDurable(recipient, reply);
        }
    }

    /// Queues a message that contains data of this batch.
    void sendAfterDurable(NodeId recipient, Message message) {
        boolean waitsForSync = safeguards.has(Safeguard.ANSWER_AFTER_SYNC);
        (waitsForSync ? afterDurable : sendNow).add(new Output.Send<>(recipient, message));
    }

    /// Acknowledges a request once the batch is durable, or refuses it if the lane may not acknowledge writes.
    ///
    /// @param extraState the state of the key that this replica holds in addition to the request's object
    void replyStored(Loaded loaded, StoredObject extraState) {
        long correlation = loaded.request().routing().correlation();
        replyAfterDurable(
                loaded.from(),
                mayAcknowledge
                        ? new ReplicaReply.Stored(correlation, extraState)
                        : new ReplicaReply.Refused(correlation, Refusal.BOOTSTRAPPING));
    }

    void refuse(Loaded loaded, Refusal reason) {
        replyNow(
                loaded.from(),
                new ReplicaReply.Refused(loaded.request().routing().correlation(), reason));
    }

    void publishNow(ReplicaNotice notice) {
        sendNow.add(new Output.Publish<>(notice));
    }

    void publishAfterDurable(ReplicaNotice notice) {
        afterDurable.add(new Output.Publish<>(notice));
    }

    /// Reports the events so far to the links of the cluster, if it has any.
    void notifyLinks(ClusterState cluster) {
        if (!cluster.linked().isEmpty()) {
            LinkNotices.publish(events, cluster, this::publishAfterDurable);
        }
    }

    /// Discards all events and messages of this batch, and publishes only `notice`. The node must then stop.
    void abort(ReplicaNotice notice) {
        fatalNotice = notice;
    }

    /// Returns the decision for the batch. Also extends the counter lease of each replica whose lease is running out.
    Decision<Recorded, ReplicaReply> finish() {
        if (fatalNotice != null) {
            return new Decision<>(List.of(), List.of(new Output.Publish<>(fatalNotice)), List.of());
        }
        interimEvents.values().forEach(this::computeDigest);
        int firstExtension = events.size();
        for (ReplicaDraft replica : drafts) {
            ReplicaEvent.LeaseExtended extension = replica.leaseExtension();
            if (extension != null) {
                events.add(new Recorded(extension, null, true));
            }
        }
        // Sort the lease events, so that their order does not depend on the order of the requests.
        events.subList(firstExtension, events.size()).sort(BY_PARTITION);
        if (!unpushedPartitions.isEmpty()) {
            publishAfterDurable(new ReplicaNotice.Unpushed(List.copyOf(unpushedPartitions)));
        }
        return new Decision<>(events, sendNow, afterDurable);
    }
}
