package io.murmur.engine;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import io.murmur.resp.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Identifies one operation of a client that numbers its operations, as in `KV.ONCE id SEQ n`. The client's node
/// sends the operation to a group in one of three internal forms, which clients cannot send themselves:
///
/// | form | meaning |
/// |---|---|
/// | `KV.SEQ operation command [argument...]` | executes the command |
/// | `KV.SEQ operation`, in a transaction | executes the commands after it |
/// | `KV.SETTLE key operation reply` | completes the operation with this reply. The key selects the Paxos register |
///
/// If the operation has already completed, each form returns the stored reply instead. See [SequencedReplies].
///
/// @param row the hidden row that stores the last operation of the id
/// @param commandHash a hash of the commands. It reveals when a client uses one number for two different operations
public record Sequenced(Key row, long number, long commandHash) {

    public static final String RUN = "KV.SEQ";
    public static final String SETTLE = "KV.SETTLE";

    /// The position of the command that [#RUN] wraps.
    public static final int COMMAND_INDEX = 2;

    private static final byte[] RUN_NAME = Value.of(RUN).bytes();

    /// Creates the operation that executes these commands in a database.
    public static Sequenced of(byte[] id, long number, int database, List<Request> commands) {
        long commandHash = database;
        for (Request command : commands) {
            for (int i = 0; i < command.size(); i++) {
                // Each hash is the seed of the next one, so the result depends on all arguments and their order.
                commandHash = XxHash64.hash(command.bytesAt(i), 0, command.bytesAt(i).length, commandHash + i);
            }
        }
        return new Sequenced(HiddenKeys.lastOperation(id), number, commandHash);
    }

    /// Returns the operation of a [#RUN] command, or null for any other command.
    public static @Nullable Sequenced in(Request command) {
        return command.is(0, RUN) ? read(command.bytesAt(1)) : null;
    }

    /// Returns whether a command is the [#openingCommand] of a transaction.
    public static boolean isOpeningCommand(Request command) {
        return command.size() == COMMAND_INDEX && command.is(0, RUN);
    }

    /// Returns the command that [#RUN] wraps. Any other command is returned unchanged.
    public static Request unwrap(Request command) {
        return command.size() > COMMAND_INDEX && command.is(0, RUN) ? command.subRequest(COMMAND_INDEX) : command;
    }

    static Sequenced read(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        long number = in.varint();
        long commandHash = in.i64();
        return new Sequenced(Key.ofOwned(in.raw(in.remaining())), number, commandHash);
    }

    private byte[] encode() {
        return new BytesWriter(2 * Long.BYTES + row.length())
                .varint(number)
                .i64(commandHash)
                .raw(row.bytes())
                .toByteArray();
    }

    /// Wraps a single command in [#RUN].
    public Request wrap(Request command) {
        byte[][] arguments = new byte[COMMAND_INDEX + command.size()][];
        arguments[0] = RUN_NAME;
        arguments[1] = encode();
        for (int i = 0; i < command.size(); i++) {
            arguments[COMMAND_INDEX + i] = command.bytesAt(i);
        }
        return Request.ofBytes(arguments);
    }

    /// Returns the command to put first in a transaction. It makes the remaining commands part of this operation.
    public Request openingCommand() {
        return Request.ofBytes(RUN_NAME, encode());
    }

    /// Returns the command that completes the operation with `reply`, unless the operation has already completed.
    ///
    /// @param key the name of the operation's key. Only `paxos` namespaces need it
    public Request settleCommand(byte[] key, Reply reply) {
        BytesWriter out = new BytesWriter(Long.BYTES);
        ReplyFormat.write(reply, out);
        return Request.ofBytes(Value.of(SETTLE).bytes(), key, encode(), out.toByteArray());
    }
}
