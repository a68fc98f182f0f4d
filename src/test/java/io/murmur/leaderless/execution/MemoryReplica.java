package io.murmur.leaderless.execution;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.CopiedPage;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.FailureReplies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The objects of one replica in memory, on which programs run as in a lane. Not thread-safe.
public final class MemoryReplica {

    private static final Namespace NAMESPACE = TestNamespace.active("default", 1, 1);

    private final ActorId actor;
    private final Terms.Rules rules;
    private final TreeMap<Key, StoredObject> objects = new TreeMap<>();
    private @Nullable EngineRunner runner;
    private long counter;
    private long hybridTime;

    public MemoryReplica(long node, Safeguards safeguards) {
        this.actor = new ActorId(new NodeId(node), 1);
        this.rules = new Terms.Rules(100, 10_000, new ObjectMerge(safeguards), safeguards);
    }

    /// Returns the object of the key `k` after these commands.
    public static StoredObject objectAfter(long wallMillis, String... commands) {
        MemoryReplica replica = new MemoryReplica(1, Safeguards.ALL);
        replica.run(wallMillis, commands);
        return replica.objectOf(Key.of("k"));
    }

    /// Returns the objects, which the caller may change.
    public SortedMap<Key, StoredObject> objects() {
        return objects;
    }

    public StoredObject objectOf(Key key) {
        return objects.getOrDefault(key, StoredObject.ABSENT);
    }

    public NewEvents newEvents(int count, long wallMillis) {
        List<Dot> dots = new ArrayList<>();
        while (dots.size() < count) {
            dots.add(new Dot(actor, ++counter));
        }
        hybridTime = HybridTime.next(hybridTime, wallMillis);
        return new NewEvents(dots, hybridTime);
    }

    public Terms termsOf(OperationId operation, Attempt attempt, CausalPast past, long wallMillis) {
        return new Terms(rules, ConflictRule.SIBLINGS, actor, operation, attempt, past, wallMillis);
    }

    /// Merges all objects of another replica, as they arrive in a message.
    public void mergeFrom(MemoryReplica other) {
        other.objects.forEach((key, object) ->
                objects.put(key, rules.merge().merge(objectOf(key), DataTypes.readObject(object.encoded()))));
    }

    /// Executes one command, or several as a transaction. Spaces separate the arguments of a command.
    public Reply run(long wallMillis, String... commands) {
        return run(
                wallMillis,
                Arrays.stream(commands)
                        .map(command -> Request.of(command.split(" ", -1)))
                        .toList());
    }

    public Reply run(long wallMillis, List<Request> commands) {
        var execute = new ClientOperation.Execute(
                TestRunners.keysOf(commands),
                TestRunners.programOf(commands).encode(),
                new OperationId(actor.node().bits(), counter + 1));
        Outcome outcome = execute(execute, wallMillis);
        return outcome instanceof Outcome.Executed executed
                ? ProgramResult.decode(executed.result()).reply()
                : FailureReplies.of(outcome);
    }

    public Outcome execute(ClientOperation.Execute execute, long wallMillis) {
        runner = runner == null ? TestRunners.create(rules.safeguards()) : runner;
        Draft draft = new Draft(execute, wallMillis);
        Value result = runner.run(execute.program(), draft, new Now(0, wallMillis));
        if (draft.refusal != null) {
            return new Outcome.Failed(Failure.fromCreateRefusal(draft.refusal));
        }
        objects.putAll(draft.changed);
        VersionVector context = execute.keys().stream()
                .map(key -> objectOf(key).context())
                .reduce(VersionVector.EMPTY, VersionVector::merge);
        return new Outcome.Executed(result, context, !draft.changed.isEmpty());
    }

    private final class Draft implements CommandRunner.Keys {

        private final ClientOperation.Execute execute;
        private final long wallMillis;
        private final Map<Key, StoredObject> changed = new TreeMap<>();
        private @Nullable Refusal refusal;

        Draft(ClientOperation.Execute execute, long wallMillis) {
            this.execute = execute;
            this.wallMillis = wallMillis;
        }

        @Override
        public boolean open(Key key) {
            return key.slot() == execute.key().slot()
                    && key.database() == execute.key().database();
        }

        @Override
        public boolean isTrial() {
            return false;
        }

        @Override
        public boolean claimTime() {
            return true;
        }

        @Override
        public boolean areReadOnly() {
            return false;
        }

        @Override
        public CommandRunner.@Nullable Tree treeOf(Key key) {
            return null;
        }

        @Override
        public boolean lacksRows(Key key) {
            return false;
        }

        @Override
        public boolean mayTake(Key key) {
            return true;
        }

        @Override
        public CausalPast pastOf(Key key) {
            return objectOf(key).past();
        }

        @Override
        public List<Key> declared() {
            return execute.keys();
        }

        @Override
        public StoredObject objectOf(Key key) {
            return changed.getOrDefault(key, MemoryReplica.this.objectOf(key));
        }

        @Override
        public Namespace namespace() {
            return NAMESPACE;
        }

        @Override
        public boolean allowsScoreConditions() {
            return true;
        }

        @Override
        public boolean allowsUndeclaredKeys() {
            return true;
        }

        @Override
        public boolean apply(Key key, Mutation mutation) {
            StoredObject current = objectOf(key);
            refusal = mutation.refusalOf(
                    current, termsOf(execute.operation(), Attempt.FIRST, current.past(), wallMillis));
            if (refusal == null) {

                Terms terms = termsOf(execute.operation(), Attempt.GENERAL, current.past(), wallMillis);
                changed.put(key, mutation.applyTo(current, newEvents(mutation.events(), wallMillis), terms));
            }
            return refusal == null;
        }

        @Override
        public @Nullable Dot copy(Key key, CopiedPage page) {
            throw new AssertionError("a collection without rows has only one page");
        }

        @Override
        public void discardChanges() {
            changed.clear();
        }
    }
}
