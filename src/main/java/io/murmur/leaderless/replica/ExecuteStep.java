package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides one [ReplicaRequest.Execute]. The [CommandRunner] executes the program on a private copy of its keys, and
/// applies each effect to that copy like an ordinary write. The batch then gets all changes, or none.
final class ExecuteStep implements CommandRunner.Keys {

    private final BatchDraft draft;
    private final ReplicaDraft replica;
    private final Loaded loaded;
    private final ReplicaRequest.Execute request;
    private final Context context;

    private final Map<Key, StoredObject> objectsBefore = new TreeMap<>();
    private final Map<Key, StoredObject> changedObjects = new TreeMap<>();
    private final Map<Key, List<Dot>> newDots = new TreeMap<>();
    /// The keys that have exceeded the limit of elements on the way. Only their final size counts.
    private final Set<Key> overfilled = new TreeSet<>();

    private long lastCounter;
    private long hybridTime;
    private @Nullable Refusal refusal;

    /// The circumstances under which a batch executes its programs.
    record Context(NamespaceSource namespaces, Terms.Rules rules, LaneCommand.Handle batch, Now now) {}

    ExecuteStep(
            BatchDraft draft, ReplicaDraft replica, Loaded loaded, ReplicaRequest.Execute request, Context context) {
        this.draft = draft;
        this.replica = replica;
        this.loaded = loaded;
        this.request = request;
        this.context = context;
        this.lastCounter = replica.lastCounter();
        this.hybridTime = replica.hybridTime();
    }

    void decide(CommandRunner runner) {
        long correlation = request.routing().correlation();
        if (replica.hasSeen(request.operation()) && context.rules().safeguards().has(Safeguard.EXECUTE_ONCE)) {
            draft.replyNow(loaded.from(), new ReplicaReply.Repeated(correlation, StoredObject.ABSENT, false));
            return;
        } else if (runner.isBatchFull()) {
            draft.replyNow(loaded.from(), new ReplicaReply.Postponed(correlation));
            return;
        }
        for (int i = 0; i < loaded.objects().size(); i++) {
            Key key = request.keys().get(i);
            objectsBefore.put(key, draft.objectOf(key, loaded.objects().get(i)));
        }
        Value result = runner.run(request.program(), this, context.now());
        if (refusal == null && overfilled.stream().anyMatch(this::hasGrownTooLarge)) {
            refusal = Refusal.TOO_MANY_ELEMENTS;
        }
        if (refusal != null) {
            draft.refuse(loaded, refusal);
        } else {
            // Even a command without effects may have read changes of this batch, so its reply waits for the disk.
            draft.replyAfterDurable(loaded.from(), new ReplicaReply.Executed(correlation, result, recordChanges()));
        }
    }

    private boolean hasGrownTooLarge(Key key) {
        return sizeOf(changedObjects.get(key))
                > Math.max(context.rules().elementsMax(), sizeOf(objectsBefore.get(key)));
    }

    private int sizeOf(@Nullable StoredObject object) {
        return object == null
                ? 0
                : CollectionView.namesOf(object, context.now().wallMillis()).size();
    }

    private List<ExecutedKey> recordChanges() {
        if (!changedObjects.isEmpty()) {
            replica.useCountersUpTo(lastCounter);
            replica.hybridTime(hybridTime);
            replica.markSeen(request.operation());
        }
        DotAssignment assignment = new DotAssignment(draft, context.namespaces());
        List<ExecutedKey> keys = new ArrayList<>(objectsBefore.size());
        objectsBefore.forEach((key, before) -> {
            StoredObject after = changedObjects.getOrDefault(key, before);
            List<Dot> dots = newDots.get(key);
            List<Dot> applied = dots == null
                    ? List.of()
                    : assignment.recordRow(
                            new RowChange(request.routing().partition(), key, before, after),
                            new NewEvents(dots, hybridTime),
                            request.operation(),
                            context.now());
            keys.add(new ExecutedKey(key, after, applied, before.context()));
        });
        return keys;
    }

    @Override
    public List<Key> declared() {
        return request.keys();
    }

    @Override
    public @Nullable StoredObject objectOf(Key key) {
        return changedObjects.getOrDefault(key, objectsBefore.get(key));
    }

    @Override
    public Namespace namespace() {
        return context.namespaces().of(request.keys().getFirst());
    }

    @Override
    public boolean apply(Key key, Mutation mutation) {
        StoredObject current = Objects.requireNonNull(objectOf(key));
        CausalPast past = CreateEventStep.localPast(current, mutation);
        // A context cannot cover an event that this replica has not created yet. If it does, it belongs elsewhere.
        refusal = past.context().counterOf(replica.self()) > lastCounter
                ? Refusal.FOREIGN_CONTEXT
                : context.batch().refusalFor(mutation);
        if (!mutation.replacesKey()
                && replica.mayHaveHandedOff(key, current, context.batch().cluster())) {
            refusal = Refusal.NOT_AN_OWNER;
        }
        // The limits of a key are checked only in a first attempt.
        refusal = refusal == null ? mutation.refusalOf(current, termsOf(Attempt.FIRST, past)) : refusal;
        if (refusal == Refusal.TOO_MANY_ELEMENTS) {
            overfilled.add(key);
            refusal = null;
        } else if (refusal != null) {
            return false;
        }
        Attempt attempt = mutation.attemptAfterRead(current);
        List<Dot> dots = new ArrayList<>();
        for (int count = mutation.events(attempt); count > 0; count--) {
            dots.add(new Dot(replica.self(), ++lastCounter));
        }
        hybridTime = HybridTime.next(hybridTime, context.now().ownMillis());
        changedObjects.put(
                key,
                mutation.applyTo(current, new NewEvents(dots, hybridTime), termsOf(attempt, past))
                        .after());
        newDots.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(dots);
        return true;
    }

    private Terms termsOf(Attempt attempt, CausalPast past) {
        return new Terms(
                context.rules(),
                namespace().conflict(),
                replica.self(),
                request.operation(),
                attempt,
                past,
                context.now().wallMillis());
    }

    @Override
    public void discardChanges() {
        changedObjects.clear();
        newDots.clear();
    }
}
