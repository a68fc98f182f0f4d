package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.rows.ConfirmedSums;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.LocalCollection;
import io.murmur.leaderless.rows.LocalRow;
import io.murmur.leaderless.rows.PendingWork;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One large collection during a batch. It keeps the [LocalCollection] in step with the head and the rows, and collects
/// the new events for the other replicas.
final class LargeCollection implements LocalCollection.Source {
    private final LargeCollections all;
    private final BatchDraft draft;
    private final ReplicaDraft replica;
    private final Key owner;
    private final ExecuteStep.Context context;
    private final int partition;
    private final Namespace namespace;
    private final LocalCollection local;
    private final WholeWrites wholeWrites;
    private final CollectionCorrections corrections;
    private final boolean wasHiding;

    /// The events of the rows that were complete before this batch.
    private final VersionVector base;

    private final Set<Key> writtenRows = new LinkedHashSet<>();
    private final List<Dot> applied = new ArrayList<>();

    /// The rows to which this batch has added a sum from `HeldSums`. Each gets an event that announces the sum.
    /// These events are created at the end of the batch, when no command is using the next dots.
    private final Set<Key> rowsWithNewSums = new LinkedHashSet<>();

    private @Nullable VersionVector headBefore;
    private @Nullable StoredObject followedHead;
    private ExecutedKey.@Nullable Rows result;
    private boolean mayFree;

    /// Whether the head has a new [ConversionMark]. Its writer relies on this replica to remember the copies, even with
    /// `durability = os`.
    private boolean mustSync;

    LargeCollection(
            LargeCollections all, BatchDraft draft, ReplicaDraft replica, Key owner, ExecuteStep.Context context) {
        this.all = all;
        this.draft = draft;
        this.replica = replica;
        this.owner = owner;
        this.context = context;
        this.partition = replica.state().partition();
        this.namespace = context.namespaces().of(owner);
        this.local = new LocalCollection(context.batch().store(), partition, owner);
        this.wholeWrites = new WholeWrites(this, partition, context);
        this.corrections = new CollectionCorrections(this, draft, replica, context);
        RowVersion version = local.version(StoredObject.ABSENT, appliedInPartition());
        this.base = version.complete().intersect(version.newest());
        this.wasHiding = local.isHidingParts();
    }

    Key owner() {
        return owner;
    }

    Namespace namespace() {
        return namespace;
    }

    StoredObject head() {
        return objectOf(owner);
    }

    WholeWrites wholeWrites() {
        return wholeWrites;
    }

    CollectionCorrections corrections() {
        return corrections;
    }

    LocalCollection local() {
        return local;
    }

    /// Returns the size of the elements. The tree knows only some of them while it is rebuilt.
    long bytes() {
        return local.isRebuilding() || local.hiddenCount() > 0
                ? Math.max(local.bytes(), objectOf(owner).bytesWithRows())
                : local.bytes();
    }

    boolean isReplica() {
        return context.batch().cluster().isReplica(partition);
    }

    /// Returns the events of the partition that this replica has applied without a gap. Returns none on a node that
    /// is not a replica, because its clock may cover rows that it has handed off.
    private VersionVector appliedInPartition() {
        return isReplica()
                ? replica.state().clock().withoutGaps().raisedTo(replica.self(), replica.lastCounter())
                : VersionVector.EMPTY;
    }

    RowVersion version() {
        return local.version(objectOf(owner), appliedInPartition());
    }

    @Override
    public StoredObject objectOf(Key key) {
        return all.objectOf(partition, key);
    }

    @Override
    public void sweep(Key key) {
        StoredObject before = objectOf(key);
        StoredObject withSums = local.withHeldSums(objectOf(owner), before);
        if (!withSums.equals(before) || !confirmableByHeldSums(withSums).isEmpty()) {
            rowsWithNewSums.add(key);
        }
        var row = new RowChange(
                partition,
                key,
                before,
                ElementRows.withoutDeleted(
                        objectOf(owner), withSums, context.rules().safeguards()));
        if (!row.after().equals(before)) {
            draft.recordChange(row, List.of(), 0, List.of(), namespace.synced());
            draft.notifyIfPurgeable(row);
        }
    }

    @Override
    public boolean lacksSum(StoredObject head, StoredObject row) {
        return context.lacksSum(head, row);
    }

    private List<Dot> confirmableByHeldSums(StoredObject row) {
        return context.confirmsSums() ? local.confirmableByHeldSums(head(), row) : List.of();
    }

    /// Tells the other replicas what this one knows about the deleted sums of a row that it has just merged. Call
    /// this before the merged events count as complete.
    ///
    /// @param correctsSender whether the sender lacks one of these sums
    void announceSums(RowChange merged, boolean correctsSender) {
        List<Dot> confirmed = context.confirmsSums()
                ? ConfirmedSums.confirmable(head(), merged.after(), count -> hasSumAtDelete(merged.before(), count))
                : List.of();
        if (correctsSender || !confirmed.isEmpty()) {
            corrections.announce(merged.key(), confirmed);
        }
    }

    /// Returns whether an earlier row of this replica has all deleted increments of a cut count, and no later one.
    private boolean hasSumAtDelete(StoredObject row, Sibling count) {
        Dot end = ConfirmedSums.endOfDelete(head(), count);
        long last = row.context().counterOf(end.actor());
        if (last == 0 || last > end.counter() || !count.includes(new Dot(end.actor(), last))) {
            return false;
        }
        // A deleted collection forgets how far it was complete, so the clock must cover the rest.
        long known = Math.max(last, version().complete().counterOf(end.actor()));
        return draft.clockOf(replica).missingOf(end.actor()).upTo(end.counter()).max() <= known;
    }

    private void announceHeldSums() {
        while (!rowsWithNewSums.isEmpty()) {
            rowsWithNewSums.forEach(row -> corrections.announce(row, confirmableByHeldSums(objectOf(row))));
            rowsWithNewSums.clear();
            // The tree lists the rows with unconfirmed sums.
            prepareTree();
        }
    }

    /// Lets this batch free deleted rows. A batch that only reads does not, because that would bypass the lane's
    /// pacing.
    void allowFreeing() {
        mayFree = true;
    }

    void onChanged(RowChange row, ReplicaEvent event) {
        allowFreeing();
        boolean isRow = row.key().isElementRow();
        if (isRow) {
            local.onRowChanged(row.key(), row.before(), row.after(), row.staleDots());
        } else if (!row.staleDots().isEmpty()) {
            local.onHeadRestored();
        } else {
            List<Sibling> changed = new ArrayList<>(siblingsOf(row.before(), row.removedDots()));
            changed.addAll(siblingsOf(row.after(), row.addedDots()));
            local.onHeadChanged(row.before(), row.after(), changed);
            mustSync |= changed.stream().anyMatch(sibling -> sibling.part() instanceof ConversionMark)
                    && context.rules().safeguards().has(Safeguard.SYNC_CONVERSION_STEPS);
        }
        if (event instanceof ReplicaEvent.Purged && !isReplica()) {
            local.markIncomplete();
        }
        if (event instanceof ReplicaEvent.ObjectChanged changed
                && !changed.applied().isEmpty()
                && replica.isUnknownToState(changed.applied().getFirst())) {
            applied.addAll(changed.applied());
            if (isRow) {
                writtenRows.add(row.key());
            } else if (headBefore == null) {
                headBefore = row.before().context();
            }
        }
    }

    private static List<Sibling> siblingsOf(StoredObject object, List<Dot> dots) {
        return dots.stream()
                .map(dot -> Objects.requireNonNull(object.find(dot)))
                .toList();
    }

    /// Brings the tree up to date, and returns false if that takes further batches.
    @SuppressWarnings("ReferenceEquality") // Most reads of a batch find the same head.
    boolean prepareTree() {
        long wallMillis = context.now().wallMillis();
        try {
            StoredObject head = objectOf(owner);
            if (head != followedHead || local.mustFollow()) {
                followedHead = head;
                var progress = new LocalCollection.Progress(base, version().complete(), wholeWrites.mayHideParts());
                local.follow(head, progress, namespace.conflict(), wallMillis);
            }
            all.spend(rowsMax -> local.rebuild(this, rowsMax, context.rows().headElements()));
            local.updateTree(this, wallMillis);
        } catch (RowStore.Damaged _) {
            local.invalidateTree();
        }
        return !local.isRebuilding();
    }

    boolean mayHaveRows(StoredObject head) {
        return local.isSweeping() || mayHaveHiddenValues(head);
    }

    boolean mayHaveHiddenValues(StoredObject head) {
        try {
            return local.hasUndeletedValues(head);
        } catch (RowStore.Damaged _) {
            return true;
        }
    }

    void finish() {
        boolean isCorrect = corrections.correctHead(false);
        if (prepareTree() && mayFree) {
            try {
                all.spendOnFreeing(rowsMax -> local.free(this, rowsMax));
                if (corrections.abandonedCopyWork() == PendingWork.NOW) {
                    all.spendOnFreeing(corrections::freeAbandonedCopy);
                }
            } catch (RowStore.Damaged _) {
                // The sweep continues when the row has been restored.
            }
            prepareTree();
        }
        if (followedHead != null) {
            local.spools()
                    .mergeThoseBegunElsewhere(
                            followedHead.context(), replica.self().node(), wholeWrites::awaitsRows);
        }
        announceHeldSums();
        if (wasHiding && !local.isHidingParts() && followedHead != null) {
            // No row may have changed in this batch, but clients must drop what they have cached.
            var unchanged = new RowChange(partition, owner, objectOf(owner), objectOf(owner));
            draft.recordChange(unchanged, List.of(), 0, List.of(), namespace.synced());
        }
        List<LocalRow> changes = local.save(isCorrect ? corrections.abandonedCopyWork() : PendingWork.NOW);
        if (!changes.isEmpty() || mustSync) {
            draft.record(
                    new Recorded(new ReplicaEvent.Voted(partition), null, namespace.synced() || mustSync, changes));
        }
    }

    /// Returns what the other replicas must hold before a command of this batch is answered.
    ExecutedKey.Rows result() {
        if (result == null) {
            RowVersion version = version();
            Map<Key, StoredObject> rows = new LinkedHashMap<>();
            writtenRows.forEach(key -> rows.put(key, objectOf(key)));
            VersionVector reached =
                    isReplica() ? base.raisedTo(replica.self(), version.newest().counterOf(replica.self())) : base;
            result = new ExecutedKey.Rows(
                    version,
                    applied.isEmpty() ? null : new RowDelta(objectOf(owner), rows, applied, base, reached, false),
                    Objects.requireNonNullElse(headBefore, version.head()));
        }
        return result;
    }
}
