package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.rows.Spools;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Quorums;
import java.util.List;

/// Copies a [Spool] from the gateway to the other replicas, and lets them merge it once a majority has all pages.
/// Repair spreads what is merged in pieces, so the region must be able to finish without the gateway and the link.
///
/// 1. The gateway passes on each page as it arrives. After the last one, it asks how many pages each replica has.
/// 2. It sends a replica the pages that it has missed, one at a time.
/// 3. When enough replicas have all pages, it tells them to merge. A replica that misses this message merges when the
///    head reaches it ([Spools#mergeThoseBegunElsewhere]).
///
/// If the replicas make no progress, the spool fails, and a later pull fetches the collection again.
final class SpoolQuorum {

    private static final long REPEAT_MILLIS = 500;
    private static final int REPEATS_MAX = 20;

    private final BatchDraft draft;
    private final LargeCollection collection;
    private final Spools spools;
    private final Routing routing;
    private final ClusterState cluster;
    private final long wallMillis;

    /// False while a member runs a release without spools. The gateway then merges alone.
    private final boolean isShared;

    SpoolQuorum(BatchDraft draft, LargeCollection collection, Routing ofRequest, ExecuteStep.Context context) {
        this.draft = draft;
        this.collection = collection;
        this.spools = collection.local().spools();
        this.routing = new Routing(Routing.NO_REPLY, ofRequest.partition(), ofRequest.epoch());
        this.cluster = context.batch().cluster();
        this.wallMillis = context.now().wallMillis();
        this.isShared = context.batch().features().has(Feature.SPOOLS)
                && context.rules().safeguards().has(Safeguard.SPOOL_ON_ALL_REPLICAS);
    }

    /// Returns a page for the other replicas. The gateway has not fetched the rows that it held already, so they must
    /// have those too.
    ReplicaRequest.SpoolRows copyOf(Spool.Id spool, int index, RowDelta page) {
        RowDelta based = page.withBase(collection.version().newest());
        return new ReplicaRequest.SpoolRows(
                routing, collection.owner(), spool, index, based, ReplicaRequest.Merge.UNASKED);
    }

    /// Does nothing unless this node is the gateway.
    void passOn(ReplicaRequest.SpoolRows copy) {
        if (copy.spool().gateway().equals(cluster.self())) {
            others().forEach(other -> draft.sendAfterDurable(other, copy));
        }
    }

    /// Asks the other replicas about a spool that has just got its last page.
    void begin(Spool spool) {
        if (!decide(spool)) {
            others().forEach(other -> ask(other, spool));
        }
    }

    /// Repeats the requests if no replica has made progress for a while.
    void askAgain(Spool spool) {
        // The wall clock may have been set back.
        if (decide(spool) || Math.abs(wallMillis - spool.changedMillis()) < REPEAT_MILLIS) {
            return;
        }
        if (spool.copies().repeats() >= REPEATS_MAX) {
            spools.put(spool.with(Spool.State.FAILED));
        } else {
            Spool repeated = spools.put(spool.with(spool.copies().repeated(), wallMillis));
            others().forEach(other -> ask(other, repeated));
        }
    }

    void onHeldByReplica(Spool before, NodeId replica, int pages) {
        // Otherwise each repeated request would add a further stream of pages.
        if (before.copies().pages().getOrDefault(replica, -1) < pages) {
            Spool spool = spools.put(before.with(before.copies().with(replica, pages), wallMillis));
            if (!decide(spool)) {
                ask(replica, spool);
            }
        }
    }

    void onHeldByGateway(ReplicaRequest.SpoolHeld held) {
        Spool spool = spools.get(held.spool());
        if (!held.isMerging()) {
            draft.sendAfterDurable(
                    held.spool().gateway(), held(held.spool(), spool == null ? 0 : spool.stored(), false));
        } else if (spool != null && spool.state() == Spool.State.WHOLE) {
            spools.put(spool.with(Spool.State.MERGING));
        } else if (spool != null && spool.state() == Spool.State.RECEIVING) {
            spools.remove(spool);
        }
    }

    /// Begins the merge if enough replicas have the spool, or lets it fail if too few are reachable. Returns false if
    /// the spool must wait.
    private boolean decide(Spool spool) {
        List<NodeId> replicas = cluster.replicasOf(routing.partition()).nodes();
        int reachable = 1 + others().size();
        // A namespace that accepts writes without a majority also accepts them from a link.
        int needed = Math.min(
                Quorums.majorityOf(replicas.size()),
                Math.max(reachable, collection.namespace().writeQuorum()));
        long holders = 1
                + replicas.stream()
                        .filter(replica -> spool.copies().pages().getOrDefault(replica, 0) == spool.stored())
                        .count();
        if (!isShared || holders >= needed) {
            spools.put(spool.with(Spool.State.MERGING));
            others().forEach(other -> draft.sendAfterDurable(other, held(spool.id(), spool.stored(), true)));
            return true;
        } else if (reachable < needed) {
            spools.put(spool.with(Spool.State.FAILED));
            return true;
        }
        return false;
    }

    /// Sends a replica the next page that it is known to lack, and asks how many it has then.
    private void ask(NodeId replica, Spool spool) {
        Integer pages = spool.copies().pages().get(replica);
        if (pages != null && pages >= spool.stored()) {
            return;
        }
        RowDelta page = pages == null ? null : spools.page(spool, pages);
        if (pages != null && page != null) {
            draft.sendAfterDurable(replica, copyOf(spool.id(), pages, page));
        }
        draft.sendAfterDurable(replica, held(spool.id(), spool.stored(), false));
    }

    private ReplicaRequest.SpoolHeld held(Spool.Id spool, int pages, boolean isMerging) {
        return new ReplicaRequest.SpoolHeld(routing, collection.owner(), spool, pages, isMerging);
    }

    /// Returns the other replicas that can take pages.
    private List<NodeId> others() {
        return cluster.replicasOf(routing.partition()).nodes().stream()
                .filter(node -> isShared && !node.equals(cluster.self()) && cluster.isReachable(node))
                .toList();
    }
}
