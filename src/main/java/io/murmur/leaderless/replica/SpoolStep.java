package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.rows.Spools;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Stores the pages of a large collection that come over a link in a [Spool], and merges them once the last one has
/// arrived. From then on the replica needs no other node to finish, also after a restart. An instance lives for one
/// batch.
///
/// The gateway's replica passes each page on to the other replicas of its cluster, so that they can finish without the
/// gateway. It expects no reply. A replica that misses a page gets the rows through anti-entropy instead.
final class SpoolStep {

    /// A batch takes no further page from spools once it has merged this many times `RowLimits.stepRows`.
    private static final long STEPS_PER_BATCH = 2;

    private final BatchDraft draft;
    private final LargeCollections collections;
    private final RowsStep rows;
    private final ExecuteStep.Context context;
    private final ClusterState cluster;
    private long memoryLeft;

    SpoolStep(RowsStep rows) {
        this.rows = rows;
        this.draft = rows.draft();
        this.collections = rows.collections();
        this.context = rows.context();
        this.cluster = context.batch().cluster();
        this.memoryLeft = STEPS_PER_BATCH * context.rows().stepRows() * RowDelta.ROW_OVERHEAD_BYTES;
    }

    void decide(ReplicaDraft replica, Loaded loaded, ReplicaRequest.SpoolRows request) {
        LargeCollection collection = collections.of(replica, request.key(), loaded.object());
        Spools spools = collection.local().spools();
        Spool spool = spools.get(request.spool());
        int stored = spool == null ? 0 : spool.stored();
        Refusal refusal = request.index() > stored
                ? Refusal.BEHIND
                : request.index() == stored ? accept(replica, collection, request) : null;
        if (refusal != null) {
            draft.refuse(loaded, refusal);
            return;
        }

        proceed(replica, collection);
        reply(loaded, spools, spools.get(request.spool()));
    }

    /// Takes the next page of a spool. A spool of one page is merged at once if possible.
    private @Nullable Refusal accept(
            ReplicaDraft replica, LargeCollection collection, ReplicaRequest.SpoolRows request) {
        Spools spools = collection.local().spools();
        RowDelta page = request.page();
        if (request.index() == 0) {
            spools.all().stream()
                    .filter(earlier -> earlier.id().hasSameRouteAs(request.spool()) && !earlier.mustMerge())
                    .forEach(spools::remove);
        }

        // The gateway has not fetched the rows that it held already, so the other replicas must have those too.
        RowDelta passedOn = page.withBase(collection.version().newest());
        if (request.index() == 0 && !page.hasMore()) {
            Refusal refusal = merge(replica, collection, page, request.askedAt());
            if (refusal != null && !isInterrupted(refusal)) {
                return refusal;
            } else if (refusal != null) {
                spools.append(request.spool(), page, context.now().wallMillis());
            }
        } else if (context.batch().hasRefusal(Refusal.DISK_FULL)) {
            return Refusal.DISK_FULL;
        } else {
            spools.append(request.spool(), page, context.now().wallMillis());
        }
        passOn(request, passedOn);
        return null;
    }

    private void passOn(ReplicaRequest.SpoolRows request, RowDelta page) {
        if (!isOwn(request.spool())
                || !context.batch().features().has(Feature.SPOOLS)
                || !context.rules().safeguards().has(Safeguard.SPOOL_ON_ALL_REPLICAS)) {
            return;
        }
        int partition = request.routing().partition();
        var copy = new ReplicaRequest.SpoolRows(
                new Routing(Routing.NO_REPLY, partition, request.routing().epoch()),
                request.key(),
                request.spool(),
                request.index(),
                page,
                ReplicaRequest.Merge.UNASKED);
        for (NodeId other : cluster.replicasOf(partition).nodes()) {
            if (!other.equals(cluster.self()) && cluster.isReachable(other)) {
                draft.sendAfterDurable(other, copy);
            }
        }
    }

    private boolean isOwn(Spool.Id spool) {
        return spool.gateway().equals(cluster.self());
    }

    /// @param spool null if it has been merged at once
    private void reply(Loaded loaded, Spools spools, @Nullable Spool spool) {
        Spool.State state = spool == null ? Spool.State.MERGED : spool.state();
        switch (state) {
            case RECEIVING, MERGED -> draft.replyStored(loaded, StoredObject.ABSENT);
            case MERGING ->
                draft.replyAfterDurable(
                        loaded.from(),
                        new ReplicaReply.Postponed(loaded.request().routing().correlation()));
            case STALLED, FAILED -> draft.refuse(loaded, Refusal.BEHIND);
        }
        if (spool != null && (state == Spool.State.MERGED || state == Spool.State.FAILED)) {
            spools.remove(spool);
        }
    }

    /// Continues to merge the spools that have all their pages, and discards those that will never get them.
    void proceed(ReplicaDraft replica, LargeCollection collection) {
        Spools spools = collection.local().spools();
        for (Spool before : spools.all()) {
            Spool spool =
                    before.mustMerge() && collection.isReplica() ? mergePages(replica, collection, before) : before;
            if (!collection.isReplica() || (!spool.mustMerge() && isUseless(spool))) {
                spools.remove(spool);
            }
        }
    }

    private boolean isUseless(Spool spool) {
        return (spool.state() != Spool.State.RECEIVING && !isOwn(spool.id()))
                || !cluster.linked()
                        .ids()
                        .contains(new ClusterId(
                                spool.id().sourceHigh(), spool.id().sourceLow()))
                || context.now().wallMillis() - spool.changedMillis() > Spool.IDLE_MILLIS_MAX;
    }

    private Spool mergePages(ReplicaDraft replica, LargeCollection collection, Spool begun) {
        Spools spools = collection.local().spools();
        // The clock of a replica that is being refilled does not show yet what its cluster has deleted.
        if (context.batch().hasRefusal(Refusal.BOOTSTRAPPING)) {
            return begun;
        }

        Spool spool = begun;
        while (spool.mustMerge() && memoryLeft > 0) {
            RowDelta page = spools.nextPage(spool);
            if (page == null) {
                return spools.put(spool.with(Spool.State.FAILED));
            }
            memoryLeft -= page.memoryBytes();
            // Keys may have been purged since the page was fetched.
            Refusal refusal = merge(replica, collection, withoutKnownRows(page, replica), ReplicaRequest.Merge.UNASKED);
            if (refusal != null) {
                return spools.put(spool.with(stateAfter(refusal)));
            }
            spool = spools.onMerged(spool, context.now().wallMillis());
        }
        return spool;
    }

    private Spool.State stateAfter(Refusal refusal) {
        if (isInterrupted(refusal)) {
            return Spool.State.MERGING;
        }
        return refusal == Refusal.DISK_FULL || refusal == Refusal.ROTTEN ? Spool.State.STALLED : Spool.State.FAILED;
    }

    /// Returns whether the batch had room for only a part of a page.
    private boolean isInterrupted(Refusal refusal) {
        return refusal == Refusal.BEHIND && rows.merge().hasFreedTooMuch();
    }

    /// Leaves out the rows that have arrived in another way meanwhile.
    private static RowDelta withoutKnownRows(RowDelta page, ReplicaDraft replica) {
        PartitionClock clock = replica.state().clock();
        Map<Key, StoredObject> unknown = new LinkedHashMap<>(page.rows());
        unknown.values().removeIf(row -> row.siblings().stream().allMatch(event -> clock.covers(event.dot())));
        return new RowDelta(page.head(), unknown, page.applied(), page.base(), page.reached(), page.hasMore());
    }

    private @Nullable Refusal merge(ReplicaDraft replica, LargeCollection collection, RowDelta page, long askedAt) {
        int partition = replica.state().partition();
        var routing = new Routing(Routing.NO_REPLY, partition, cluster.epochOf(partition));
        return rows.mergePage(
                replica, collection, new ReplicaRequest.MergeRows(routing, collection.owner(), 0, page, askedAt), true);
    }
}
