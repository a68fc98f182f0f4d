package io.murmur.leaderless.execution;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.encoding.KeyType;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.EffectLog;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.leaderless.rows.ReadOnlyTree;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.storage.rocks.Keys;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Executes the [Program]s of one lane with the engine. Not thread-safe.
///
/// A program blocks its lane. So it has a time limit, and a batch takes no further programs after
/// [#BATCH_MILLIS_MAX].
///
/// A write or a copy of many elements must also succeed on a node that is busy or has just started. Such a program
/// therefore gets a longer time limit, as long as it has done no more work than the largest write needs.
public final class EngineRunner implements CommandRunner {

    private static final long BATCH_MILLIS_MAX = 20;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The range of steps in which a program counts as large, and the factor for its time limit.
    private static final long LARGE_STEPS_MIN = 50_000;

    private static final long LARGE_STEPS_MAX = 200L * ELEMENTS_MAX;
    private static final int LARGE_TIME_FACTOR = 10;

    /// The dependencies of a runner.
    ///
    /// @param engine an engine of its own, because scripts are not thread-safe
    /// @param node provides the subscribers and monitors of this node, and its reply to `INFO`
    /// @param millisMax the time limit of one program
    /// @param nanos returns the monotonic time
    public record Dependencies(
            Engine engine,
            CommandTable table,
            CommandEnvironment node,
            int valueBytesMax,
            int millisMax,
            LongSupplier nanos,
            RandomGenerator random,
            Safeguards safeguards) {}

    private final Dependencies dependencies;
    private long batchNanos;

    public EngineRunner(Dependencies dependencies) {
        this.dependencies = dependencies;
    }

    @Override
    public void beginBatch() {
        batchNanos = 0;
    }

    @Override
    public boolean isBatchFull() {
        return batchNanos > BATCH_MILLIS_MAX * NANOS_PER_MILLI;
    }

    @Override
    public Value run(Value program, Keys keys, Now now) {
        long startNanos = dependencies.nanos().getAsLong();
        Value result;
        try {
            var execution = new Execution(Program.decode(program), keys, now, startNanos);
            result = keys.areReadOnly() ? execution.query() : execution.run().encode();
        } catch (Aborted aborted) {
            result = fail(keys, aborted.reply());
        } catch (CommandDefect defect) {
            result = fail(keys, defect.reply());
        } catch (MalformedBytes malformed) {
            result = fail(keys, Reply.error(malformed.getMessage() + "; nothing was done"));
        } finally {
            // A program that the lane stops with an exception has used its time too.
            batchNanos += dependencies.nanos().getAsLong() - startNanos;
        }
        return result;
    }

    private static Value fail(Keys keys, Reply error) {
        keys.discardChanges();
        return keys.areReadOnly()
                ? new QueryResult(0, Item.NEVER, error).encode()
                : new ProgramResult(List.of(), error).encode();
    }

    /// One program.
    private final class Execution implements VisibleKeys.Source {

        private final Program program;
        private final Keys keys;
        private final Set<Key> declared;
        private final Now now;
        private final long startNanos;
        private final boolean mayOpenKeys;
        private LongSupplier steps = () -> 0;

        Execution(Program program, Keys keys, Now now, long startNanos) {
            this.program = program;
            this.keys = keys;
            this.declared = new TreeSet<>(keys.declared());
            this.now = now;
            this.startNanos = startNanos;
            this.mayOpenKeys =
                    keys.allowsUndeclaredKeys() && program.commands().stream().anyMatch(this::isScriptWithKeys);
        }

        /// A script without keys has no slot.
        private boolean isScriptWithKeys(Request command) {
            CommandFacts facts = dependencies.table().find(command.bytesAt(0));
            return facts != null && facts.group().equals("scripting") && command.size() > 2 && !command.is(2, "0");
        }

        /// Returns an encoded [QueryResult]. For a single key without element rows it returns an empty value,
        /// because the key's object is enough to answer the query.
        Value query() {
            Key first = keys.declared().getFirst();
            if (declared.size() == 1 && treeOf(first) == null) {
                return Value.EMPTY;
            }
            Workspace workspace = newWorkspace(EffectLog.NONE);
            int hits = (int) declared.stream().filter(workspace::has).count();
            long validUntilMillis = workspace.validUntilMillis();
            Reply reply = ContentPage.isRequestedBy(program)
                    ? readPage(first, workspace).toReply()
                    : VisibleKeys.execute(
                            dependencies.engine(),
                            program.commands(),
                            program.isTransaction(),
                            workspace,
                            program.client());
            return new QueryResult(hits, validUntilMillis, reply).encode();
        }

        private ContentPage readPage(Key key, Workspace workspace) {
            StoredObject head = objectOf(key);
            KeyType type = Objects.requireNonNull(head.typeAt(keys.namespace().conflict(), now.wallMillis()));
            return ContentPage.read(
                    program.commands().getFirst(), workspace, key, type, keys, dependencies.safeguards());
        }

        private Workspace newWorkspace(EffectLog effects) {
            var workspace = new Workspace(
                    new VisibleKeys(this, program.commands(), now.wallMillis(), effects),
                    now.wallMillis(),
                    new LaneEnvironment(dependencies.node(), dependencies.table(), program.origin(), keys, mayOpenKeys),
                    dependencies.random(),
                    VisibleKeys.bytesMaxFor(
                            declared.stream().map(this::objectOf).toList(), dependencies.valueBytesMax()));
            steps = workspace::steps;
            return workspace;
        }

        @Override
        public @Nullable StoredKeys treeOf(Key key) {
            return (ReadOnlyTree) keys.treeOf(key);
        }

        ProgramResult run() {
            ContentWrite write = ContentWrite.of(program);
            if (write != null) {
                return new ProgramResult(List.of(), write.applyTo(keys, now.wallMillis()));
            }
            if (program.watched().stream().anyMatch(key -> key.hasChanged(objectOf(key.key()), now.wallMillis()))) {
                return new ProgramResult(List.of(), Replies.NULL_ARRAY);
            }
            var recorder = new EffectRecorder(
                    dependencies.valueBytesMax(),
                    dependencies.safeguards(),
                    keys.allowsScoreConditions(),
                    keys::lacksRows);
            Workspace workspace = newWorkspace(recorder);
            Reply reply = VisibleKeys.execute(
                    dependencies.engine(), program.commands(), program.isTransaction(), workspace, program.client());
            workspace.lookups().showScriptCommands();
            if (program.form() == Program.Form.TRANSACTION_THAT_KEEPS_KEYS
                    && recorder.hasDeleted()
                    && dependencies.safeguards().has(Safeguard.PIPELINE_KEEPS_KEYS)) {
                throw new Aborted("TRYAGAIN", "the commands would delete their key; nothing was done");
            }
            // After a refusal, the replica does not use the result.
            boolean _ = !keys.isTrial()
                    && recorder.mutations().entrySet().stream()
                            .allMatch(entry -> apply(entry.getKey(), entry.getValue()));
            return new ProgramResult(workspace.notices(), reply);
        }

        private boolean apply(Key key, List<Mutation> mutations) {
            for (Mutation mutation : mutations) {
                if (!keys.apply(key, mutation)) {
                    return false;
                }
                // Each mutation copies the key's object, so many of them can take longer than their commands.
                if (mutations.size() > 2) {
                    checkTime();
                }
            }
            return true;
        }

        @Override
        public boolean mayAccess(Key key) {
            if (declared.contains(key)) {
                return true;
            } else if (!mayOpenKeys || !keys.open(key)) {
                return false;
            }
            // This ends the program at once if the key could not be loaded.
            StoredObject _ = objectOf(key);
            dependencies.node().recordUse(key);
            return true;
        }

        @Override
        public StoredObject objectOf(Key key) {
            StoredObject object = keys.objectOf(key);
            if (object == null) {
                throw new Aborted(
                        "TOOLARGE",
                        "the keys of the command are too many or too large to load together; nothing was done");
            }
            return object;
        }

        @Override
        public Namespace namespaceOf(Key key) {
            return keys.namespace();
        }

        @Override
        public void checkTime() {
            long millisMax = dependencies.millisMax();
            if (isLarge()) {
                if (!keys.claimTime()) {
                    throw new Aborted("TRYAGAIN", "the command needs more time; nothing was done");
                }
                millisMax *= LARGE_TIME_FACTOR;
            }
            if (dependencies.nanos().getAsLong() - startNanos > millisMax * NANOS_PER_MILLI) {
                throw new Aborted(
                        "TOOLARGE",
                        "the command has exceeded its limit of " + dependencies.millisMax()
                                + " ms (murmur.commands.leaderless.time-max); nothing was done");
            }
        }

        private boolean isLarge() {
            long spent = steps.getAsLong();
            return spent >= LARGE_STEPS_MIN
                    && spent <= LARGE_STEPS_MAX
                    && (!keys.areReadOnly() || ContentPage.isRequestedBy(program));
        }

        @Override
        public @Nullable Item hiddenRow(Key key) {
            long version = program.origin().functionsVersion();
            return version > 0 && key.equals(HiddenKeys.FUNCTIONS_VERSION) ? Pages.encodeCounter(version) : null;
        }
    }
}
