package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.rows.RowSender;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.OmittedElements;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Safeguard;
import org.jspecify.annotations.Nullable;

/// Decides the requests with which replicas compare and exchange the rows of a large collection.
record RowsStep(BatchDraft draft, LargeCollections collections, MergeStep merge, ExecuteStep.Context context) {

    void read(ReplicaDraft replica, Loaded loaded, ReplicaRequest.ReadRows request) {
        LargeCollection collection = collections.of(replica, request.key(), loaded.object());
        RowVersion version = collection.version();
        RowVersion known = request.known();
        RowLimits limits = context.rows()
                .forTransfer(collection.namespace(), context.batch().features().has(Feature.HIDDEN_WRITES));
        RowDelta page = known == null
                ? null
                : new RowSender(request.key(), collection.local(), collection::objectOf, limits)
                        .pageAfter(known, version);
        boolean isBehind = !request.seen().isEmpty()
                && (context.batch().cluster().isJoining(request.routing().partition())
                        || !replica.state().clock().withoutGaps().dominates(request.seen()));
        if (known != null && page == null) {
            draft.refuse(loaded, Refusal.BEHIND);
        } else {
            draft.replyAfterDurable(
                    loaded.from(),
                    new ReplicaReply.RowsHeld(
                            request.routing().correlation(), request.step(), version, isBehind, page));
        }
    }

    /// Updates the tree before and after a page is merged. If the page holds only a part of a write, its changes
    /// are hidden. Without these updates, the other writes of the batch would be hidden with them.
    private static void separateWrites(LargeCollection collection) {
        if (collection.wholeWrites().mayHideParts()) {
            collection.prepareTree();
        }
    }

    /// Merges the head, and then the rows. A replica that has missed earlier rows merges them too, or it could never
    /// catch up with a busy collection. Its version then shows that it is not complete.
    void merge(ReplicaDraft replica, Loaded loaded, ReplicaRequest.MergeRows request, boolean isReplica) {
        LargeCollection collection = collections.of(replica, request.key(), loaded.object());
        Refusal refusal = mergePage(replica, collection, request, isReplica);
        if (refusal != null) {
            draft.refuse(loaded, refusal);
            return;
        }

        long correlation = request.routing().correlation();
        draft.replyAfterDurable(
                loaded.from(),
                context.batch().hasRefusal(Refusal.BOOTSTRAPPING)
                        ? new ReplicaReply.Refused(correlation, Refusal.BOOTSTRAPPING)
                        : new ReplicaReply.RowsHeld(correlation, request.step(), collection.version(), false, null));
    }

    /// Like [#merge], but without a reply. Returns why the page was not merged, or null.
    @Nullable
    Refusal mergePage(
            ReplicaDraft replica, LargeCollection collection, ReplicaRequest.MergeRows request, boolean isReplica) {
        RowDelta delta = request.delta();
        separateWrites(collection);
        StoredObject head = OmittedElements.expand(delta.head(), collection.objectOf(request.key()));
        Refusal refusal =
                head == null ? Refusal.BEHIND : merge.mergeRows(replica, request, head, isReplica, context.now());
        if (refusal != null) {
            return refusal;
        }

        boolean hasBase = collection.version().complete().dominates(delta.base())
                || !context.rules().safeguards().has(Safeguard.ROWS_NEED_BASE);
        if (hasBase && !delta.hasMore()) {
            collection.local().markComplete(delta.reached());
        }
        separateWrites(collection);
        return null;
    }
}
