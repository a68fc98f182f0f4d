package io.murmur.server.redis.leaderless.execution;

import io.murmur.bytes.SlotHash;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.session.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Handles the commands on leaderless keys that the engine executes.
///
/// - A read runs on this node ([LocalExecution]).
/// - A write or a script on keys of one slot runs at their first replica ([ProgramSender]).
/// - A command that stores a result from other slots runs on this node, and then writes its target. So does `SORT`,
///   because its patterns can name any key.
public final class EngineCommands {

    public static final Reply.Failure UPGRADE_REQUIRED = new Reply.Failure(
            "NOTSUPPORTED",
            "not all members of the cluster run a version that has this for leaderless keys; not executed. Upgrade all"
                    + " of them first, or use a namespace with protocol = raft");

    private final ExecutionDependencies dependencies;
    private final CommandRegistry registry;
    private final RefusalRecorder refusals;

    public EngineCommands(ExecutionDependencies dependencies, CommandRegistry registry) {
        this.dependencies = dependencies;
        this.registry = registry;
        this.refusals = new RefusalRecorder(dependencies);
    }

    /// Registers this handler for all commands on keys that leaderless namespaces serve, and that have no handler yet.
    public void registerRemaining(CommandTable table) {
        for (CommandFacts facts : table.served()) {
            boolean isEngineCommand = CommandKind.isScript(facts)
                    || dependencies.engine().hasCommand(Value.of(facts.name()).bytes());
            if (isEngineCommand
                    && facts.keys().hasKeys()
                    && facts.state() != CommandState.RAFT
                    && !registry.hasHandler(facts.name())) {
                registry.serve(
                        facts.name(),
                        CommandKind.isScript(facts) ? new ScriptHandler() : this::execute,
                        request -> mustRunAlone(facts, request));
            }
        }
    }

    /// Returns whether later commands of the connection could overtake this one. A connection orders operations by
    /// their one key, from the moment when they are submitted.
    private boolean mustRunAlone(CommandFacts facts, Request request) {
        boolean readsAllAtOnce = facts.flags().contains("readonly") && !CommandKind.isScript(facts);
        List<Integer> keys = CommandKeys.positionsOf(facts, request);
        return facts.name().startsWith("SORT")
                || dependencies.scripts().lacksScriptOf(request)
                || (keys.size() > 1 && (!readsAllAtOnce || mayNeedSecondRead(keys, request)));
    }

    /// Keys of one slot are read again at a replica if one of them is a large collection.
    private static boolean mayNeedSecondRead(List<Integer> keys, Request request) {
        return keys.stream()
                        .map(position -> SlotHash.slotOf(request.bytesAt(position)))
                        .distinct()
                        .count()
                == 1;
    }

    /// Looks for the script of an `EVALSHA` if this node lacks it.
    private final class ScriptHandler implements CommandHandler {

        @Override
        public void handle(Call call) {
            execute(call);
        }

        @Override
        public CommandHandler whenAlone() {
            return call -> withScripts(call, List.of(call.request()), () -> execute(call));
        }
    }

    /// Runs `step` after this node has looked for the missing scripts of some commands. The call must run alone.
    void withScripts(Call call, List<Request> commands, Runnable step) {
        if (commands.stream().anyMatch(dependencies.scripts()::lacksScriptOf)) {
            call.await(dependencies.scripts().fetchMissing(commands), _ -> step.run());
        } else {
            step.run();
        }
    }

    /// Executes the command of a call. A handler of a plain command calls this for an option that it does not have.
    public void execute(Call call) {
        execute(call, call.request());
    }

    /// Executes `request` in place of the call's own request.
    public void execute(Call call, Request request) {
        CommandFacts facts = Objects.requireNonNull(registry.factsOf(request));
        var command = KeyedCommand.of(facts, request, call.session().database(), dependencies);
        boolean isAvailable = dependencies.cluster().hasLeaderlessCommands();
        // Before the upgrade is complete, no field has an expiry time that could be removed.
        boolean onlyReads = command.kind() == CommandKind.READ
                || (!isAvailable && facts.name().equals("HPERSIST"));
        if (onlyReads && !command.isScript()) {
            new LocalExecution(call, dependencies, List.of(command), false, call::answer).start();
            return;
        }
        boolean decides = command.kind() == CommandKind.DECISION;
        List<Key> keys =
                command.keys().isEmpty() ? List.of(ProgramSender.homeOfScripts(call.session())) : command.keys();
        Namespace strict = decides ? firstWithoutConditions(keys) : null;
        if (strict != null) {
            String name = RefusalRecorder.nameOfDecision(command);
            refusals.needsConditions(name, keys, !dependencies.areTogether(keys));
            call.answer(needsConditions(name, strict));
        } else if (!isAvailable) {
            call.answer(UPGRADE_REQUIRED);
        } else if (dependencies.areTogether(keys) && !facts.name().equals("SORT")) {
            new ProgramSender(dependencies)
                    .send(call, new ProgramSender.Shipment(List.of(command), false, List.of(), decides), call::answer);
        } else if (CommandKind.isStore(facts)) {
            new LocalExecution(call, dependencies, List.of(command), false, call::answer).start();
        } else {
            refusals.needsOneGroup(facts.name(), keys);
            call.answer(Transaction.CROSS_SLOT);
        }
    }

    /// Returns the first namespace of these keys that does not have `conditions = best-effort`, or null.
    @Nullable
    Namespace firstWithoutConditions(Collection<Key> keys) {
        return keys.stream()
                .map(dependencies::namespace)
                .filter(namespace -> !namespace.hasBestEffortConditions())
                .findFirst()
                .orElse(null);
    }

    private static Reply needsConditions(String command, Namespace namespace) {
        return new Reply.Failure(
                "NOTSUPPORTED",
                command
                        + " needs keys of a namespace with protocol = raft, or with conditions = best-effort: it"
                        + " decides on a value that it has read, and without a leader two clients can both win."
                        + " Nothing was written. To accept that risk, use: murmur plan namespace " + namespace.name()
                        + " conditions=best-effort, and then murmur plan commit. " + namespace.errorSuffix());
    }

    ExecutionDependencies dependencies() {
        return dependencies;
    }

    CommandRegistry registry() {
        return registry;
    }
}
