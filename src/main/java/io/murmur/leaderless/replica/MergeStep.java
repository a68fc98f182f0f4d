package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.leaderless.replica.event.CountChange;
import io.murmur.leaderless.replica.event.DigestChange;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.Changes;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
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
import java.util.List;
import java.util.TreeSet;

/// Decides one merge. It is refused only if the disk has no room for the change. It is never deduplicated, since
/// replication and repair are the same thing.
final class MergeStep {

    private static final int FEW = 8;

    private final BatchDraft draft;
    private final NamespaceSource namespaces;
    private final ReplicaLimits limits;
    private final Safeguards safeguards;
    private final boolean diskFull;
    private final boolean takesRemovals;
    private final ObjectMerge merge;

    MergeStep(
            BatchDraft draft,
            NamespaceSource namespaces,
            ReplicaLimits limits,
            Safeguards safeguards,
            LaneCommand.Handle batch) {
        this.diskFull = batch.isClosedBy(Refusal.DISK_FULL);
        this.takesRemovals = batch.takesRemovals();
        this.draft = draft;
        this.namespaces = namespaces;
        this.limits = limits;
        this.safeguards = safeguards;
        this.merge = new ObjectMerge(safeguards);
    }

    /// @param isReplica whether this is a replica's replica: whoever stands in for one takes in again what it has
    ///     dropped
    void step(ReplicaDraft replica, Loaded loaded, ReplicaRequest.Merge request, boolean isReplica, Now now) {
        boolean takesAgain = !isReplica && safeguards.has(Safeguard.STAND_IN_AGAIN);
        step(replica, loaded, takesAgain ? request.askedAt(replica.purgeEpoch()) : request, now);
    }

    /// Merges what a write has changed, as if the whole object had come.
    void change(ReplicaDraft replica, Loaded loaded, ReplicaRequest.MergeChange request, boolean isReplica, Now now) {
        StoredObject current = draft.objectOf(request.key(), loaded);
        if (Changes.isEnough(request, current) || !safeguards.has(Safeguard.CHANGE_WHAT_IS_KNOWN)) {
            step(replica, loaded, Changes.wholeFor(current, request), isReplica, now);
        } else {
            draft.refuse(loaded, Refusal.BEHIND);
        }
    }

    private void step(ReplicaDraft replica, Loaded loaded, ReplicaRequest.Merge request, Now now) {
        if (isOldCopy(replica, dotsOf(request.object(), request.applied()))) {
            return;
        }
        if (isDroppedAsRepetition(replica, request)) {
            draft.replyStored(loaded, StoredObject.ABSENT);
            return;
        }
        StoredObject current = draft.objectOf(request.key(), loaded);
        List<Sibling> seen = seenBefore(replica, current, request);
        if (PurgeRule.wouldComeBack(seen, request.object(), now.wallMillis())) {
            draft.refuse(loaded, Refusal.SEEN_BEFORE);
            return;
        }
        List<Dot> dots = dotsOf(request.object(), PurgeRule.appliedWithout(seen, request.applied()));
        StoredObject after = merge.merge(current, PurgeRule.without(seen, request.object()));
        RowChange row =
                new RowChange(request.routing().partition(), request.key(), current, after).by(wayOf(request), now);
        dots.removeIf(dot -> replica.state().clock().covers(dot));
        List<OperationId> operations = newOperations(replica, request.object(), row);
        boolean isIndexed = loaded.damage() == null || draft.hasChanged(request.key());
        if (!dots.isEmpty() || !operations.isEmpty() || !after.equals(current) || !isIndexed) {
            if (diskFull && !(takesRemovals && addsNoValue(current, after))) {
                draft.refuse(loaded, Refusal.DISK_FULL);
                return;
            }
            DigestChange digest = DigestChange.between(isIndexed ? current : StoredObject.ABSENT, after);
            boolean isSameRow = digest.before() == digest.after() && after.equals(current);
            record(replica, row, new News(dots, operations), new Effects(row.count(), digest, !isSameRow), now);
        }
        draft.replyStored(loaded, UnseenBySender.of(after, request.object(), request.applied()));
    }

    private static boolean addsNoValue(StoredObject before, StoredObject after) {
        return after.siblings().stream().noneMatch(sibling -> sibling.isValue() && !before.holds(sibling.dot()));
    }

    /// Lets what other replicas hold take the place of rows that are not as they were written. Of the events
    /// that had a place in them, one that the others do not know may still be on its way to them, acknowledged
    /// by this replica: until that cannot be any more, the rows stay as they are, and nothing of them is shown.
    void restore(ReplicaDraft replica, Loaded loaded, ReplicaRequest.Restore request, Now now) {
        Loaded.Damage damage = draft.hasChanged(request.key()) ? null : loaded.damage();
        if (damage == null) {
            draft.replyStored(loaded, StoredObject.ABSENT);
            return;
        }
        StoredObject after = request.object();
        List<Dot> dots = dotsOf(after, List.of());
        if (isOldCopy(replica, dots)) {
            return;
        }
        List<Dot> unknown = new ArrayList<>(damage.dots());
        unknown.removeIf(dot -> after.context().covers(dot));
        if (!unknown.isEmpty() && !request.isAll() && safeguards.has(Safeguard.RESTORE_WHAT_LIVED)) {
            draft.refuse(loaded, Refusal.ROTTEN);
            return;
        }
        dots.removeIf(dot -> replica.state().clock().covers(dot));
        int partition = request.routing().partition();
        RowChange row = new RowChange(partition, request.key(), StoredObject.ABSENT, after, damage.dots(), null)
                .by(Provenance.Way.RESTORED, now);
        News news = new News(dots, newOperations(replica, after, row));
        CountChange count =
                new CountChange(request.key().database(), (after.isAlive() ? 1 : 0) - (damage.isLiving() ? 1 : 0));
        long digest = after.isKnown() ? ObjectDigest.contentOf(after) : 0;
        DigestChange change = new DigestChange(true, damage.digest(), digest);
        record(replica, row, news, new Effects(count, change, true), now);
        if (!unknown.isEmpty()) {
            lose(partition, request.key(), unknown, now);
        }
        draft.replyStored(loaded, StoredObject.ABSENT);
    }

    private void lose(int partition, Key key, List<Dot> events, Now now) {
        if (safeguards.has(Safeguard.FORGET_WITH_WHAT_IS_LOST)) {
            long forgottenUpTo = OperationId.firstSequenceAt(now.ownMillis());
            draft.record(new Recorded(new ReplicaEvent.EventsLost(partition, forgottenUpTo), null, true));
        }
        draft.publishAfterDurable(new ReplicaNotice.EventsLost(partition, key, events));
    }

    private boolean isOldCopy(ReplicaDraft replica, List<Dot> dots) {
        for (Dot dot : dots) {
            if (replica.isBehind(dot)) {
                draft.giveUp(new ReplicaNotice.RolledBack(replica.state().partition(), dot));
                return true;
            }
        }
        return false;
    }

    /// Only who sends a write accounts for events, and only a node itself knows what it has asked for.
    private static Provenance.Way wayOf(ReplicaRequest.Merge request) {
        if (request.askedAt() != ReplicaRequest.Merge.UNASKED) {
            return Provenance.Way.FETCHED;
        }
        return request.applied().isEmpty() ? Provenance.Way.BROUGHT : Provenance.Way.SENT;
    }

    /// What would come back without having been asked for since the last purge.
    private List<Sibling> seenBefore(ReplicaDraft replica, StoredObject current, ReplicaRequest.Merge request) {
        boolean isAllowed = request.askedAt() == replica.purgeEpoch() || !safeguards.has(Safeguard.REFUSE_SEEN_BEFORE);
        return isAllowed
                ? List.of()
                : PurgeRule.seenBefore(
                        current, request.object(), replica.state().clock());
    }

    private boolean isDroppedAsRepetition(ReplicaDraft replica, ReplicaRequest.Merge request) {
        return !safeguards.has(Safeguard.MERGE_IGNORES_OPERATION_IDS)
                && request.object().siblings().stream().anyMatch(sibling -> replica.hasSeen(sibling.operation()));
    }

    /// The dots a message accounts for.
    private static List<Dot> dotsOf(StoredObject object, List<Dot> applied) {
        List<Dot> dots = new ArrayList<>(applied);
        Collection<Dot> named = applied.size() > FEW ? new TreeSet<>(applied) : applied;
        for (Sibling sibling : object.siblings()) {
            if (!named.contains(sibling.dot())) {
                dots.add(sibling.dot());
            }
        }
        return dots;
    }

    /// The operations this message shows and this replica would not remember otherwise. One that was superseded here
    /// before it came counts too: whoever offers it takes the acknowledgement for a memory of it.
    private static List<OperationId> newOperations(ReplicaDraft replica, StoredObject shown, RowChange row) {
        List<OperationId> operations = new ArrayList<>(1);
        for (Sibling sibling : shown.siblings()) {
            boolean known = row.before().holds(sibling.dot())
                    || (!row.after().holds(sibling.dot()) && replica.hasSeenOrForgotten(sibling.operation()));
            if (!known) {
                operations.add(sibling.operation());
            }
        }
        return operations;
    }

    private record News(List<Dot> dots, List<OperationId> operations) {}

    /// What becomes of the count of living keys, of the tree, and whether the rows are written: what cannot be read has
    /// to be, even if there is nothing in its place.
    private record Effects(CountChange count, DigestChange digest, boolean writesRow) {}

    private void record(ReplicaDraft replica, RowChange row, News news, Effects effects, Now now) {
        long time = replica.hybridTime();
        for (Sibling sibling : row.after().siblings()) {
            if (!row.before().holds(sibling.dot())) {
                time = HybridTime.observe(time, sibling.hybridTime(), now.ownMillis(), limits.clockGuardMillis());
            }
        }
        news.operations().forEach(replica::saw);
        replica.hybridTime(time);
        DigestChange digest = effects.digest();
        var event = new ReplicaEvent.ObjectChanged(
                row.partition(), row.key().hash(), news.dots(), time, news.operations(), effects.count(), digest);
        boolean writesRow = effects.writesRow();
        draft.record(new Recorded(
                event, writesRow ? row : null, namespaces.of(row.key()).synced()));
        if (writesRow) {
            draft.noteEnd(row, digest);
        }
    }
}
