package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.rows.AbandonedCopy;
import io.murmur.leaderless.rows.ConfirmedSums;
import io.murmur.leaderless.rows.HeadMarks;
import io.murmur.leaderless.rows.LocalCollection;
import io.murmur.leaderless.rows.PendingWork;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.RowNote;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StageVote;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates the events that a replica adds to a [LargeCollection] without a command.
///
/// Most of them correct the head, from which `EXISTS`, `SCAN`, purging and size limits learn about the collection.
/// After concurrent removals, no writer may have known that the collection is empty, or how large it is.
final class CollectionCorrections {
    /// The size in the head is corrected if its error exceeds the real size divided by this number, plus
    /// `SIZE_TOLERANCE_BYTES`.
    private static final int SIZE_TOLERANCE_DIVISOR = 16;

    private static final long SIZE_TOLERANCE_BYTES = 1024;

    private final LargeCollection collection;
    private final LocalCollection local;
    private final BatchDraft draft;
    private final ReplicaDraft replica;
    private final int partition;
    private final ExecuteStep.Context context;

    CollectionCorrections(
            LargeCollection collection, BatchDraft draft, ReplicaDraft replica, ExecuteStep.Context context) {
        this.collection = collection;
        this.local = collection.local();
        this.draft = draft;
        this.replica = replica;
        this.partition = replica.state().partition();
        this.context = context;
    }

    /// Makes the head agree with the tree, and returns false if that must be tried again.
    ///
    /// @param isByCommand whether a command has just removed elements
    boolean correctHead(boolean isByCommand) {
        boolean isCorrect = correctSizeAndEnd(isByCommand);
        return endEmptySpans() && isCorrect;
    }

    /// Ends the spans from which readers would derive a wrong expiry time of the key, because they outlast their
    /// values. Returns false if that must be tried again.
    private boolean endEmptySpans() {
        if (!collection.isReplica() || !context.rules().safeguards().has(Safeguard.END_EMPTY_SPANS)) {
            return true;
        }
        try {
            return outlastingSpans().allMatch(this::endIfEmpty) && noteEndOfHiddenHash();
        } catch (RowStore.Damaged _) {
            // The restore of the row brings the collection here again.
            return true;
        }
    }

    private Stream<Sibling> outlastingSpans() {
        StoredObject head = collection.head();
        List<Sibling> spans = HeadMarks.outlastingSpans(head, context.now().wallMillis());
        return spans.stream()
                .filter(_ -> RowStage.allIn(head).isEmpty()
                        && ConversionMark.allIn(head).isEmpty());
    }

    /// Notes when the last field of a hash expires while another type hides it. A head has room for only one such time.
    private boolean noteEndOfHiddenHash() {
        StoredObject head = collection.head();
        long notedMillis = outlastingSpans()
                .filter(span -> Addition.typeOf(span) == KeyType.HASH)
                .mapToLong(head::fieldExpiryTimeOf)
                .max()
                .orElse(0);
        boolean isNeeded = local.type() != KeyType.HASH
                && notedMillis > context.now().wallMillis()
                && head.rowSpans().stream()
                        .allMatch(span ->
                                Addition.typeOf(span) == KeyType.HASH || head.fieldExpiryTimeOf(span) == Expiry.NEVER);
        long endsAt = isNeeded ? local.hiddenHashEndsAt(collection) : Expiry.NEVER;
        if (endsAt >= notedMillis) {
            return true;
        } else if (!mayCorrect(head)) {
            return false;
        }
        RowNote note = noteOf(head, KeyType.HASH, head.statedBytes(), endsAt);
        createEvent(collection.owner(), (event, terms) -> HeadMarks.note(head, note, event, terms));
        return true;
    }

    private boolean endIfEmpty(Sibling span) {
        StoredObject head = collection.head();
        if (!head.holds(span.dot()) || local.hasUndeletedValues(head, span.dot().actor())) {
            return true;
        } else if (!mayCorrect(head)) {
            return false;
        }
        createEvent(collection.owner(), (event, terms) -> HeadMarks.endSpansOfWriter(head, span, event, terms));
        return true;
    }

    private boolean correctSizeAndEnd(boolean isByCommand) {
        KeyType type = collection.prepareTree() ? local.type() : null;
        if (type == null || !collection.isReplica()) {
            return true;
        }
        StoredObject head = collection.head();
        long endsAt = local.endsAt(
                collection, context.now().wallMillis(), context.rules().safeguards());
        boolean endsEarlier = endsAt != Expiry.NEVER
                && head.rowSpans().stream()
                        .anyMatch(span -> new Element(type, null).equals(span.element())
                                && head.fieldExpiryTimeOf(span) > endsAt);
        if (!endsEarlier && !hasWrongSize(head)) {
            return true;
        }
        if (!mayCorrect(head)) {
            return false;
        }
        // The hidden rows of a copy must not keep an empty key in existence.
        if (local.count() == 0
                && (!collection.mayHaveHiddenValues(head)
                        || !RowStage.allIn(head).isEmpty())) {
            createEvent(collection.owner(), (event, terms) -> HeadMarks.endRows(head, type, isByCommand, event, terms));
        } else {
            RowNote note = noteOf(head, type, local.bytes(), endsAt);
            // The tree still counts the fields that have expired.
            boolean endsKey = isByCommand
                    && (local.count() == 0 || endsAt <= context.now().wallMillis());
            createEvent(
                    collection.owner(),
                    (event, terms) -> endsKey
                            ? HeadMarks.endKey(head, note, event, terms)
                            : HeadMarks.note(head, note, event, terms));
        }
        return true;
    }

    /// @param endsAt the time at which the last element expires, of those that have not expired with the key
    private RowNote noteOf(StoredObject head, KeyType type, long bytes, long endsAt) {
        if (endsAt == Expiry.NEVER) {
            return new RowNote(type, bytes, endsAt, VersionVector.EMPTY);
        }
        var note = new RowNote(type, bytes, endsAt, head.context());
        boolean dependsOnDeadlines =
                HeadMarks.mayHideExpiredRows(head, context.now().wallMillis())
                        && context.isEverywhere(Feature.BOUND_ROW_NOTES)
                        && context.rules().safeguards().has(Safeguard.BIND_NOTE_TO_DEADLINES);
        return dependsOnDeadlines ? note.boundTo(head) : note;
    }

    /// Returns whether this replica has all rows of `head`, and may create an event.
    private boolean mayCorrect(StoredObject head) {
        RowVersion version = collection.version();
        // If writes are not synced, a power failure can make counters void although other replicas still hold their
        // rows.
        VersionVector arrived = collection.namespace().synced()
                ? version.complete()
                : version.complete().intersect(version.newest());
        boolean isComplete = HeadMarks.areRowsWithin(arrived, head)
                || !context.rules().safeguards().has(Safeguard.END_ONLY_COMPLETE_COLLECTION);
        return isComplete && local.hiddenCount() == 0 && mayCreateEvents();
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
        return collection.isReplica() && context.batch().refusalFor(new Mutation.Delete()) == null;
    }

    /// Adds an empty event to a row, so that the other replicas fetch the row. They would not notice otherwise that
    /// it has a new sum of a deleted count, because storing such a sum changes no clock.
    ///
    /// @param confirmed the ends of the deletes for which the event [confirms][ConfirmedSums] the sums
    void announce(Key row, List<Dot> confirmed) {
        if (mayCreateEvents()) {
            StoredObject before = collection.objectOf(row);
            createEvent(row, (event, terms) -> {
                StoredObject marked =
                        terms.merge().applyElementChange(before, Sibling::isRemoval, List.of(event.asMarker(terms)));
                return ConfirmedSums.confirm(before, marked, confirmed, event.first());
            });
        }
    }

    /// See [HeadMarks#replaceLostSpan].
    void replaceLostSpan(KeyType type, List<Dot> lost) {
        createEvent(
                collection.owner(),
                (event, terms) -> HeadMarks.replaceLostSpan(collection.head(), type, lost, event, terms));
    }

    private void createEvent(Key key, BiFunction<NewEvents, Terms, StoredObject> change) {
        Now now = context.now();
        replica.hybridTime(HybridTime.next(replica.hybridTime(), now.ownMillis()));
        var event = new NewEvents(List.of(replica.nextDot()), replica.hybridTime());
        OperationId operation = OperationId.ofCorrections(replica.self());
        var terms = new Terms(
                context.rules(),
                collection.namespace().conflict(),
                replica.self(),
                operation,
                Attempt.GENERAL,
                CausalPast.EMPTY,
                now.wallMillis(),
                context.derivesExpiry(),
                context.expiredSpansMax());
        new DotAssignment(draft, context.namespaces())
                .recordRow(
                        new RowChange(partition, key, collection.objectOf(key), change.apply(event, terms)),
                        event,
                        operation,
                        now);
    }

    PendingWork abandonedCopyWork() {
        StoredObject head;
        try {
            head = collection.head();
        } catch (RowStore.Damaged _) {
            return PendingWork.NONE;
        }
        if (!head.hasRows() || AbandonedCopy.unfreedIn(head, replica.self()).isEmpty() || !collection.isReplica()) {
            return PendingWork.NONE;
        }
        return AbandonedCopy.isDueIn(head, context.now().wallMillis()) && mayCreateEvents() && nextStage(head) != null
                ? PendingWork.NOW
                : PendingWork.LATER;
    }

    int freeAbandonedCopy(int rowsMax) {
        Sibling stage = Objects.requireNonNull(nextStage(collection.head()));
        return new AbandonedCopy(
                        collection.owner(), stage, replica.self(), local, collection::objectOf, this::createEvent)
                .free(rowsMax);
    }

    /// Returns a stage on which this replica may vote, or whose rows it may free.
    private @Nullable Sibling nextStage(StoredObject head) {
        return AbandonedCopy.unfreedIn(head, replica.self()).stream()
                .filter(stage -> stage.isWrittenBy(replica.self())
                        || (AbandonedCopy.ownVoteOn(head, stage, replica.self()) == null
                                ? mayVoteOn(stage)
                                : haveAllVoted(head, stage)))
                .findFirst()
                .orElse(null);
    }

    /// A spool may hold the last page of the copy.
    private boolean mayVoteOn(Sibling stage) {
        ClusterState cluster = context.batch().cluster();
        return PurgeRule.hasEnded(stage.dot().actor(), cluster)
                && local.spools().all().stream().allMatch(spool -> spool.state() == Spool.State.MERGED)
                && context.isEverywhere(Feature.STAGE_VOTES);
    }

    private boolean haveAllVoted(StoredObject head, Sibling stage) {
        ClusterState cluster = context.batch().cluster();
        List<NodeId> voters = StageVote.allIn(head, stage).stream()
                .map(vote -> vote.dot().actor().node())
                .toList();
        return cluster.replicasOf(partition).move() == null
                && cluster.linked().areSettled(partition)
                && voters.containsAll(cluster.replicasOf(partition).nodes())
                && voters.containsAll(cluster.linked().replicasOf(partition).keySet());
    }
}
