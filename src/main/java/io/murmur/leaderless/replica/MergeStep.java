package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.CountChange;
import io.murmur.leaderless.replica.event.DigestChange;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.Changes;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.UnseenBySender;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides the requests that merge an object from another replica into this replica. Replication and repair both use
/// such a merge, so a merge is never deduplicated by operation id. This class also restores damaged rows.
///
/// A merge is refused if the disk has no space for the change, if it would bring back a purged value ([PurgeRule]),
/// if it is a delta whose base state is missing, or if its result exceeds the [RepairLimit].
final class MergeStep {

    /// The number of dots up to which a linear search is used instead of a set.
    private static final int LINEAR_SEARCH_MAX = 8;

    /// The limit on the bytes of values that merges of rows remove in one batch. A small message can remove many
    /// large values, and each of them must be read first.
    private static final long FREED_BYTES_MAX = 32 << 20;

    private final BatchDraft draft;
    private final LargeCollections collections;
    private final NamespaceSource namespaces;
    private final ReplicaLimits limits;
    private final Safeguards safeguards;
    private final boolean isDiskFull;
    private final boolean acceptsRemovals;
    private final ObjectMerge objectMerge;
    private long freedBytes;

    MergeStep(
            BatchDraft draft,
            LargeCollections collections,
            NamespaceSource namespaces,
            ReplicaLimits limits,
            Safeguards safeguards,
            LaneCommand.Handle batch) {
        this.isDiskFull = batch.hasRefusal(Refusal.DISK_FULL);
        this.acceptsRemovals = batch.acceptsRemovals();
        this.draft = draft;
        this.collections = collections;
        this.namespaces = namespaces;
        this.limits = limits;
        this.safeguards = safeguards;
        this.objectMerge = new ObjectMerge(safeguards);
    }

    /// Merges a whole object, and acknowledges it once it is durable.
    ///
    /// @param isReplica false on a fallback node. A fallback node accepts events again that it has dropped after a
    ///     handoff
    void decide(ReplicaDraft replica, Loaded loaded, ReplicaRequest.Merge request, boolean isReplica, Now now) {
        boolean acceptsDropped = !isReplica && safeguards.has(Safeguard.FALLBACK_ACCEPTS_AGAIN);
        // Marking the object as requested in the current purge epoch skips the check for purged siblings.
        decide(replica, loaded, acceptsDropped ? request.askedAt(replica.purgeEpoch()) : request, now);
    }

    /// Merges a delta with the same result as if the whole object had arrived. Refuses the delta if this replica
    /// lacks the state on which it is based.
    void mergeDelta(
            ReplicaDraft replica, Loaded loaded, ReplicaRequest.MergeChange request, boolean isReplica, Now now) {
        StoredObject current = draft.objectOf(request.key(), loaded);
        if (Changes.isApplicable(request, current) || !safeguards.has(Safeguard.DELTA_NEEDS_BASE)) {
            decide(replica, loaded, Changes.expand(current, request), isReplica, now);
        } else {
            draft.refuse(loaded, Refusal.BEHIND);
        }
    }

    private void decide(ReplicaDraft replica, Loaded loaded, ReplicaRequest.Merge request, Now now) {
        if (abortIfOldCopy(replica, dotsOf(request.object(), request.applied()))) {
            return;
        }
        if (isDroppedAsDuplicate(replica, request)) {
            draft.replyStored(loaded, StoredObject.ABSENT);
            return;
        }
        StoredObject head = request.key().isElementRow()
                ? collections.objectOf(
                        request.routing().partition(), request.key().owner())
                : null;
        StoredObject current = draft.objectOf(request.key(), loaded);
        if (head != null
                && ElementRows.bringsRemovalAheadOf(head, current, request.object())
                && safeguards.has(Safeguard.REMOVAL_NEEDS_HEAD)) {
            draft.refuse(loaded, Refusal.BEHIND);
            return;
        }
        Merged merged = merge(replica, request, current, head, now);
        // If the key's index row is damaged, the merge must rewrite it even if the object does not change.
        boolean isIndexed = loaded.damage() == null || draft.hasChanged(request.key());
        Refusal refusal = refusalOf(merged, isIndexed);
        if (refusal != null) {
            draft.refuse(loaded, refusal);
            return;
        }
        if (merged.isNew() || !isIndexed) {
            recordMerge(replica, merged.row(), merged.ids(), isIndexed, now);
            if (head != null && !merged.row().after().equals(current)) {
                collections.of(replica, request.key().owner()).announceSums(merged.row(), false);
            }
        }
        // The acknowledgement also reports the siblings of which the sender does not know.
        draft.replyStored(
                loaded,
                UnseenBySender.of(merged.row().before(), merged.row().after(), request.object(), request.applied()));
    }

    /// Merges a head and its rows. Normally either all or none are merged. If the removed values exceed
    /// [#FREED_BYTES_MAX], only the first rows are merged and the request is refused, so each retry makes progress.
    /// If a row is damaged, only the head is merged.
    ///
    /// @return the reason why not all were merged, or null
    @Nullable
    Refusal mergeRows(
            ReplicaDraft replica, ReplicaRequest.MergeRows request, StoredObject head, boolean isReplica, Now now) {
        int partition = request.routing().partition();
        long askedAt = isReplica ? request.askedAt() : replica.purgeEpoch();
        Map<Key, StoredObject> received = new LinkedHashMap<>();
        received.put(request.key(), head);
        received.putAll(request.delta().rows());
        List<Merged> all = new ArrayList<>(received.size());
        Set<Dot> dots = new TreeSet<>();
        for (Map.Entry<Key, StoredObject> object : received.entrySet()) {
            var single =
                    new ReplicaRequest.Merge(request.routing(), object.getKey(), object.getValue(), List.of(), askedAt);
            Merged merged;
            try {
                merged = merge(
                        replica,
                        single,
                        collections.objectOf(partition, single.key()),
                        all.isEmpty() ? null : all.getFirst().row().after(),
                        now);
            } catch (RowStore.Damaged _) {
                // The row cannot be restored until its head is here.
                all.stream()
                        .limit(1)
                        .filter(Merged::isNew)
                        .forEach(ofHead -> recordMerge(replica, ofHead.row(), ofHead.ids(), true, now));
                return Refusal.ROTTEN;
            }
            Refusal refusal =
                    abortIfOldCopy(replica, merged.ids().dots()) ? Refusal.BOOTSTRAPPING : refusalOf(merged, true);
            if (refusal != null) {
                return refusal;
            }
            dots.addAll(merged.ids().dots());
            all.add(merged);
            freedBytes += Math.max(
                    0, merged.row().before().valueBytes() - merged.row().after().valueBytes());
            if (hasFreedTooMuch()) {
                break;
            }
        }
        boolean isWhole = all.size() == received.size();
        List<Dot> applied = isWhole ? request.delta().applied() : List.of();
        if (abortIfOldCopy(replica, applied)) {
            return Refusal.BOOTSTRAPPING;
        }
        if (all.stream().noneMatch(Merged::wasSeenBefore)) {
            applied.stream().filter(dot -> !replica.state().clock().covers(dot)).forEach(dots::add);
        }
        for (Merged merged : all) {
            RowChange row = applied.isEmpty() ? merged.row() : merged.row().withProvenance(Provenance.Source.SENT, now);
            if (!row.after().equals(row.before())) {
                // Changes of rows are never retried, so only the operations in the head are remembered.
                recordMerge(
                        replica,
                        row,
                        new NewIds(
                                List.of(),
                                row.key().isElementRow()
                                        ? List.of()
                                        : merged.ids().operations()),
                        true,
                        now);
                if (row.key().isElementRow()) {
                    StoredObject sent = Objects.requireNonNull(received.get(row.key()));
                    collections
                            .of(replica, request.key())
                            .announceSums(row, ElementRows.correctsCount(row.after(), sent));
                }
            }
        }
        if (!dots.isEmpty()) {
            draft.recordDots(
                    partition, List.copyOf(dots), namespaces.of(request.key()).synced());
        }
        return isWhole ? null : Refusal.BEHIND;
    }

    /// Returns whether [#mergeRows] has reached the limit of this batch.
    boolean hasFreedTooMuch() {
        return freedBytes > FREED_BYTES_MAX;
    }

    /// A merge that has not been recorded yet.
    ///
    /// @param refusal why it must not be recorded, or null
    private record Merged(
            RowChange row,
            NewIds ids,
            boolean wasSeenBefore,
            @Nullable Refusal refusal) {
        boolean isNew() {
            return !ids.dots().isEmpty()
                    || !ids.operations().isEmpty()
                    || !row.after().equals(row.before());
        }
    }

    /// @param head the head of an element row, and null for any other object
    private Merged merge(
            ReplicaDraft replica,
            ReplicaRequest.Merge request,
            StoredObject current,
            @Nullable StoredObject head,
            Now now) {
        StoredObject received =
                head == null ? request.object() : ElementRows.withoutDeleted(head, request.object(), safeguards);
        StoredObject kept = head == null ? current : ElementRows.withoutDeleted(head, current, safeguards);
        List<Sibling> purgedSiblings = seenBefore(replica, current, received, request.askedAt());
        StoredObject accepted = PurgeRule.without(purgedSiblings, received);
        Refusal refusal = null;
        if (PurgeRule.wouldResurrectValue(purgedSiblings, received, now.wallMillis())) {
            refusal = Refusal.SEEN_BEFORE;
        } else if (head != null && ElementRows.isAheadOf(head, accepted) && safeguards.has(Safeguard.ROW_NEEDS_HEAD)) {
            refusal = Refusal.BEHIND;
        }
        RowChange row = new RowChange(
                        request.routing().partition(), request.key(), current, objectMerge.merge(kept, accepted))
                .withProvenance(sourceOf(request), now);
        if (refusal == null && limits.repair().refusesMerge(current, row.after())) {
            // Senders of all versions take this reason to mean that one replica cannot serve one key.
            refusal = Refusal.ROTTEN;
            draft.publishNow(new ReplicaNotice.TooLarge(row.partition(), row.key()));
        }
        List<Dot> dots = dotsOf(request.object(), PurgeRule.appliedWithout(purgedSiblings, request.applied()));
        dots.removeIf(dot -> replica.state().clock().covers(dot));
        return new Merged(
                row,
                new NewIds(dots, newOperations(replica, request.object(), row)),
                !purgedSiblings.isEmpty(),
                refusal);
    }

    private @Nullable Refusal refusalOf(Merged merged, boolean isIndexed) {
        boolean lacksSpace = isDiskFull
                && (merged.isNew() || !isIndexed)
                && !(acceptsRemovals
                        && addsNoValue(merged.row().before(), merged.row().after()));
        return merged.refusal() == null && lacksSpace ? Refusal.DISK_FULL : merged.refusal();
    }

    private void recordMerge(ReplicaDraft replica, RowChange row, NewIds newIds, boolean isIndexed, Now now) {
        if (!isIndexed) {
            DigestChange digest = DigestChange.between(StoredObject.ABSENT, row.after());
            record(
                    replica,
                    row,
                    newIds,
                    new Effects(row.count(), digest, row.after().isKnown()),
                    now);
        } else if (row.after().equals(row.before())) {
            record(replica, row, newIds, new Effects(row.count(), DigestChange.NONE, false), now);
        } else {
            observe(replica, row, newIds, now);
            draft.recordChange(
                    row,
                    newIds.dots(),
                    replica.hybridTime(),
                    newIds.operations(),
                    namespaces.of(row.key()).synced());
            draft.notifyIfPurgeable(row);
        }
    }

    private static boolean addsNoValue(StoredObject before, StoredObject after) {
        return after.siblings().stream().noneMatch(sibling -> sibling.isValue() && !before.holds(sibling.dot()));
    }

    /// Replaces the damaged rows of a key with the merged object of other replicas.
    ///
    /// The damaged rows may have contained an event that the other replicas do not know. This replica may have
    /// acknowledged that event, and it may still be in flight to them. Until that is impossible, the request is
    /// refused. The rows then stay as they are, and the replica does not serve them.
    void restore(ReplicaDraft replica, Loaded loaded, ReplicaRequest.Restore request, Now now) {
        Loaded.Damage damage = draft.hasChanged(request.key()) ? null : loaded.damage();
        if (damage == null) {
            // The rows are intact, or an earlier request of this batch has already rewritten them.
            draft.replyStored(loaded, StoredObject.ABSENT);
            return;
        }
        StoredObject after = request.object();
        List<Dot> dots = dotsOf(after, List.of());
        if (abortIfOldCopy(replica, dots)) {
            return;
        }
        List<Dot> uncoveredDots = new ArrayList<>(damage.dots());
        uncoveredDots.removeIf(request.object().context()::covers);
        if (request.key().isElementRow()) {
            StoredObject head = collections.objectOf(
                    request.routing().partition(), request.key().owner());
            uncoveredDots.removeIf(dot -> dot.counter() <= RowSpan.deletedUpTo(head, dot.actor()));
            after = ElementRows.withoutDeleted(head, after, safeguards);
            if (ElementRows.isAheadOf(head, after)) {
                draft.refuse(loaded, Refusal.BEHIND);
                return;
            }
            if (safeguards.has(Safeguard.RESTORE_DELETED_SUMS)) {
                after = collections
                        .of(replica, request.key().owner())
                        .local()
                        .withDeletedSums(head, request.key(), after, damage.dots());
            }
        }
        if (!uncoveredDots.isEmpty() && !request.isAll() && safeguards.has(Safeguard.RESTORE_ALL_EVENTS)) {
            draft.refuse(loaded, Refusal.ROTTEN);
            return;
        }
        LargeCollection collection =
                uncoveredDots.isEmpty() || request.key().isElementRow() ? null : collections.of(replica, request.key());
        KeyType orphaned = collection == null ? null : collection.local().typeOfValuesBeyond(after);
        if (collection != null && orphaned != null && !collection.corrections().mayCreateEvents()) {
            draft.refuse(loaded, Refusal.ROTTEN);
            return;
        }
        dots.removeIf(dot -> replica.state().clock().covers(dot));
        int partition = request.routing().partition();
        RowChange row = new RowChange(partition, request.key(), StoredObject.ABSENT, after, damage.dots(), null)
                .withProvenance(Provenance.Source.RESTORED, now);
        NewIds newIds = new NewIds(dots, newOperations(replica, after, row));
        CountChange count = CountChange.of(request.key(), damage.isLiving(), after.isAlive());
        long digest = after.isKnown() ? ObjectDigest.contentOf(after) : 0;
        DigestChange digestChange = new DigestChange(true, damage.digest(), digest);
        record(replica, row, newIds, new Effects(count, digestChange, true), now);
        if (!uncoveredDots.isEmpty()) {
            recordLostEvents(partition, request.key(), uncoveredDots);
        }
        if (collection != null && orphaned != null) {
            collection.corrections().replaceLostSpan(orphaned, uncoveredDots);
        }
        if (request.key().isElementRow() && ElementRows.correctsCount(after, request.object())) {
            collections.of(replica, request.key().owner()).corrections().announce(request.key(), List.of());
        }
        draft.replyStored(loaded, StoredObject.ABSENT);
    }

    /// Records and reports that the damaged row held events that no other replica has. The window covers their
    /// operations, but it is unknown which they are, so none of its ids counts as executed any more.
    private void recordLostEvents(int partition, Key key, List<Dot> events) {
        if (safeguards.has(Safeguard.FORGET_OPERATIONS_AFTER_LOST_EVENT)) {
            draft.record(new Recorded(new ReplicaEvent.EventsLost(partition, 0), null, true));
        }
        draft.publishAfterDurable(new ReplicaNotice.EventsLost(partition, key, events));
    }

    /// Returns whether one of the dots proves that this data directory is an old copy. If so, aborts the batch, and
    /// the node stops.
    private boolean abortIfOldCopy(ReplicaDraft replica, List<Dot> dots) {
        for (Dot dot : dots) {
            if (replica.isUnknownOwnEvent(dot)) {
                draft.abort(new ReplicaNotice.RolledBack(replica.state().partition(), dot));
                return true;
            }
        }
        return false;
    }

    /// Returns how the object has reached this replica. Only the node itself sets `askedAt`, on an object that it has
    /// fetched. Only the coordinator of a write lists applied events.
    private static Provenance.Source sourceOf(ReplicaRequest.Merge request) {
        if (request.askedAt() != ReplicaRequest.Merge.UNASKED) {
            return Provenance.Source.FETCHED;
        }
        return request.applied().isEmpty() ? Provenance.Source.BROUGHT : Provenance.Source.SENT;
    }

    /// Returns the siblings in the request that this replica once held and has dropped. The list is empty if this
    /// node asked for the object after its last purge, because such an object may bring them back.
    private List<Sibling> seenBefore(ReplicaDraft replica, StoredObject current, StoredObject received, long askedAt) {
        boolean mayRestorePurged = askedAt == replica.purgeEpoch() || !safeguards.has(Safeguard.REFUSE_SEEN_BEFORE);
        if (mayRestorePurged) {
            return List.of();
        }
        List<Sibling> seen =
                PurgeRule.seenBefore(current, received, replica.state().clock());
        if (safeguards.has(Safeguard.KEEP_EXPIRY_OF_HELD_VALUE)) {
            seen.removeIf(sibling -> !sibling.isValue() && PurgeRule.expiresValueOf(current, sibling));
        }
        return seen;
    }

    /// Returns true only in tests that switch the safeguard off, to show that merges must not be deduplicated.
    private boolean isDroppedAsDuplicate(ReplicaDraft replica, ReplicaRequest.Merge request) {
        return !safeguards.has(Safeguard.MERGE_IGNORES_OPERATION_IDS)
                && request.object().siblings().stream().anyMatch(sibling -> replica.hasSeen(sibling.operation()));
    }

    /// Returns the dots that a message adds to the clock: the applied events, and the siblings of the object.
    private static List<Dot> dotsOf(StoredObject object, List<Dot> applied) {
        List<Dot> dots = new ArrayList<>(applied);
        Collection<Dot> appliedLookup = applied.size() > LINEAR_SEARCH_MAX ? new TreeSet<>(applied) : applied;
        for (Sibling sibling : object.siblings()) {
            if (!appliedLookup.contains(sibling.dot())) {
                dots.add(sibling.dot());
            }
        }
        return dots;
    }

    /// Returns the operation ids in the received object that this replica must add to its window. An operation counts
    /// even if its event was superseded here before it arrived. The sender takes the acknowledgement as a promise
    /// that this replica remembers the operation.
    private static List<OperationId> newOperations(ReplicaDraft replica, StoredObject received, RowChange row) {
        List<OperationId> operations = new ArrayList<>(1);
        for (Dot dot : RowChange.missingFrom(received, row.before())) {
            OperationId operation = Objects.requireNonNull(received.find(dot)).operation();
            if (row.after().holds(dot) || !replica.hasSeenOrForgotten(operation)) {
                operations.add(operation);
            }
        }
        return operations;
    }

    /// The dots and operation ids that are new to this replica.
    private record NewIds(List<Dot> dots, List<OperationId> operations) {}

    /// The effects of a merge on the replica's metadata and rows.
    ///
    /// @param count the change of the number of keys with a value
    /// @param digest the change in the Merkle tree
    /// @param writesRow whether the key's rows are written. Unreadable rows must be overwritten even if no object
    ///     replaces them
    private record Effects(CountChange count, DigestChange digest, boolean writesRow) {}

    /// Makes the replica remember the operations and the timestamps of the new siblings.
    private void observe(ReplicaDraft replica, RowChange row, NewIds newIds, Now now) {
        for (Dot added : row.addedDots()) {
            long timestamp = Objects.requireNonNull(row.after().find(added)).hybridTime();
            replica.hybridTime(
                    HybridTime.observe(replica.hybridTime(), timestamp, now.ownMillis(), limits.clockGuardMillis()));
        }
        newIds.operations().forEach(replica::markSeen);
    }

    private void record(ReplicaDraft replica, RowChange row, NewIds newIds, Effects effects, Now now) {
        observe(replica, row, newIds, now);
        DigestChange digest = effects.digest();
        var event = new ReplicaEvent.ObjectChanged(
                row.partition(),
                row.key().hash(),
                newIds.dots(),
                replica.hybridTime(),
                newIds.operations(),
                effects.count(),
                digest);
        boolean writesRow = effects.writesRow();
        draft.record(new Recorded(
                event, writesRow ? row : null, namespaces.of(row.key()).synced()));
        if (writesRow) {
            draft.notifyIfPurgeable(row);
        }
    }
}
