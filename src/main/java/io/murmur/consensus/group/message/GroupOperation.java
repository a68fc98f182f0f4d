package io.murmur.consensus.group.message;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.util.List;
import java.util.stream.Stream;

/// An operation that a group executes as a unit: a client's command or transaction, or one step of a longer procedure
/// such as a backup. Between nodes, operations are encoded as lists of Redis commands ([#commands]), because released
/// versions expect that format.
public sealed interface GroupOperation
        permits GroupOperation.Command,
                GroupOperation.Transaction,
                GroupOperation.Watch,
                GroupOperation.Walk,
                GroupOperation.Cut,
                GroupOperation.Barrier,
                GroupOperation.ReadIndex,
                GroupOperation.DescribeFeed,
                FlushStep,
                TransactionStep,
                CrossGroup {

    /// A single command for the engine. It may be a script.
    record Command(Request command) implements GroupOperation {}

    /// The commands between `MULTI` and `EXEC`.
    ///
    /// @param watched the keys that must not have changed since a `WATCH`. If one has changed, the reply is nil and
    ///     no command is executed
    record Transaction(List<Request> commands, List<GroupMessage.Watched> watched) implements GroupOperation {

        public Transaction {
            commands = List.copyOf(commands);
            watched = List.copyOf(watched);
        }
    }

    /// A `WATCH` command. The reply lists the version of each of its keys.
    record Watch(Request command) implements GroupOperation {

        /// Creates a `WATCH` for keys that are all in the same database.
        public static Watch of(List<Key> keys) {
            Stream<byte[]> arguments = Stream.concat(
                    Stream.of(Value.of("WATCH").bytes()), keys.stream().map(Key::name));
            return new Watch(Request.ofBytes(arguments.toArray(byte[][]::new)));
        }
    }

    /// An operation that iterates over the keys of the group in the order of their hashes. `KeyPages` executes it.
    /// Clients cannot send it directly.
    sealed interface Walk extends GroupOperation {
        long fromHash();
    }

    /// Lists one page of the keys of a database.
    record ListKeys(long fromHash, long limit, long database) implements Walk {}

    /// Counts the keys of each database among the next `rows` rows.
    ///
    /// @param databases the set of databases to count. Leaders of release 0.3 count all databases
    record CountKeys(long fromHash, long rows, int databases) implements Walk {
        public CountKeys(long fromHash, long rows) {
            this(fromHash, rows, Key.ALL_DATABASES);
        }
    }

    /// One step of a backup, such as freezing the rows or reading a page of them (see [CutStep]). Clients cannot
    /// send it.
    record Cut(Request command) implements GroupOperation {}

    /// A read of nothing, whose reply names a log index that includes every entry that was committed before the read
    /// began. The index of an ordinary read includes only what that read has seen. The reply is nil while a flush
    /// hides keys that it has not deleted yet. Clients cannot send it.
    record Barrier() implements GroupOperation {}

    /// Like [Barrier], but its index includes only the writes that a client can know of, so it waits for no sync. The
    /// reply has the leader's term and the group's time. It is nil if the log does not tell what a read would find.
    record ReadIndex() implements GroupOperation {}

    /// The part of `KV.CHANGES` for one group. The reply is a `FeedStatus`.
    record DescribeFeed() implements GroupOperation {}

    /// Returns the commands of the operation. Every operation except a [TransactionStep] is sent between nodes in
    /// this form.
    default List<Request> commands() {
        return switch (this) {
            case Command(var command) -> List.of(command);
            case Transaction(var commands, _) -> commands;
            case Watch(var command) -> List.of(command);
            case Cut(var command) -> List.of(command);
            case Barrier _ -> List.of(Request.of("KV.BARRIER"));
            case ReadIndex _ -> List.of(Request.of("KV.READINDEX"));
            case DescribeFeed _ -> List.of(Request.of("KV.CHANGES"));
            case TransactionStep.Prepare prepare -> prepare.part().commands();
            case TransactionStep.PrepareAt prepare -> prepare.part().commands();
            case TransactionStep.Read read -> read.part().commands();
            case FlushStep step -> List.of(step.asCommand());
            case TransactionStep _ -> List.of();
            case CrossGroup crossGroup ->
                crossGroup.keyedCommands().stream()
                        .map(CrossGroup.KeyedCommand::command)
                        .toList();
            case ListKeys(var fromHash, var limit, var database) ->
                List.of(Request.of("KV.LIST", Long.toString(fromHash), Long.toString(limit), Long.toString(database)));
            case CountKeys(var fromHash, var rows, var databases) ->
                List.of(
                        databases == Key.ALL_DATABASES
                                ? Request.of("KV.COUNT", Long.toString(fromHash), Long.toString(rows))
                                : Request.of(
                                        "KV.COUNT",
                                        Long.toString(fromHash),
                                        Long.toString(rows),
                                        Integer.toString(databases)));
        };
    }

    /// Rebuilds an operation from the commands that another node has sent.
    ///
    /// @throws MalformedBytes if the arguments do not describe an operation
    static GroupOperation of(boolean isTransaction, List<GroupMessage.Watched> watched, List<Request> commands) {
        if (isTransaction) {
            return new Transaction(commands, watched);
        } else if (commands.size() != 1 || !watched.isEmpty()) {
            throw new MalformedBytes("only a transaction can have several commands or watched keys");
        }
        try {
            return fromSingleCommand(commands.getFirst());
        } catch (CommandError notANumber) {
            // Nodes write these numbers, not clients. An invalid number means that the message is damaged.
            throw new MalformedBytes(String.valueOf(notANumber.getMessage()));
        }
    }

    /// Recognizes an internal operation by the name and size of its command. Any other command goes to the engine.
    private static GroupOperation fromSingleCommand(Request command) {
        if (command.is(0, "WATCH")) {
            return new Watch(command);
        } else if (command.is(0, CutStep.COMMAND) && command.size() > 2) {
            return new Cut(command);
        } else if (command.is(0, FlushStep.COMMAND) && command.size() == 4) {
            return FlushStep.of(command);
        } else if (command.is(0, "KV.BARRIER")) {
            return new Barrier();
        } else if (command.is(0, "KV.READINDEX")) {
            return new ReadIndex();
        } else if (command.is(0, "KV.CHANGES")) {
            return new DescribeFeed();
        } else if (command.is(0, "KV.LIST") && command.size() == 4) {
            return new ListKeys(command.number(1), command.number(2), command.number(3));
        } else if (command.is(0, "KV.COUNT") && command.size() == 3) {
            return new CountKeys(command.number(1), command.number(2));
        } else if (command.is(0, "KV.COUNT") && command.size() == 4) {
            return new CountKeys(command.number(1), command.number(2), (int) command.number(3) & Key.ALL_DATABASES);
        }
        return new Command(command);
    }
}
