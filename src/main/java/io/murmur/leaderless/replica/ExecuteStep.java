package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ConfirmedSums;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.HeadMarks;
import io.murmur.leaderless.rows.LocalCollection;
import io.murmur.leaderless.rows.ReadOnlyTree;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.CopiedPage;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides one [ReplicaRequest.Execute] or [ReplicaRequest.ExecuteWrite]. The [CommandRunner] executes a program on a
/// [WriteDraft], and applies each effect to it like an ordinary write.
final class ExecuteStep {
    /// A program waits until hidden elements are written to the tree only if there are at most this many. If there
    /// are more, the request is refused, because another replica can execute it sooner.
    private static final int REVEALED_ROWS_MAX = 1_000;

    private final BatchDraft draft;
    private final LargeCollections collections;
    private final ReplicaDraft replica;
    private final Loaded loaded;
    private final Context context;
    private final long correlation;
    private final SortedMap<Key, StoredObject> objects = new TreeMap<>();
    private @Nullable Refusal refusal;

    /// The rows whose counts the program would remove or replace, although it cannot read their values because
    /// their deleted sums are missing.
    private List<Key> takenWithoutSums = List.of();

    /// The circumstances under which a batch is decided.
    record Context(
            NamespaceSource namespaces,
            Terms.Rules rules,
            RowLimits rows,
            RepairLimit repair,
            LaneCommand.Handle batch,
            Now now) {
        /// See [RowLimits#headElements]. Copies and restores ignore the limit on elements. So they switch to rows
        /// once the head exceeds `WriteBudget.ROWS_MAX` siblings, even if `headElements` is 0.
        int headElementsFor(Mutation write, StoredObject head) {
            boolean isUnbounded =
                    write instanceof WriteContent && head.siblings().size() > WriteBudget.ROWS_MAX;
            return !batch.features().has(Feature.LEADERLESS_COMMANDS)
                    ? 0
                    : isUnbounded ? WriteBudget.ROWS_MAX : rows.headElements();
        }

        /// Returns whether a write must be refused, because the history on which it acts is older than a conversion.
        boolean missesCopies(StoredObject head, CausalPast past) {
            return ConversionMark.outdates(head, past.context())
                    && rules.safeguards().has(Safeguard.REFUSE_HISTORY_WITHOUT_COPIES);
        }

        boolean isTooLargeForRepair(Namespace namespace, StoredObject before, StoredObject after) {
            return repair.refuses(namespace, before, after, rules.safeguards());
        }

        boolean confirmsSums() {
            return isEverywhere(Feature.CONFIRMED_SUMS) && rules.safeguards().has(Safeguard.CONFIRM_DELETED_SUMS);
        }

        /// See [LocalCollection.Source#lacksSum]. Release 0.7 confirms no sums, so any sum must do beside it.
        boolean lacksSum(StoredObject head, StoredObject row) {
            return ConfirmedSums.areLackingIn(head, row) && (confirmsSums() || ElementRows.lacksDeletedSum(head, row));
        }

        boolean derivesExpiry() {
            return batch.features().has(Feature.DERIVED_EXPIRY);
        }

        /// Release 0.7 shows the wrong rows of a writer that has more than two spans.
        int expiredSpansMax() {
            return isEverywhere(Feature.SPANS_OF_LIVES) ? Addition.EXPIRED_LIVES_MAX : 1;
        }

        /// Returns whether all members and all linked regions support a feature.
        boolean isEverywhere(Feature feature) {
            for (var linked : batch.cluster().linked().all()) {
                if (!feature.isAvailableAt(linked.level())) {
                    return false;
                }
            }
            return batch.features().has(feature);
        }
    }

    ExecuteStep(BatchDraft draft, LargeCollections collections, ReplicaDraft replica, Loaded loaded, Context context) {
        this.draft = draft;
        this.collections = collections;
        this.replica = replica;
        this.loaded = loaded;
        this.context = context;
        this.correlation = loaded.request().routing().correlation();
    }

    void execute(ReplicaRequest.Execute request, CommandRunner runner) {
        if (!request.isQuery() && repliesAsDuplicate(request.operation())) {
            return;
        }
        for (int i = 0; i < loaded.objects().size(); i++) {
            Key key = request.keys().get(i);
            objects.put(key, draft.objectOf(key, loaded.objects().get(i)));
        }
        var write = newDraft(request.operation(), request.mayAskForTime());
        ReplicaReply obstacle = runner.isBatchFull() || collections.isBatchFull()
                ? new ReplicaReply.Postponed(correlation)
                : prepareCollections(request, write, objects.keySet());
        if (obstacle != null) {
            draft.replyNow(loaded.from(), obstacle);
            return;
        }
        var undeclared = new UndeclaredKeys(draft, collections, replica, context, request, objects);
        Value result = runner.run(request.program(), new ProgramKeys(request, write, undeclared), context.now());
        write.budget().checkNotStopped();
        if (undeclared.isTrial()) {
            draft.replyNow(loaded.from(), new ReplicaReply.NeedsKeys(correlation, undeclared.keys()));
        } else if (!takenWithoutSums.isEmpty()) {
            draft.replyNow(loaded.from(), new ReplicaReply.NeedsRows(correlation, takenWithoutSums));
        } else {
            reply(write, result, false);
        }
    }

    /// Returns why the program must wait for one of its large collections or go to another replica, or null if it can
    /// run.
    private @Nullable ReplicaReply prepareCollections(
            ReplicaRequest.Execute request, WriteDraft write, Collection<Key> keys) {
        List<Key> lackingSums = new ArrayList<>(0);
        for (Key key : keys) {
            if (write.current(key).hasRows()) {
                LargeCollection collection = write.collectionOf(key);
                if (!request.needsWholeWrites() && collection.wholeWrites().awaitsOnlyLostRows()) {
                    collection.local().showParts();
                }
                if (!collection.prepareTree()) {
                    return collection.local().hiddenCount() > REVEALED_ROWS_MAX
                            ? new ReplicaReply.Refused(correlation, Refusal.BEHIND)
                            : new ReplicaReply.Postponed(correlation);
                }
                // A local program may read the earlier state in the tree, unless the awaited rows are lost. Lost
                // rows would keep the other changes hidden until their counters are void. In that case the program
                // first fetches the rows that still exist.
                if (collection.local().isHidingParts()
                        && request.isLocal()
                        && !collection.wholeWrites().awaitsOnlyLostRows()) {
                    continue;
                }
                if (collection.local().spools().isMerging()
                        && collection.wholeWrites().awaitsRows()) {
                    return new ReplicaReply.Postponed(correlation);
                } else if (request.needsWholeWrites()
                        && collection.wholeWrites().awaitsRows()) {
                    return new ReplicaReply.NeedsRows(correlation);
                } else if (collection.wholeWrites().hasPartOfWrite()) {
                    return new ReplicaReply.Refused(correlation, Refusal.BEHIND);
                } else if (request.needsWholeWrites() && fetchesSums()) {
                    lackingSums.addAll(collection.wholeWrites().lackingSums());
                }
            }
        }
        return lackingSums.isEmpty() ? null : new ReplicaReply.NeedsRows(correlation, lackingSums);
    }

    private WriteDraft newDraft(OperationId operation, boolean mayAskForTime) {
        var budget =
                new WriteBudget(!mayAskForTime || !context.batch().features().has(Feature.EXTENDED_TIME));
        return new WriteDraft(collections, replica, context, objects, operation, budget);
    }

    private boolean fetchesSums() {
        return context.rules().safeguards().has(Safeguard.FETCH_DELETED_SUMS);
    }

    void executeWrite(ReplicaRequest.ExecuteWrite request) {
        if (request.firstRound() == null
                && !request.operation().equals(OperationId.CLEANUP)
                && repliesAsDuplicate(request.operation())) {
            return;
        }
        if (collections.isBatchFull()) {
            draft.replyNow(loaded.from(), new ReplicaReply.Postponed(correlation));
            return;
        }
        objects.put(request.key(), draft.objectOf(request.key(), loaded));
        var write = newDraft(request.operation(), request.mayAskForTime());
        Mutation mutation = request.mutation();
        if (mutation instanceof AddToElement increment && request.needsWholeWrites() && fetchesSums()) {
            Key row = ElementRows.keyOf(request.key(), increment.name());
            if (context.lacksSum(write.current(request.key()), write.current(row))) {
                draft.replyNow(loaded.from(), new ReplicaReply.NeedsRows(correlation, List.of(row)));
                return;
            }
        }
        var plain = new PlainWrite(write, request);
        refusal = plain.apply();
        reply(write, plain.result(), request.firstRound() != null);
    }

    private boolean repliesAsDuplicate(OperationId operation) {
        boolean isDuplicate =
                replica.hasSeen(operation) && context.rules().safeguards().has(Safeguard.EXECUTE_ONCE);
        if (isDuplicate) {
            draft.replyNow(loaded.from(), new ReplicaReply.Repeated(correlation, StoredObject.ABSENT, false));
        }
        return isDuplicate;
    }

    private void reply(WriteDraft write, Value result, boolean hasBegun) {
        Refusal reason = refusal == null ? write.refusalOfAll(hasBegun) : refusal;
        if (reason != null) {
            draft.refuse(loaded, reason);
            return;
        }
        Supplier<List<ExecutedKey>> keys = write.record(draft);
        // Even a command without effects may have read changes of this batch, so its reply waits for the disk.
        collections.replyAtEnd(() ->
                draft.replyAfterDurable(loaded.from(), new ReplicaReply.Executed(correlation, result, keys.get())));
    }

    private final class ProgramKeys implements CommandRunner.Keys {
        private final ReplicaRequest.Execute request;
        private final WriteDraft write;
        private final UndeclaredKeys undeclared;

        ProgramKeys(ReplicaRequest.Execute request, WriteDraft write, UndeclaredKeys undeclared) {
            this.request = request;
            this.write = write;
            this.undeclared = undeclared;
        }

        @Override
        public List<Key> declared() {
            return request.keys();
        }

        @Override
        public boolean open(Key key) {
            return undeclared.open(key, _ -> prepareCollections(request, write, List.of(key)) == null);
        }

        @Override
        public boolean isTrial() {
            return undeclared.isTrial();
        }

        @Override
        public boolean claimTime() {
            return write.budget().claimTime();
        }

        @Override
        public boolean areReadOnly() {
            return request.isQuery();
        }

        @Override
        public @Nullable StoredObject objectOf(Key key) {
            return objects.containsKey(key) ? write.current(key) : null;
        }

        @Override
        public CommandRunner.@Nullable Tree treeOf(Key key) {
            LocalCollection local =
                    objects.getOrDefault(key, StoredObject.ABSENT).hasRows()
                            ? write.collectionOf(key).local()
                            : null;
            return local == null || local.type() == null
                    ? null
                    : new ReadOnlyTree(local, write.collectionOf(key), () -> refusal = Refusal.ROTTEN);
        }

        @Override
        public boolean lacksRows(Key key) {
            StoredObject head = objects.getOrDefault(key, StoredObject.ABSENT);
            return head.hasRows()
                    && (write.collectionOf(key).local().hiddenCount() > 0
                            || !HeadMarks.areRowsWithin(
                                    write.collectionOf(key).version().complete(), head));
        }

        @Override
        public boolean mayTake(Key key) {
            return mayTake(key, new Mutation.Delete());
        }

        /// Returns whether the program may apply `effect`. It may not if the effect replaces a count that lacks its
        /// deleted sum. Its increments would be lost or counted twice. The effect is allowed once
        /// all replicas were asked for the sum, because further waiting cannot help.
        private boolean mayTake(Key key, Mutation effect) {
            if (takenWithoutSums.isEmpty()
                    && !request.hasAskedAll()
                    && write.current(key).hasRows()
                    && context.rules().safeguards().has(Safeguard.TAKE_ONLY_KNOWN_COUNTS)) {
                takenWithoutSums = write.collectionOf(key).wholeWrites().lackingSumsReplacedBy(effect);
            }
            return takenWithoutSums.isEmpty();
        }

        @Override
        public CausalPast pastOf(Key key) {
            return write.pastOf(key, false);
        }

        @Override
        public Namespace namespace() {
            return context.namespaces().of(request.keys().getFirst());
        }

        @Override
        public boolean allowsScoreConditions() {
            return context.batch().features().has(Feature.CONDITIONAL_SCORES);
        }

        @Override
        public boolean allowsUndeclaredKeys() {
            return context.batch().features().has(Feature.UNDECLARED_KEYS);
        }

        @Override
        public boolean apply(Key key, Mutation mutation) {
            if (!mayTake(key, mutation)) {
                return false;
            } else if (refusal == null
                    && write.current(key).hasRows()
                    && write.collectionOf(key).wholeWrites().wouldReplaceHidden(mutation)) {
                refusal = Refusal.BEHIND;
            }
            refusal = refusal == null ? write.apply(key, mutation, null) : refusal;
            // A copied value may have expired before it is written here. It then needs no deadline.
            refusal = refusal == Refusal.NO_SUCH_KEY ? null : refusal;
            return refusal == null;
        }

        @Override
        public @Nullable Dot copy(Key key, CopiedPage page) {
            refusal = write.refusalToCopy(key);
            return refusal == null ? write.copy(key, page) : null;
        }

        @Override
        public void discardChanges() {
            write.discard();
        }
    }
}
