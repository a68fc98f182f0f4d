package io.murmur.server.redis.move;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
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
    private final LongSupplier nanoClock;
    private final long startNanos;
    private final Set<Use> uses = ConcurrentHashMap.newKeySet();

    public SentCommands(NamespaceSource namespaces, LongSupplier nanoClock) {
        this.namespaces = namespaces;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
    }

    public void record(CommandFacts facts, Request request, Session session) {
        KeyPositions keys = facts.keys();
        boolean hasOneKey = keys.last() == keys.first() && !keys.areMovable();
        boolean isServed = facts.state() == CommandState.SERVED;
        // Most commands end here, before anything is allocated.
        if (!keys.hasKeys()
                || (hasOneKey
                        && isServed
                        && session.transaction() == null
                        && (request.size() < CONDITION_SIZE_MIN
                                || !(decides(facts, request) || choosesQuorum(facts, request))))) {
            return;
        }
        List<Key> named = CommandKeys.ofRefused(facts, request, 0);
        if (!named.isEmpty()) {
            Set<CommandTrait> traits = traitsOf(facts, request, named, session.transaction());
            Use use = new Use(namespaces.of(named.getFirst()).name(), facts.name(), traits);
            if (!traits.isEmpty() && !uses.contains(use)) {
                uses.add(use);
            }
        }
    }

    private static Set<CommandTrait> traitsOf(
            CommandFacts facts, Request request, List<Key> keys, @Nullable Transaction transaction) {
        Key first = firstKeyOf(transaction).orElse(keys.getFirst());
        Set<CommandTrait> traits = EnumSet.noneOf(CommandTrait.class);
        for (CommandTrait trait : CommandTrait.values()) {
            boolean hasTrait = switch (trait) {
                case NEEDS_GROUP -> facts.state() == CommandState.RAFT;
                case DECIDES -> decides(facts, request) || facts.name().equals("WATCH");
                case CHOOSES_QUORUM -> choosesQuorum(facts, request);
                case SEVERAL_KEYS -> keys.size() > 1 && keys.stream().anyMatch(key -> !key.equals(keys.getFirst()));
                case SEVERAL_SLOTS ->
                    (keys.size() > 1 || transaction != null)
                            && keys.stream().anyMatch(key -> key.slot() != first.slot());
                case IN_TRANSACTION -> transaction != null || facts.name().equals("WATCH");
            };
            if (hasTrait) {
                traits.add(trait);
            }
        }
        return traits;
    }

    private static Optional<Key> firstKeyOf(@Nullable Transaction transaction) {
        return transaction == null || transaction.commands().isEmpty()
                ? Optional.empty()
                : CommandKeys.ofRefused(
                                transaction.commands().getFirst().facts(),
                                transaction.commands().getFirst().request(),
                                0)
                        .stream()
                        .findFirst();
    }

    private static boolean decides(CommandFacts facts, Request request) {
        return CommandKind.ofWrite(facts, request, true) == CommandKind.DECISION;
    }

    private static boolean choosesQuorum(CommandFacts facts, Request request) {
        int firstOption = facts.name().equals("KV.SET") ? 3 : facts.name().equals("KV.DEL") ? 2 : request.size();
        for (int index = firstOption; index < request.size(); index++) {
            if (request.is(index, "W")) {
                return true;
            }
        }
        return false;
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
