package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Sends fetched objects to the replicas of this node, and tracks which of them have been stored. If a lane
/// is overloaded, the request is retried, so that a long transfer does not start again.
final class FetchedObjects {

    /// The maximum number of unanswered requests. It limits how many of them a client's request can wait behind in
    /// the lanes' queues.
    private static final int IN_FLIGHT_MAX = 1_024;

    /// The time without progress after which storing fails. It is long, because the lanes may wait for a slow disk.
    private static final long TIMEOUT_MILLIS = 10_000;

    /// The maximum number of spools that the replicas merge at a time. A lane merges only a few pages per batch.
    private static final int MERGING_MAX = 8;

    private final NodeId self;
    private final RequestSender requests;
    private final boolean skipsMoved;
    /// The unanswered requests, by correlation id.
    private final TreeMap<Long, ReplicaRequest> pendingRequests = new TreeMap<>();

    private final ArrayDeque<ReplicaRequest> unsent = new ArrayDeque<>();
    private boolean isOverloaded;

    /// The last pages of the spools that are being merged. They are sent again at the next tick.
    private final List<ReplicaRequest> postponed = new ArrayList<>(0);

    /// The last pages of the spools that wait for their turn, and the number of spools that are being merged.
    private final ArrayDeque<ReplicaRequest> unmerged = new ArrayDeque<>(0);

    private int merging;
    private final TreeSet<Key> refusedCollections = new TreeSet<>();
    private final TreeSet<Integer> incompletePartitions = new TreeSet<>();
    private long deadlineNanos;
    private @Nullable Refusal refusal;

    FetchedObjects(NodeId self, RequestSender requests) {
        this(self, requests, false);
    }

    /// @param skipsMoved whether a partition that has moved or changed its epoch only counts as incomplete. Otherwise
    ///     it is a failure
    FetchedObjects(NodeId self, RequestSender requests, boolean skipsMoved) {
        this.skipsMoved = skipsMoved;
        this.self = self;
        this.requests = requests;
    }

    /// The state of one of this node's replicas at the time before data was requested for it.
    ///
    /// @param epoch the partition's epoch in the partition map
    record ReplicaEpochs(long epoch, long purgeEpoch) {

        static ReplicaEpochs of(ReplicaClock replica) {
            return new ReplicaEpochs(replica.epoch(), replica.purgeEpoch());
        }

        /// Returns a state that makes the replica reject objects that it has seen purged. While this node lacks
        /// data, the peer may lack data too, and may still hold purged objects.
        ReplicaEpochs withOutdatedPurgeEpoch() {
            return new ReplicaEpochs(epoch, ReplicaClock.OUTDATED_PURGE_EPOCH);
        }
    }

    /// Sends an object to the replica of its partition, to be merged.
    void merge(KeyedObject fetched, ReplicaEpochs epochsAtRequest, Now now, Outputs<?> out) {
        Routing routing = routing(fetched.partition(), epochsAtRequest.epoch());
        submit(
                new ReplicaRequest.Merge(
                        routing, fetched.key(), fetched.object(), List.of(), epochsAtRequest.purgeEpoch()),
                now,
                out);
    }

    /// Sends one object, or a head and its rows.
    ///
    /// @param reached the events that the replica will have once this page is stored, or an empty vector unless the
    ///     page completes the partition
    void merge(List<KeyedObject> group, VersionVector reached, ReplicaEpochs epochsAtRequest, Now now, Outputs<?> out) {
        KeyedObject head = group.getFirst();
        if (group.size() == 1) {
            merge(head, epochsAtRequest, now, out);
            return;
        }
        Map<Key, StoredObject> rows = new LinkedHashMap<>();
        VersionVector newest = VersionVector.EMPTY;
        for (KeyedObject row : group.subList(1, group.size())) {
            rows.put(row.key(), row.object());
            newest = newest.merge(row.object().context());
        }
        submit(
                new ReplicaRequest.MergeRows(
                        routing(head.partition(), epochsAtRequest.epoch()),
                        head.key(),
                        0,
                        new RowDelta(
                                head.object(), rows, List.of(), VersionVector.EMPTY, reached.intersect(newest), false),
                        epochsAtRequest.purgeEpoch()),
                now,
                out);
    }

    /// See [ReplicaRequest.SpoolRows].
    record SpoolPage(Key key, Spool.Id spool, int index, RowDelta rows) {}

    /// @param local the state of the replica before the page was requested
    void spool(SpoolPage page, ReplicaClock local, Now now, Outputs<?> out) {
        Routing routing = routing(local.partition(), local.epoch());
        submit(
                new ReplicaRequest.SpoolRows(
                        routing, page.key(), page.spool(), page.index(), page.rows(), local.purgeEpoch()),
                now,
                out);
    }

    /// Returns the collections of which a [SpoolPage] was not stored.
    Set<Key> refusedCollections() {
        return refusedCollections;
    }

    /// Events of a key that other nodes know to be purged.
    record PurgedEvents(int partition, long epoch, Key key, List<Dot> dots) {}

    void removePurged(PurgedEvents purged, Now now, Outputs<?> out) {
        Routing routing = routing(purged.partition(), purged.epoch());
        submit(new ReplicaRequest.RemovePurged(routing, purged.key(), purged.dots()), now, out);
    }

    /// A range of one writer's dots that a replica may add to its clock, because the live events among them are
    /// stored.
    record Adoption(int partition, long epoch, ActorId actor, long from, long to) {}

    void adopt(Adoption dots, Now now, Outputs<?> out) {
        Routing routing = routing(dots.partition(), dots.epoch());
        // The replica adds these dots to its clock in the same way as counters that have no event.
        submit(new ReplicaRequest.FillVoid(routing, dots.actor(), dots.from(), dots.to()), now, out);
    }

    /// See [ReplicaRequest.Inherit].
    void inherit(
            int partition, long epoch, OperationBounds bounds, int sources, boolean isRefill, Now now, Outputs<?> out) {
        submit(new ReplicaRequest.Inherit(routing(partition, epoch), bounds, sources, isRefill), now, out);
    }

    /// Notifies the replica that it has finished joining the other replicas.
    void notifyJoined(int partition, long epoch, Now now, Outputs<?> out) {
        submit(new ReplicaRequest.Joined(routing(partition, epoch)), now, out);
    }

    private Routing routing(int partition, long epoch) {
        return new Routing(requests.nextCorrelation(), partition, epoch);
    }

    private void submit(ReplicaRequest request, Now now, Outputs<?> out) {
        if (isDone()) {
            deadlineNanos = now.nanosAfterMillis(TIMEOUT_MILLIS);
        }
        (endsSpool(request) ? unmerged : unsent).add(request);
        sendNext(out);
    }

    private static boolean endsSpool(ReplicaRequest request) {
        return request instanceof ReplicaRequest.SpoolRows rows
                && rows.index() > 0
                && !rows.page().hasMore();
    }

    private void sendNext(Outputs<?> out) {
        while (merging < MERGING_MAX && !unmerged.isEmpty()) {
            merging++;
            unsent.add(unmerged.remove());
        }
        while (!isOverloaded && pendingRequests.size() < IN_FLIGHT_MAX && !unsent.isEmpty()) {
            ReplicaRequest request = unsent.remove();
            pendingRequests.put(request.routing().correlation(), request);
            out.send(self, request);
        }
    }

    /// Retries the requests that an overloaded lane has rejected.
    void tick(Outputs<?> out) {
        isOverloaded = false;
        unsent.addAll(postponed);
        postponed.clear();
        sendNext(out);
    }

    /// Handles a reply from a replica of this node.
    ///
    /// @return whether the reply belongs to a request of this object
    boolean onReply(ReplicaReply reply, Now now, Outputs<?> out) {
        ReplicaRequest request = pendingRequests.remove(reply.correlation());
        if (request == null) {
            return false;
        }
        if (reply instanceof ReplicaReply.Refused(_, Refusal reason) && reason == Refusal.OVERLOADED) {
            isOverloaded = true;
            unsent.add(request);
        } else {
            deadlineNanos = now.nanosAfterMillis(TIMEOUT_MILLIS);
            if (request instanceof ReplicaRequest.SpoolRows page) {
                recordSpooled(page, reply);
            }
            recordResult(request.routing().partition(), reply);
            sendNext(out);
        }
        return true;
    }

    private void recordSpooled(ReplicaRequest.SpoolRows page, ReplicaReply reply) {
        if (reply instanceof ReplicaReply.Postponed) {
            postponed.add(page);
            return;
        }
        merging -= endsSpool(page) ? 1 : 0;
        if (!(reply instanceof ReplicaReply.Stored)) {
            refusedCollections.add(page.key());
            incompletePartitions.add(page.routing().partition());
        }
    }

    private void recordResult(int partition, ReplicaReply reply) {
        switch (reply) {
            case ReplicaReply.Stored _ -> {}
            // A replica that lacks data stores the object but does not acknowledge it.
            case ReplicaReply.Refused(_, Refusal reason) when reason == Refusal.BOOTSTRAPPING -> {}
            // `SEEN_BEFORE` means that a key was purged since the request. The next exchange requests the object
            // again.
            case ReplicaReply.Refused(_, Refusal reason)
            when reason == Refusal.ROTTEN || reason == Refusal.SEEN_BEFORE || reason == Refusal.BEHIND ->
                incompletePartitions.add(partition);
            case ReplicaReply.Refused(_, Refusal reason)
            when skipsMoved && reason == Refusal.NOT_AN_OWNER -> incompletePartitions.add(partition);
            case ReplicaReply.StaleEpoch _ when skipsMoved -> incompletePartitions.add(partition);
            case ReplicaReply.Refused(_, Refusal reason) -> refusal = reason;
            case ReplicaReply.StaleEpoch _ -> refusal = Refusal.NOT_AN_OWNER;
            case ReplicaReply.OfRun _,
                    ReplicaReply.OfPurge _,
                    ReplicaReply.OfWrite _,
                    ReplicaReply.OfRead _,
                    ReplicaReply.OfScan _ -> {}
        }
    }

    /// Returns whether an object of `partition` was not stored. This happens if the local row of its key is
    /// corrupt, if the replica lacks the state on which a delta is based, or after a concurrent purge or move.
    boolean isIncomplete(int partition) {
        return incompletePartitions.contains(partition);
    }

    void markIncomplete(int partition) {
        incompletePartitions.add(partition);
    }

    boolean isDone() {
        return pendingRequests.isEmpty() && unsent.isEmpty() && postponed.isEmpty();
    }

    /// Returns why an object could not be stored, or null if nothing has failed so far.
    @Nullable
    String failure(Now now) {
        if (refusal != null) {
            return "this node rejected fetched data: " + refusal;
        }
        return !isDone() && now.hasReached(deadlineNanos) ? "this node did not store the fetched data" : null;
    }
}
