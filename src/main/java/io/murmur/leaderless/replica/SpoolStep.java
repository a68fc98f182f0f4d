package io.murmur.leaderless.replica;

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
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Stores the pages of a large collection that come over a link in a [Spool], and merges them once a quorum of the
/// replicas has them all ([SpoolQuorum]). From then on the replica needs no other node to finish, also after a restart.
/// An instance lives for one batch.
final class SpoolStep {

    /// A batch takes no further page from spools once it has merged this many times `RowLimits.stepRows`.
    private static final long STEPS_PER_BATCH = 2;

    /// How long a gateway keeps a whole spool for which no pull asks, and another replica remembers a merged one.
    private static final long REQUEST_MILLIS_MAX = 30_000;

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
        var quorum = new SpoolQuorum(draft, collection, request.routing(), context);
        Spools spools = collection.local().spools();
        Spool spool = spools.get(request.spool());
        int stored = spool == null ? 0 : spool.stored();
        Refusal refusal = request.index() > stored
                ? Refusal.BEHIND
                : request.index() == stored ? accept(replica, collection, request, quorum) : null;
        if (refusal != null) {
            draft.refuse(loaded, refusal);
            return;
        }

        if (spool != null && awaitsQuorum(spool)) {
            quorum.askAgain(spool);
        }
        boolean isSpooled = spools.get(request.spool()) != null;
        proceed(replica, collection);
        if (isSpooled && spools.get(request.spool()) == null) {
            draft.refuse(loaded, Refusal.BEHIND);
        } else {
            reply(loaded, spools, spools.get(request.spool()));
        }
    }

    void onHeld(ReplicaDraft replica, Loaded loaded, ReplicaRequest.SpoolHeld held) {
        LargeCollection collection = collections.of(replica, held.key(), loaded.object());
        var quorum = new SpoolQuorum(draft, collection, held.routing(), context);
        Spool spool = collection.local().spools().get(held.spool());
        if (!isOwn(held.spool())) {
            quorum.onHeldByGateway(held);
        } else if (spool != null && awaitsQuorum(spool)) {
            quorum.onHeldByReplica(spool, loaded.from(), held.pages());
        }
        proceed(replica, collection);
    }

    /// Takes the next page of a spool. A small change is merged at once, as if a local client had made it.
    private @Nullable Refusal accept(
            ReplicaDraft replica, LargeCollection collection, ReplicaRequest.SpoolRows request, SpoolQuorum quorum) {
        Spools spools = collection.local().spools();
        RowDelta page = request.page();
        VersionVector known = collection.head().context();
        long wallMillis = context.now().wallMillis();
        ReplicaRequest.SpoolRows copy = quorum.copyOf(request.spool(), request.index(), page);
        if (request.index() == 0) {
            spools.all().stream()
                    .filter(earlier ->
                            earlier.id().hasSameRouteAs(request.spool()) && earlier.state() == Spool.State.RECEIVING)
                    .forEach(spools::remove);
        }

        if (request.index() == 0
                && !page.hasMore()
                && page.rows().size() <= context.rows().stepRows()) {
            Refusal refusal = merge(replica, collection, page, request.askedAt());
            if (refusal != null && !isInterrupted(refusal)) {
                return refusal;
            } else if (refusal != null) {
                spools.put(
                        spools.append(request.spool(), page, known, wallMillis).with(Spool.State.MERGING));
            }
            quorum.passOn(copy);
        } else if (context.batch().hasRefusal(Refusal.DISK_FULL)) {
            return Refusal.DISK_FULL;
        } else {
            Spool spool = spools.append(request.spool(), page, known, wallMillis);
            quorum.passOn(copy);
            if (awaitsQuorum(spool)) {
                quorum.begin(spool);
            }
        }
        return null;
    }

    private boolean awaitsQuorum(Spool spool) {
        return isOwn(spool.id()) && spool.state() == Spool.State.WHOLE;
    }

    private boolean isOwn(Spool.Id spool) {
        return spool.gateway().equals(cluster.self());
    }

    /// @param spool null if it has been merged at once
    private void reply(Loaded loaded, Spools spools, @Nullable Spool spool) {
        Spool.State state = spool == null ? Spool.State.MERGED : spool.state();
        switch (state) {
            case RECEIVING, MERGED -> draft.replyStored(loaded, StoredObject.ABSENT);
            case WHOLE, MERGING ->
                draft.replyAfterDurable(
                        loaded.from(),
                        new ReplicaReply.Postponed(loaded.request().routing().correlation()));
            case STALLED, FAILED -> draft.refuse(loaded, Refusal.BEHIND);
        }
        if (spool != null && isOwn(spool.id()) && (state == Spool.State.MERGED || state == Spool.State.FAILED)) {
            spools.remove(spool);
        }
    }

    /// Continues to merge the spools that may be merged, and discards those that never will.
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
        boolean isOwn = isOwn(spool.id());
        boolean awaitsRequest = spool.state() == (isOwn ? Spool.State.WHOLE : Spool.State.MERGED);
        long idleMillisMax = awaitsRequest ? REQUEST_MILLIS_MAX : Spool.IDLE_MILLIS_MAX;
        return (spool.state() == Spool.State.FAILED && !isOwn)
                || !cluster.linked()
                        .ids()
                        .contains(new ClusterId(
                                spool.id().sourceHigh(), spool.id().sourceLow()))
                || context.now().wallMillis() - spool.changedMillis() > idleMillisMax;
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
