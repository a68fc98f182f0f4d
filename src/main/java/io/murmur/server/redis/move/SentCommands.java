package io.murmur.server.redis.move;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.engine.WriteKind;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.CommandTable;
import io.murmur.resp.CommandTrait;
import io.murmur.resp.KeyPositions;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.leaderless.execution.CommandKind;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Remembers the commands with a [CommandTrait] that this node's clients have sent to each namespace since it
/// started. A move of keys tells the operator which of them the new protocol treats differently. Thread-safe.
public final class SentCommands {

    /// @param name a name from the command table, so the number of uses is bounded
    private record Use(String namespace, String name, Set<CommandTrait> traits) {}

    /// The number of arguments from which a command of all protocols can have an option with a condition.
    private static final int CONDITION_SIZE_MIN = 4;

    private final NamespaceSource namespaces;
    private final CommandTable table;
    private final LongSupplier nanoClock;
    private final long startNanos;
    private final Set<Use> uses = ConcurrentHashMap.newKeySet();

    public SentCommands(NamespaceSource namespaces, CommandTable table, LongSupplier nanoClock) {
        this.table = table;
        this.namespaces = namespaces;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
    }

    public void record(CommandFacts facts, Request request, Session session) {
        if (!facts.keys().hasKeys()) {
            recordWrapper(facts, request);
        } else if (session.transaction() != null || !isPlain(facts, request)) {
            List<Key> keys = CommandKeys.ofRefused(facts, request, 0);
            if (!keys.isEmpty()) {
                add(keys.getFirst(), facts, traitsOf(facts, request, keys, session.transaction()));
            }
        }
    }

    /// Returns whether a command has no trait outside a transaction. That is true of most, and allocates nothing.
    private static boolean isPlain(CommandFacts facts, Request request) {
        KeyPositions keys = facts.keys();
        return keys.last() == keys.first()
                && !keys.areMovable()
                && facts.state() == CommandState.SERVED
                && (request.size() < CONDITION_SIZE_MIN
                        ? !changesDatabase(facts, request)
                        : !decides(facts, request) && !choosesQuorum(request));
    }

    /// The wrapped command is recorded by itself.
    private void recordWrapper(CommandFacts facts, Request request) {
        if (facts.name().equals("KV.ONCE") || facts.name().equals(LockCommands.FENCE)) {
            Request command = WriteKind.unwrap(request);
            CommandFacts wrapped = CommandGate.factsOf(table, command);
            List<Key> keys = wrapped == null ? List.of() : CommandKeys.ofRefused(wrapped, command, 0);
            if (!keys.isEmpty()) {
                add(keys.getFirst(), facts, EnumSet.of(CommandTrait.NEEDS_GROUP));
            }
        }
    }

    private void add(Key key, CommandFacts facts, Set<CommandTrait> traits) {
        Use use = new Use(namespaces.of(key).name(), facts.name(), traits);
        // Unlike `add`, `contains` takes no lock.
        if (!traits.isEmpty() && !uses.contains(use)) {
            uses.add(use);
        }
    }

    private static Set<CommandTrait> traitsOf(
            CommandFacts facts, Request request, List<Key> keys, @Nullable Transaction transaction) {
        Key first = previousKeyOf(transaction).orElse(keys.getFirst());
        Set<CommandTrait> traits = EnumSet.noneOf(CommandTrait.class);
        for (CommandTrait trait : CommandTrait.values()) {
            boolean hasTrait = switch (trait) {
                case NEEDS_GROUP -> facts.state() == CommandState.RAFT;
                case DECIDES -> decides(facts, request) || facts.name().equals("WATCH");
                case CHOOSES_QUORUM -> choosesQuorum(request);
                case SEVERAL_KEYS ->
                    changesDatabase(facts, request)
                            || (keys.size() > 1 && keys.stream().anyMatch(key -> !key.equals(keys.getFirst())));
                case SEVERAL_SLOTS ->
                    changesDatabase(facts, request)
                            || ((keys.size() > 1 || transaction != null)
                                    && keys.stream().anyMatch(key -> key.slot() != first.slot()));
                case IN_TRANSACTION -> transaction != null || facts.name().equals("WATCH");
            };
            if (hasTrait) {
                traits.add(trait);
            }
        }
        return traits;
    }

    /// Comparing with the previous command finds a change of slot, and looks at each command only once more.
    private static Optional<Key> previousKeyOf(@Nullable Transaction transaction) {
        if (transaction == null || transaction.commands().isEmpty()) {
            return Optional.empty();
        }
        Transaction.Queued previous = transaction.commands().getLast();
        return CommandKeys.ofRefused(previous.facts(), previous.request(), 0).stream()
                .findFirst();
    }

    /// A key of another database is another key, in another slot.
    private static boolean changesDatabase(CommandFacts facts, Request request) {
        return facts.name().equals("MOVE")
                || (facts.name().equals("COPY")
                        && IntStream.range(3, request.size()).anyMatch(index -> request.is(index, "DB")));
    }

    private static boolean decides(CommandFacts facts, Request request) {
        return CommandKind.ofWrite(facts, request, true) == CommandKind.DECISION;
    }

    private static boolean choosesQuorum(Request request) {
        return WriteKind.indexOfOption(request, "W") > 0;
    }

    /// Returns the seconds since the recording began, and then for each use an array of its name and its traits.
    Reply describe(String namespace) {
        Stream<Reply> found = uses.stream()
                .filter(use -> use.namespace().equals(namespace))
                .map(use -> Reply.texts(Stream.concat(
                                Stream.of(use.name()), use.traits().stream().map(CommandTrait::name))
                        .toList()));
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanoClock.getAsLong() - startNanos);
        return new Reply.Array(
                Stream.concat(Stream.of(Reply.number(seconds)), found).toList());
    }
}
