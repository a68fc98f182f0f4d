package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.rows.HeadConversion;
import io.murmur.leaderless.rows.HeadMarks;
import io.murmur.leaderless.rows.RowEdit;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.rows.StagedCopy;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.ConvertHead;
import io.murmur.leaderless.value.change.CopiedPage;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.collection.ElementRule;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The private copy of the objects that one program or one write of rows changes. The batch gets all changes, or none.
final class WriteDraft implements RowEdit.Draft {
    private final WriteBudget budget;
    private final LargeCollections collections;
    private final ReplicaDraft replica;
    private final ExecuteStep.Context context;
    private final Namespace namespace;
    private final OperationId operation;

    /// The declared keys.
    private final Map<Key, StoredObject> objectsBefore;

    private final Map<Key, StoredObject> changedObjects = new TreeMap<>();
    private final Map<Key, List<Dot>> newDots = new LinkedHashMap<>();
    private final Map<Key, Long> collectionBytes = new TreeMap<>();
    private final Map<Key, RowEdit> edits = new TreeMap<>();

    /// The keys that have exceeded the limit on elements at some point during the program. Only their final size is
    /// checked.
    private final Set<Key> overfilled = new TreeSet<>();

    /// The keys to which this draft has added data. They must stay within the [RepairLimit].
    private final Set<Key> filled = new TreeSet<>();

    private long lastCounter;
    private long hybridTime;
    private boolean hasRemoved;

    WriteDraft(
            LargeCollections collections,
            ReplicaDraft replica,
            ExecuteStep.Context context,
            SortedMap<Key, StoredObject> objectsBefore,
            OperationId operation,
            WriteBudget budget) {
        this.collections = collections;
        this.budget = budget;
        this.replica = replica;
        this.context = context;
        this.objectsBefore = objectsBefore;
        this.operation = operation;
        this.namespace = context.namespaces().of(objectsBefore.firstKey());
        this.lastCounter = replica.lastCounter();
        this.hybridTime = replica.hybridTime();
    }

    /// Applies a write, or returns why the whole draft must be dropped.
    ///
    /// @param given the history that the client has seen, or null for all that this replica shows
    @Nullable
    Refusal apply(Key key, Mutation mutation, @Nullable CausalPast given) {
        // An effect that replaces the key may have come from reading it, so it is checked too.
        ClusterState cluster = context.batch().cluster();
        if (replica.mayHaveHandedOff(key, before(key), cluster)
                || (mutation.replacesKey() && replica.mayHaveHandedOffRows(before(key), cluster))) {
            return Refusal.NOT_AN_OWNER;
        }
        hybridTime = HybridTime.next(hybridTime, context.now().ownMillis());
        hasRemoved |= mutation.isRemoval();
        if (!mutation.isRemoval()) {
            filled.add(key);
        }
        RowEdit rows = editOf(key);
        rows.endIfExpired(mutation);
        if (given == null && mutation.replacesKey() && current(key).hasRows()) {
            removeElementsBehindMissingRows(key);
        }
        StoredObject current = current(key);
        CausalPast past = given != null
                ? given
                : mutation.replacesKey() ? pastOf(key, true) : CreateEventStep.localPast(current, mutation);
        // A context cannot cover an event that this replica has not created yet. If it does, it belongs elsewhere.
        Refusal refusal = past.context().counterOf(replica.self()) > lastCounter
                ? Refusal.FOREIGN_CONTEXT
                : context.batch().refusalFor(mutation);
        if (refusal != null) {
            return refusal;
        } else if (mutation.replacesKey() ? missesCopies(key, past) : lacksCopies(key, mutation)) {
            return Refusal.BEHIND;
        }
        return RowEdit.isNeeded(
                        current,
                        mutation,
                        past,
                        context.headElementsFor(mutation, current),
                        context.now().wallMillis())
                ? applyToRows(rows, mutation, past)
                : applyToObject(key, mutation, past);
    }

    /// See [ExecuteStep.Context#missesCopies].
    boolean missesCopies(Key key, CausalPast past) {
        return context.missesCopies(current(key), past);
    }

    private boolean lacksCopies(Key key, Mutation mutation) {
        return mutation instanceof ElementRule
                && current(key).hasRows()
                && context.rules().safeguards().has(Safeguard.CHANGE_NEEDS_SEALED_COPIES)
                && HeadConversion.lacksCopies(
                        current(key), () -> collectionOf(key).version().complete());
    }

    /// See [HeadConversion#apply].
    WriteResult convert(Key key, ConvertHead step) {
        if (!context.batch().features().has(Feature.CONVERTED_HEADS)
                || context.rows().headElements() == 0) {
            return HeadConversion.DONE;
        }
        hybridTime = HybridTime.next(hybridTime, context.now().ownMillis());
        Terms terms = termsOf(Attempt.GENERAL, CausalPast.EMPTY);
        return new HeadConversion(this, key, collectionOf(key).local(), context.rows(), terms).apply(step);
    }

    /// Returns why this replica may not write a page of a copy, or null if it may.
    @Nullable
    Refusal refusalToCopy(Key key) {
        ClusterState cluster = context.batch().cluster();
        return replica.mayHaveHandedOff(key, before(key), cluster) || replica.mayHaveHandedOffRows(before(key), cluster)
                ? Refusal.NOT_AN_OWNER
                : context.batch().refusalToCreate();
    }

    /// See [StagedCopy#apply].
    @Nullable
    Dot copy(Key key, CopiedPage page) {
        budget.admit(page.content());
        filled.add(key);
        hybridTime = HybridTime.next(hybridTime, context.now().ownMillis());
        if (missesCopies(key, page.replaced())) {
            return null;
        } else if (page.start() == null && current(key).hasRows()) {
            collectionOf(key).local().holdSums(page.replaced().context());
        }
        return new StagedCopy(this, key, page, termsOf(Attempt.GENERAL, page.replaced())).apply();
    }

    private void removeElementsBehindMissingRows(Key key) {
        StoredObject head = current(key);
        CausalPast past = pastOf(key, true);
        if (head.siblings().stream().anyMatch(sibling -> HeadMarks.isElementBeyond(past, sibling))
                && context.rules().safeguards().has(Safeguard.DELETE_ELEMENTS_BEHIND_MISSING_ROWS)) {
            change(key, 1, event -> HeadMarks.removeElementsBeyond(past, head, event, termsOf(Attempt.GENERAL, past)));
        }
    }

    WriteBudget budget() {
        return budget;
    }

    RowEdit editOf(Key key) {
        return edits.computeIfAbsent(key, _ -> new RowEdit(this, key));
    }

    private @Nullable Refusal applyToRows(RowEdit rows, Mutation mutation, CausalPast past) {
        budget.admit(mutation);
        Refusal refusal = rows.refusalOf(mutation);
        if (refusal == null) {
            rows.apply(mutation, past);
        }
        return refusal;
    }

    private @Nullable Refusal applyToObject(Key key, Mutation mutation, CausalPast past) {
        StoredObject current = current(key);

        Terms terms = termsOf(Attempt.GENERAL, past);
        Refusal refusal = mutation.refusalOf(current, terms);
        if (refusal == Refusal.TOO_MANY_ELEMENTS) {
            overfilled.add(key);
        } else if (refusal != null) {
            return refusal;
        }
        change(key, mutation.events(), events -> mutation.applyTo(current, events, terms));
        return null;
    }

    /// Returns the history of a key that this replica can show to a reader.
    ///
    /// @param includesGaps whether the history also covers the visible rows that follow missing ones, and the rows
    ///     of the same writes that have not arrived yet
    CausalPast pastOf(Key key, boolean includesGaps) {
        StoredObject head = current(key);
        if (!head.hasRows()) {
            return head.past();
        }
        LargeCollection collection = collectionOf(key);
        RowVersion stored = collection.version();
        VersionVector rest =
                collection.wholeWrites().hasPartOfWrite() ? collection.local().awaited() : VersionVector.EMPTY;
        return HeadMarks.pastOf(
                head,
                stored.complete()
                        .merge(includesGaps ? stored.newest().merge(rest) : VersionVector.EMPTY)
                        .raisedTo(replica.self(), lastCounter));
    }

    /// Returns why the changes must be dropped although each was allowed, or null.
    ///
    /// @param hasBegun whether the fast route has already stored the write
    @Nullable
    Refusal refusalOfAll(boolean hasBegun) {
        if (overfilled.stream()
                .anyMatch(key -> sizeOf(current(key)) > Math.max(context.rules().elementsMax(), sizeOf(before(key))))) {
            return Refusal.TOO_MANY_ELEMENTS;
        }
        return !hasBegun && changedObjects.keySet().stream().anyMatch(this::isTooLargeForRepair)
                ? Refusal.TOO_MANY_ELEMENTS
                : null;
    }

    private boolean isTooLargeForRepair(Key key) {
        return filled.contains(key.owner()) && context.isTooLargeForRepair(namespace, before(key), current(key));
    }

    private int sizeOf(StoredObject object) {
        return CollectionView.namesOf(object, context.now().wallMillis()).size();
    }

    LargeCollection collectionOf(Key key) {
        return collections.of(replica, key, before(key));
    }

    private StoredObject before(Key key) {
        StoredObject declared = key.isElementRow() ? null : objectsBefore.get(key);
        return declared != null
                ? declared
                : collections.objectOf(replica.state().partition(), key);
    }

    @Override
    public StoredObject current(Key key) {
        StoredObject changed = changedObjects.get(key);
        if (changed == null && key.isElementRow() && !collections.isLoaded(key)) {
            budget.onLoaded(key, before(key));
        }
        return changed != null ? changed : before(key);
    }

    @Override
    public void change(Key key, int count, Function<NewEvents, StoredObject> change) {
        NewEvents events = nextEvents(count);
        lastCounter += count;
        StoredObject after = change.apply(events);
        if (key.isElementRow()) {
            budget.onChanged(before(key), changedObjects.get(key), after);
            Key owner = key.owner();
            collectionBytes.put(
                    owner,
                    Math.max(
                            0,
                            bytesOf(owner) + after.valueBytes() - current(key).valueBytes()));
        } else if (!after.hasRows()) {
            collectionBytes.remove(key);
        }
        changedObjects.put(key, after);
        newDots.computeIfAbsent(key, _ -> new ArrayList<>(count)).addAll(events.dots());
    }

    /// Returns the events that the next change would get.
    private NewEvents nextEvents(int count) {
        List<Dot> dots = new ArrayList<>(count);
        while (dots.size() < count) {
            dots.add(new Dot(replica.self(), lastCounter + 1 + dots.size()));
        }
        return new NewEvents(dots, hybridTime);
    }

    @Override
    public StoredObject withHeldSums(Key owner, StoredObject row) {
        return row.isKnown() ? collectionOf(owner).local().withHeldSums(current(owner), row) : row;
    }

    @Override
    public long lastCounter() {
        return lastCounter;
    }

    @Override
    public long bytesOf(Key owner) {
        return collectionBytes.computeIfAbsent(
                owner,
                _ -> current(owner).hasRows()
                        ? collectionOf(owner).bytes()
                        : current(owner).valueBytes());
    }

    @Override
    public Terms termsOf(Attempt attempt, CausalPast past) {
        return new Terms(
                context.rules(),
                namespace.conflict(),
                replica.self(),
                operation,
                attempt,
                past,
                context.now().wallMillis(),
                context.derivesExpiry(),
                context.expiredSpansMax());
    }

    void discard() {
        changedObjects.clear();
        newDots.clear();
        collectionBytes.clear();
    }

    /// Adds the changes to the batch, and returns a supplier of the resulting state of each declared key. Call the
    /// supplier only after the batch has finished its large collections.
    Supplier<List<ExecutedKey>> record(BatchDraft draft) {
        if (!changedObjects.isEmpty()) {
            replica.useCountersUpTo(lastCounter);
            replica.hybridTime(hybridTime);
            replica.markSeen(operation);
        }
        if (objectsBefore.size() > 1 && !context.batch().cluster().linked().isEmpty()) {
            var moves = new ProgramMoves();
            changedObjects.forEach((key, after) -> moves.onChanged(key, before(key), after));
            moves.mark(replica.state().partition(), changedObjects, newDots);
        }
        Set<Key> large = new TreeSet<>();
        // The rows are recorded in the order of their dots, so that the clock has few gaps on the way.
        for (Key key : newDots.keySet()) {
            if (key.isElementRow()) {
                record(key, draft);
                large.add(key.owner());
            }
        }
        List<ExecutedKey> keys = new ArrayList<>(objectsBefore.size());
        objectsBefore.forEach((key, before) -> {
            keys.add(new ExecutedKey(key, current(key), record(key, draft), before.context()));
            if (before.hasRows() || current(key).hasRows()) {
                large.add(key);
            }
        });
        for (Key key : large) {
            LargeCollection collection = collectionOf(key);
            // The next command of the batch must find the key gone if this one has removed its last element.
            if (hasRemoved) {
                collection.corrections().correctHead(true);
            }
        }
        return () -> keys.stream()
                .map(key -> large.contains(key.key())
                        ? new ExecutedKey(
                                key.key(),
                                key.object(),
                                key.applied(),
                                key.before(),
                                collectionOf(key.key()).result())
                        : key)
                .toList();
    }

    private List<Dot> record(Key key, BatchDraft draft) {
        List<Dot> dots = newDots.get(key);
        return dots == null
                ? List.of()
                : new DotAssignment(draft, context.namespaces())
                        .recordRow(
                                new RowChange(replica.state().partition(), key, before(key), current(key)),
                                new NewEvents(dots, hybridTime),
                                operation,
                                context.now());
    }
}
