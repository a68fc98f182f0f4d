package io.murmur.consensus.paxos;

import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.HiddenRows;
import io.murmur.engine.Sequenced;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.engine.keyspace.FunctionsVersion;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Request;
import java.util.List;

/// The register that a request works on, and the way in which the request may use it.
record Target(Key key, Use use) {

    private static final int INNER_COMMAND_INDEX = 2;

    enum Use {
        /// The request only reads. It is safe to retry, so its reply is never stored.
        READ,
        /// The request probably changes the register.
        WRITE,
        /// The request may read or write, and only executing it shows which. A script is an example.
        EITHER
    }

    /// Finds the register and the kind of use from the operation's first command. An operation without a key uses
    /// the register [HiddenKeys#KEYLESS].
    static Target of(GroupOperation operation, int database, CommandTable commandTable) {
        if (isGroupTask(operation)) {
            return new Target(HiddenKeys.KEYLESS, Use.READ);
        }
        Request command = unwrappedCommandOf(operation);
        if ((command.is(0, KeyCommands.FLUSH_KEY)
                        || command.is(0, Sequenced.SETTLE)
                        || command.is(0, StoredReply.RESTORE))
                && command.size() > 1) {
            return new Target(Key.inDatabase(database, command.bytesAt(1)), Use.WRITE);
        } else if (command.is(0, HiddenRows.COMMAND) && command.size() > 1) {
            return new Target(Key.inDatabase(database, command.bytesAt(1)), Use.READ);
        } else if (command.is(0, FunctionsVersion.COMMAND)) {
            return new Target(HiddenKeys.FUNCTIONS_REGISTER, Use.EITHER);
        }
        CommandFacts facts = commandTable.find(command.bytesAt(0));
        facts = facts != null && commandTable.isContainer(facts) ? commandTable.findSubcommand(command) : facts;
        List<Integer> keyIndexes = facts == null ? List.of() : keyIndexesIn(command, facts);
        if (facts == null || keyIndexes.isEmpty()) {
            return new Target(HiddenKeys.KEYLESS, Use.EITHER);
        }
        // Only a single command without a wrapper counts as a pure read. A wrapper such as `KV.ONCE` may write.
        boolean isUnwrapped =
                operation instanceof GroupOperation.Command(var outerCommand) && outerCommand.size() == command.size();
        return new Target(
                Key.inDatabase(database, command.bytesAt(keyIndexes.getFirst())),
                facts.flags().contains("write")
                        ? Use.WRITE
                        : isUnwrapped && facts.flags().contains("readonly") ? Use.READ : Use.EITHER);
    }

    /// Returns whether an operation concerns the whole group, and therefore runs as a [GroupTask].
    static boolean isGroupTask(GroupOperation operation) {
        return operation instanceof GroupOperation.Walk
                || (operation instanceof GroupOperation.Command(var command)
                        && (command.is(0, FenceListing.COMMAND)
                                || command.is(0, RegisterDump.COMMAND)
                                || command.is(0, LockCommands.RAISE_TOKEN)));
    }

    /// Returns the first command of an operation, without the wrappers `KV.ONCE` and `KV.FENCE`.
    static Request unwrappedCommandOf(GroupOperation operation) {
        List<Request> commands = operation.commands();
        Request command = commands.isEmpty() ? Request.of("PING") : Sequenced.unwrap(commands.getFirst());
        while ((command.is(0, "KV.ONCE") || command.is(0, LockCommands.FENCE))
                && command.size() > INNER_COMMAND_INDEX) {
            command = command.subRequest(INNER_COMMAND_INDEX);
        }
        return command;
    }

    private static List<Integer> keyIndexesIn(Request command, CommandFacts facts) {
        try {
            return facts.acceptsArgumentCount(command.size()) ? facts.keys().positionsIn(command) : List.of();
        } catch (CommandError _) {
            // The engine reports the error when it executes the command.
            return List.of();
        }
    }
}
