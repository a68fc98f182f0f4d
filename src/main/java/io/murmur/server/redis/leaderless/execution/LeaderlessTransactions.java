package io.murmur.server.redis.leaderless.execution;

import io.murmur.access.rules.User;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.leaderless.execution.WatchedKey;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import io.murmur.server.redis.session.WatchedKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Executes `WATCH`, and decides whether a transaction on leaderless keys may run. [TransactionRun] executes it.
///
/// Three kinds of transaction keep their meaning when replicas merge, and need no setting:
///
/// - mergeable commands and reads on one key, unless a removal follows a read. That would be a pop;
/// - unconditional sets, deletes and expiry times on any keys;
/// - reads of any keys. Like `MGET`, they are no snapshot.
///
/// All others need `conditions = best-effort`.
public final class LeaderlessTransactions {

    private static final int WATCHED_KEYS_MAX = 10_000;
    private static final long WATCHED_BYTES_MAX = 2L << 20;

    /// The commands without keys that a transaction may contain. This node executes them after the others.
    private static final List<String> WITHOUT_KEYS = List.of("PING", "ECHO", "TIME", "PUBLISH", "SPUBLISH", "UNWATCH");

    private final EngineCommands commands;
    private final ExecutionDependencies dependencies;
    private final RefusalRecorder refusals;

    public LeaderlessTransactions(EngineCommands commands) {
        this.commands = commands;
        this.dependencies = commands.dependencies();
        this.refusals = new RefusalRecorder(dependencies);
    }

    /// Executes `WATCH` outside a transaction. If the keys cannot be watched, the reply is still `OK`, but the next
    /// `EXEC` fails.
    public void watch(Call call) {
        Session session = call.session();
        List<Key> keys = IntStream.range(1, call.request().size())
                .mapToObj(index -> dependencies.data().arguments().key(call, index))
                .toList();
        WatchedKeys earlier = session.watched();
        Namespace strict = commands.firstWithoutConditions(keys);
        if (strict != null || earlier.group() != null || earlier.equals(WatchedKeys.UNWATCHABLE)) {
            session.recordLeaderlessKey(
                    (strict == null ? dependencies.namespace(keys.getFirst()) : strict).errorSuffix());
            session.refuseWatch(samplesOfUnwatchable(session, keys));
            call.answer(Replies.OK);
        } else if (areTooMany(Stream.concat(earlier.leaderless().stream().map(WatchedKey::key), keys.stream())
                .toList())) {
            call.answer(new Reply.Failure(
                    "TOOLARGE",
                    "a connection may watch " + WATCHED_KEYS_MAX + " leaderless keys with " + (WATCHED_BYTES_MAX >> 20)
                            + " MiB of names; these are not watched"));
        } else {
            readWatched(call, keys);
        }
    }

    /// Returns a watched key that lacks conditions if there is one, and a key of another slot if there is one.
    private List<Key> samplesOfUnwatchable(Session session, List<Key> keys) {
        WatchedKeys earlier = session.watched();
        List<Key> all =
                new ArrayList<>(earlier.equals(WatchedKeys.UNWATCHABLE) ? session.unwatchableKeys() : List.of());
        earlier.leaderless().forEach(watched -> all.add(watched.key()));
        earlier.keys().forEach(watched -> all.add(watched.key()));
        all.addAll(keys);
        Key first = all.stream()
                .filter(key -> Remedy.CONDITIONS.isNeededBy(dependencies.namespace(key)))
                .findFirst()
                .orElse(keys.getFirst());
        return Stream.concat(
                        Stream.of(first),
                        all.stream()
                                .filter(key -> !dependencies.areTogether(List.of(first, key)))
                                .limit(1))
                .toList();
    }

    /// Counts an `EXEC` that fails because of keys that could not be watched.
    public void recordRefusedWatch(Session session, Transaction transaction) {
        List<Key> keys = new ArrayList<>(session.unwatchableKeys());
        for (Transaction.Queued queued : transaction.commands()) {
            keys.addAll(CommandKeys.ofRefused(queued.facts(), queued.request(), session.database()));
        }
        if (dependencies.areTogether(keys)) {
            refusals.needsConditions("WATCH", keys, false);
        } else {
            refusals.needsOneGroup("WATCH", session.unwatchableKeys());
        }
    }

    private static boolean areTooMany(List<Key> watched) {
        return watched.size() > WATCHED_KEYS_MAX
                || watched.stream().mapToLong(Key::length).sum() > WATCHED_BYTES_MAX;
    }

    /// The versions come from ordinary reads, like the values on which the client will decide.
    private void readWatched(Call call, List<Key> keys) {
        List<WatchedKey> watched = new ArrayList<>();
        List<Reply> failures = new ArrayList<>();
        for (Key key : keys) {
            call.submit(new ClientOperation.Get(key, 0), outcome -> {
                if (outcome instanceof Outcome.Read(var object)) {
                    watched.add(
                            WatchedKey.of(key, object, dependencies.cluster().wallMillis()));
                } else {
                    failures.add(FailureReplies.of(outcome));
                }
                if (watched.size() == keys.size()) {
                    call.session().watch(call.session().watched().withLeaderless(watched));
                    call.answer(Replies.OK);
                } else if (watched.size() + failures.size() == keys.size()) {
                    call.answer(failures.getFirst());
                }
            });
        }
    }

    /// Returns the error with which `EXEC` must reject the transaction, or null if it may run.
    public @Nullable Reply refusalOf(Session session, Transaction transaction, List<WatchedKey> watched) {
        List<KeyedCommand> queued;
        try {
            queued = commandsOf(session, transaction);
        } catch (CommandError error) {
            return abort(": " + error.getMessage());
        }
        User user = session.restrictedUser();
        for (KeyedCommand command : queued) {
            // The user's permissions may have changed since the command was queued.
            var denial = user == null ? null : user.refusal(command.facts(), command.request());
            if (denial != null) {
                return abort(": NOPERM " + denial.message());
            }
        }
        List<String> misplaced = queued.stream()
                .filter(command -> !mayBeQueued(command))
                .map(command -> command.facts().name())
                .toList();
        if (misplaced.isEmpty()) {
            return refusalOfKeys(queued, watched);
        }
        // The error prefers a command that a Raft group could not execute either.
        String name =
                misplaced.contains(transaction.firstUnrouted()) ? transaction.firstUnrouted() : misplaced.getFirst();
        if (dependencies.engine().hasCommand(Value.of(name).bytes())) {
            List<Key> keys = withKeys(queued).isEmpty()
                    ? List.of(ProgramSender.homeOfScripts(session))
                    : withKeys(queued).getFirst().keys();
            refusals.needsOneGroup(name + " in a transaction", keys);
        }
        String where = withKeys(queued).isEmpty() ? "" : " on leaderless keys";
        return abort(": " + name + " cannot be in a transaction" + where + ". Send it without MULTI.");
    }

    /// The engine has Murmur's own commands only in their form for Raft and Paxos.
    private static boolean mayBeQueued(KeyedCommand command) {
        CommandFacts facts = command.facts();
        return WITHOUT_KEYS.contains(facts.name())
                || ((command.isScript()
                                ? !command.keys().isEmpty()
                                : facts.keys().hasKeys())
                        && !facts.name().startsWith("KV.")
                        && !facts.group().equals("pubsub")
                        && !changesDatabase(command));
    }

    private static boolean changesDatabase(KeyedCommand command) {
        String name = command.facts().name();
        return name.equals("MOVE")
                || (name.equals("COPY")
                        && IntStream.range(3, command.request().size())
                                .anyMatch(index -> command.request().is(index, "DB")));
    }

    private @Nullable Reply refusalOfKeys(List<KeyedCommand> queued, List<WatchedKey> watched) {
        Set<Key> keys = new TreeSet<>();
        queued.forEach(command -> keys.addAll(command.keys()));
        watched.forEach(key -> keys.add(key.key()));
        Namespace strict = watched.isEmpty() && keepsMeaning(queued) ? null : commands.firstWithoutConditions(keys);
        boolean isSplit = watched.isEmpty()
                ? queued.stream()
                        .anyMatch(command -> !maySpanSlots(command) && !dependencies.areTogether(command.keys()))
                : !dependencies.areTogether(keys);
        if (keys.stream().anyMatch(key -> !dependencies.namespace(key).isLeaderless())) {
            return abort(": the protocol of its namespace has changed.");
        } else if (strict != null) {
            refusals.needsConditions(RefusalRecorder.nameOfTransaction(queued), keys, isSplit);
            return abort(": this transaction needs keys of a namespace with protocol = raft, or with conditions ="
                    + " best-effort, because it decides on what it reads, or does more on several keys than either"
                    + " reading or overwriting them. A removal after a read counts as a decision. "
                    + strict.errorSuffix());
        } else if (!dependencies.cluster().hasLeaderlessCommands()
                && !(watched.isEmpty() && worksWithEarlierReleases(queued))) {
            return abort(": " + EngineCommands.UPGRADE_REQUIRED.text());
        } else if (isSplit) {
            refusals.needsOneGroup(watched.isEmpty() ? RefusalRecorder.nameOfTransaction(queued) : "WATCH", keys);
            return abort(": " + Transaction.CROSS_SLOT.text());
        }
        return null;
    }

    private static boolean maySpanSlots(KeyedCommand command) {
        return command.kind() == CommandKind.READ
                || command.kind() == CommandKind.OVERWRITE
                || CommandKind.isStore(command.facts());
    }

    private static boolean keepsMeaning(List<KeyedCommand> queued) {
        List<KeyedCommand> keyed = withKeys(queued);
        if (TransactionRun.onlyReads(keyed)
                || keyed.stream().allMatch(command -> command.kind() == CommandKind.OVERWRITE)) {
            return true;
        }
        boolean hasRead = false;
        for (KeyedCommand command : keyed) {
            if (command.kind() == CommandKind.DECISION || (hasRead && CommandKind.isRemoval(command.facts()))) {
                return false;
            }
            hasRead |=
                    command.kind() == CommandKind.READ || command.facts().name().endsWith("GETEX");
        }
        return keyed.stream()
                        .flatMap(command -> command.keys().stream())
                        .distinct()
                        .count()
                <= 1;
    }

    private static boolean worksWithEarlierReleases(List<KeyedCommand> queued) {
        return TransactionRun.onlyReads(withKeys(queued))
                || withKeys(queued).stream().allMatch(command -> command.kind() == CommandKind.OVERWRITE);
    }

    private static List<KeyedCommand> withKeys(List<KeyedCommand> queued) {
        return queued.stream().filter(command -> !command.keys().isEmpty()).toList();
    }

    private List<KeyedCommand> commandsOf(Session session, Transaction transaction) {
        return transaction.commands().stream()
                .map(queued -> KeyedCommand.of(queued.facts(), queued.request(), session.database(), dependencies))
                .toList();
    }

    private static Reply abort(String reason) {
        return new Reply.Failure("EXECABORT", "Transaction discarded, not executed" + reason);
    }

    /// Executes a transaction that [#refusalOf] has accepted.
    ///
    /// @param onDone receives an array with the reply of each command, or the reason why none was executed
    public void execute(Call call, Transaction transaction, List<WatchedKey> watched, Consumer<Reply> onDone) {
        List<KeyedCommand> queued = commandsOf(call.session(), transaction);
        boolean decides = !watched.isEmpty() || !keepsMeaning(queued);
        var run =
                new TransactionRun(call, commands, new ProgramSender.Shipment(queued, true, watched, decides), onDone);
        commands.withScripts(call, queued.stream().map(KeyedCommand::request).toList(), run::start);
    }
}
