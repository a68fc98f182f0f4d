package io.murmur.lab.linear;

import io.murmur.access.KnownCommands;
import io.murmur.engine.Engine;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Looks up properties of a history's commands in the command table, such as their keys and whether they write.
final class Facts {

    /// The commands that reply 0 only if they have changed nothing.
    private static final NameTable<Boolean> ZERO_IF_UNCHANGED = new NameTable<>(16);

    static {
        for (String name : List.of(
                "DEL", "UNLINK", "DELEX", "DELIFEQ", "SETNX", "MSETNX", "MSETEX", "RENAMENX", "COPY", "PERSIST")) {
            ZERO_IF_UNCHANGED.put(name, true);
        }
    }

    private Facts() {}

    /// Rejects an operation that the engine cannot run, or that accesses another database.
    ///
    /// @throws IllegalArgumentException with the reason
    static void requireSupported(Operation operation, Engine engine) {
        for (Request command : operation.commands()) {
            String name = command.size() == 0 ? "" : command.text(0);
            CommandFacts facts = KnownCommands.TABLE.find(name);
            if (facts == null || !engine.hasCommand(command.bytesAt(0))) {
                throw new IllegalArgumentException("the engine has no command \"" + name + "\"");
            } else if (!facts.acceptsArgumentCount(command.size())) {
                throw new IllegalArgumentException(name + " takes another number of arguments");
            } else if (command.is(0, "MOVE") || (command.is(0, "COPY") && hasOption(command, "DB"))) {
                throw new IllegalArgumentException(name + " into another database: a history has one");
            }
        }
    }

    private static boolean hasOption(Request command, String option) {
        // The options of `SET` and `COPY` start after the command's name and two arguments.
        for (int i = 3; i < command.size(); i++) {
            if (command.is(i, option)) {
                return true;
            }
        }
        return false;
    }

    /// Returns the distinct keys of all commands of an operation.
    static Set<Key> keysOf(Operation operation) {
        Set<Key> keys = new LinkedHashSet<>();
        operation.commands().forEach(command -> addKeys(command, keys));
        return keys;
    }

    static Set<Key> keysOf(Request command) {
        Set<Key> keys = new LinkedHashSet<>();
        addKeys(command, keys);
        return keys;
    }

    private static void addKeys(Request command, Set<Key> keys) {
        factsOf(command).keys().positionsIn(command).forEach(index -> keys.add(Key.ofOwned(command.bytesAt(index))));
    }

    static boolean isReadOnly(Operation operation) {
        return operation.commands().stream().allMatch(Facts::isReadOnly);
    }

    static boolean isReadOnly(Request command) {
        return factsOf(command).flags().contains("readonly");
    }

    /// Returns whether an operation changed nothing, regardless of its position in the order. That is so if it has
    /// a reply, and either only reads or has a reply that proves it.
    static boolean changedNothing(Operation operation) {
        if (!(operation.outcome() instanceof Operation.Outcome.Answered(_, var answer))) {
            return false;
        }
        List<Reply> answers = operation.isTransaction() ? Answers.elementsOf(answer) : List.of(answer);
        if (answers == null || answers.size() != operation.commands().size()) {
            return false;
        }
        for (int i = 0; i < answers.size(); i++) {
            if (!changedNothing(operation.commands().get(i), answers.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean changedNothing(Request command, Reply answer) {
        return isReadOnly(command)
                || answer instanceof Reply.Failure
                || (answer.equals(Replies.ZERO) && ZERO_IF_UNCHANGED.get(command.bytesAt(0)) != null)
                // A conditional `SET` replies nil if it was not applied. With `GET`, nil only means that there was no
                // old value.
                || (Answers.isNil(answer) && command.is(0, "SET") && !hasOption(command, "GET"));
    }

    private static CommandFacts factsOf(Request command) {
        return Objects.requireNonNull(KnownCommands.TABLE.find(command.bytesAt(0)));
    }
}
