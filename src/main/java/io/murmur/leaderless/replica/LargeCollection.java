package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.rows.AbandonedCopy;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.HeadMarks;
import io.murmur.leaderless.rows.LocalCollection;
import io.murmur.leaderless.rows.LocalRow;
import io.murmur.leaderless.rows.PendingWork;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.RowNote;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.ElementRule;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One large collection during a batch. It keeps the [LocalCollection] in step with the head and the rows, and collects
/// the new events for the other replicas.
///
/// It also corrects the head, from which `EXISTS`, `SCAN`, purging and size limits learn about the collection. After
/// concurrent removals, no writer may have known that the collection is empty, or how large it is.
final class LargeCollection implements LocalCollection.Source {
    /// The stated size is corrected if it is wrong by more than this fraction.
    private static final int SIZE_TOLERANCE_DIVISOR = 16;

    private static final long SIZE_TOLERANCE_BYTES = 1024;

    private final LargeCollections all;
    private final BatchDraft draft;
    private final ReplicaDraft replica;
    private final Key owner;
    private final ExecuteStep.Context context;
    private final int partition;
    private final Namespace namespace;
    private final LocalCollection local;
    private final boolean wasHiding;

    /// The events of the rows that were complete before this batch.
    private final VersionVector base;

    private final Set<Key> writtenRows = new LinkedHashSet<>();
    private final List<Dot> applied = new ArrayList<>();

    /// The rows that have got a held sum. They are announced at the end, when no command is using the next dots.
    private final Set<Key> rowsWithNewSums = new LinkedHashSet<>();

    private @Nullable VersionVector headBefore;
    private @Nullable StoredObject followedHead;
    private @Nullable StoredObject wholeHead;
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
        RowVersion version = local.version(StoredObject.ABSENT, appliedInPartition());
        this.base = version.complete().intersect(version.newest());
        this.wasHiding = local.isHidingParts();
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

    private boolean isReplica() {
        return context.batch().cluster().isReplica(partition);
    }

    /// The clock of any other node may cover rows that it has handed off.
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
        if (!withSums.equals(before)) {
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
                var progress = new LocalCollection.Progress(base, version().complete(), mayHideParts());
                local.follow(head, progress, namespace.conflict(), wallMillis);
            }
            all.spend(rowsMax -> local.rebuild(this, rowsMax, context.rows().headElements()));
            local.updateTree(this, wallMillis);
        } catch (RowStore.Damaged _) {
            local.invalidateTree();
        }
        return !local.isRebuilding();
    }

    /// Only commands that need no other replica can use an earlier state.
    boolean mayHideParts() {
        return namespace.readQuorum() == 1
                && keepsWritesWhole()
                && !context.batch().hasRefusal(Refusal.BOOTSTRAPPING);
    }

    /// A sloppy quorum promises availability instead, and a fallback node holds only some rows anyway. An earlier
    /// release would never reveal the hidden elements.
    private boolean keepsWritesWhole() {
        return isReplica()
                && !namespace.sloppy()
                && context.batch().features().has(Feature.HIDDEN_WRITES)
                && context.rules().safeguards().has(Safeguard.HIDE_PARTIAL_WRITES);
    }

    /// Returns whether the rows may hold only a part of a write, as of the last [#prepareTree].
    boolean hasPartOfWrite() {
        return !local.awaited().isEmpty() && local.type() != null && keepsWritesWhole() && !awaitsOnlyLostRows();
    }

    /// Returns whether the writers of the awaited rows have lost their data, and all other replicas can be asked.
    boolean awaitsOnlyLostRows() {
        ClusterState cluster = context.batch().cluster();
        VersionVector awaited = local.awaited();
        List<ActorId> writers =
                IntStream.range(0, awaited.size()).mapToObj(awaited::actorAt).toList();
        return !writers.isEmpty()
                && writers.stream().allMatch(writer -> PurgeRule.hasEnded(writer, cluster))
                && cluster.replicasOf(partition).nodes().stream()
                        .allMatch(node -> cluster.isReachable(node)
                                || writers.stream().map(ActorId::node).anyMatch(node::equals));
    }

    /// Returns whether an effect of a program could replace a value that the program has not seen.
    boolean wouldReplaceHidden(Mutation effect) {
        return effect instanceof ElementRule change
                ? !(change instanceof AddToElement) && change.names().stream().anyMatch(local::isHidden)
                : effect.replacesKey() && hasPartOfWrite();
    }

    /// Returns whether the head knows of rows that have not arrived.
    @SuppressWarnings("ReferenceEquality") // Most reads of a batch find the same head.
    boolean awaitsRows() {
        if (!context.rules().safeguards().has(Safeguard.AWAIT_WHOLE_WRITES)) {
            return false;
        }
        StoredObject head = objectOf(owner);
        if (head != wholeHead && version().complete().dominates(HeadMarks.lastRowsOf(head))) {
            wholeHead = head;
        }
        return head != wholeHead;
    }

    /// Makes the head agree with the tree, and returns false if that must be tried again.
    boolean correctHead() {
        KeyType type = prepareTree() ? local.type() : null;
        if (type == null || !isReplica()) {
            return true;
        }
        StoredObject head = objectOf(owner);
        boolean endsEarlier = local.endsAt() != Expiry.NEVER
                && head.rowSpans().stream()
                        .anyMatch(span -> new Element(type, null).equals(span.element())
                                && head.fieldExpiryTimeOf(span) > local.endsAt());
        if (!endsEarlier && !hasWrongSize(head)) {
            return true;
        }
        RowVersion version = version();
        // Without syncs, a power failure makes counters void whose rows other replicas still hold.
        VersionVector arrived =
                namespace.synced() ? version.complete() : version.complete().intersect(version.newest());
        boolean isComplete = HeadMarks.areRowsWithin(arrived, head)
                || !context.rules().safeguards().has(Safeguard.END_ONLY_COMPLETE_COLLECTION);
        if (!isComplete || local.hiddenCount() > 0 || !mayCreateEvents()) {
            return false;
        }
        // The hidden rows of a copy must not keep an empty key in existence.
        if (local.count() == 0
                && (!mayHaveHiddenValues(head) || !RowStage.allIn(head).isEmpty())) {
            createEvent(owner, (event, terms) -> HeadMarks.endRows(head, type, event, terms));
        } else {
            var note = new RowNote(
                    type,
                    local.bytes(),
                    local.endsAt(),
                    local.endsAt() == Expiry.NEVER ? VersionVector.EMPTY : head.context());
            createEvent(owner, (event, terms) -> HeadMarks.note(head, note, event, terms));
        }
        return true;
    }

    boolean mayHaveRows(StoredObject head) {
        return local.isSweeping() || mayHaveHiddenValues(head);
    }

    private boolean mayHaveHiddenValues(StoredObject head) {
        try {
            return local.hasUndeletedValues(head);
        } catch (RowStore.Damaged _) {
            return true;
        }
    }

    /// Only the first replica corrects the size, because replicas count expired fields differently.
    private boolean hasWrongSize(StoredObject head) {
        return Math.abs(head.statedBytes() - local.bytes())
                        > SIZE_TOLERANCE_BYTES + local.bytes() / SIZE_TOLERANCE_DIVISOR
                && context.batch()
                        .cluster()
                        .replicasOf(partition)
                        .nodes()
                        .getFirst()
                        .equals(replica.self().node());
    }

    boolean mayCreateEvents() {
        return isReplica() && context.batch().refusalFor(new Mutation.Delete()) == null;
    }

    /// Adds an empty event to a row, so that the other replicas fetch it. Clocks do not show the sums of deleted
    /// counts.
    void announce(Key row) {
        if (mayCreateEvents()) {
            createEvent(
                    row,
                    (event, terms) -> terms.merge()
                            .applyElementChange(objectOf(row), Sibling::isRemoval, List.of(event.asMarker(terms))));
        }
    }

    /// See [HeadMarks#replaceLostSpan].
    void replaceLostSpan(KeyType type, List<Dot> lost) {
        createEvent(owner, (event, terms) -> HeadMarks.replaceLostSpan(objectOf(owner), type, lost, event, terms));
    }

    private void createEvent(Key key, BiFunction<NewEvents, Terms, StoredObject> change) {
        Now now = context.now();
        replica.hybridTime(HybridTime.next(replica.hybridTime(), now.ownMillis()));
        var event = new NewEvents(List.of(replica.nextDot()), replica.hybridTime());
        OperationId operation = OperationId.ofCorrections(replica.self());
        var terms = new Terms(
                context.rules(),
                namespace.conflict(),
                replica.self(),
                operation,
                Attempt.GENERAL,
                CausalPast.EMPTY,
                now.wallMillis(),
                context.derivesExpiry());
        new DotAssignment(draft, context.namespaces())
                .recordRow(
                        new RowChange(partition, key, objectOf(key), change.apply(event, terms)),
                        event,
                        operation,
                        now);
    }

    void finish() {
        boolean isCorrect = correctHead();
        if (prepareTree() && mayFree) {
            try {
                all.spendOnFreeing(rowsMax -> local.free(this, rowsMax));
                if (abandonedCopyWork() == PendingWork.NOW) {
                    all.spendOnFreeing(this::freeAbandonedCopy);
                }
            } catch (RowStore.Damaged _) {
                // The sweep continues when the row has been restored.
            }
            prepareTree();
        }
        rowsWithNewSums.forEach(this::announce);
        if (wasHiding && !local.isHidingParts() && followedHead != null) {
            // No row may have changed in this batch, but clients must drop what they have cached.
            var unchanged = new RowChange(partition, owner, objectOf(owner), objectOf(owner));
            draft.recordChange(unchanged, List.of(), 0, List.of(), namespace.synced());
        }
        List<LocalRow> changes = local.save(isCorrect ? abandonedCopyWork() : PendingWork.NOW);
        if (!changes.isEmpty() || mustSync) {
            draft.record(
                    new Recorded(new ReplicaEvent.Voted(partition), null, namespace.synced() || mustSync, changes));
        }
    }

    private PendingWork abandonedCopyWork() {
        StoredObject head;
        try {
            head = objectOf(owner);
        } catch (RowStore.Damaged _) {
            return PendingWork.NONE;
        }
        if (!head.hasRows() || AbandonedCopy.unfreedIn(head, replica.self()) == null || !isReplica()) {
            return PendingWork.NONE;
        }
        return AbandonedCopy.isDueIn(head, context.now().wallMillis()) && mayCreateEvents()
                ? PendingWork.NOW
                : PendingWork.LATER;
    }

    private int freeAbandonedCopy(int rowsMax) {
        Sibling stage = Objects.requireNonNull(AbandonedCopy.unfreedIn(objectOf(owner), replica.self()));
        return new AbandonedCopy(owner, stage, local, this::objectOf, this::createEvent).free(rowsMax);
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
