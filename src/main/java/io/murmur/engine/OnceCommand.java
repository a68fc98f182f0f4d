package io.murmur.engine;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.Locale;

/// Implements `KV.ONCE operation-id command [argument...]`. The first call executes the command and stores its reply.
/// Later calls with the same id return the stored reply. A client that received no reply can therefore safely retry a
/// command that must not be applied twice.
///
/// The reply is stored in a hidden row (see [HiddenKeys]), together with a fingerprint of the command. If the id is
/// reused for a different command, that command is rejected. This also keeps a user from reading the reply to a
/// command that the user may not execute.
record OnceCommand(NameTable<Command> commands) implements Command {

    static final String NAME = "KV.ONCE";

    private static final int COMMAND_INDEX = 2;
    private static final int FINGERPRINT_BYTES_MAX = 1_024;
    private static final long RETENTION_MILLIS = 3_600_000;

    @Override
    public Reply run(Invocation call) {
        Request wrapped = call.request().subRequest(COMMAND_INDEX);
        Command command = commands.get(wrapped.bytesAt(0));
        if (command == null || wrapped.is(0, NAME)) {
            throw new CommandError(wrapped.text(0) + " cannot be used with KV.ONCE");
        }
        return run(
                call.request().bytesAt(1),
                command,
                new Invocation(wrapped, call.workspace(), call.client(), call.valueBytesMax()));
    }

    /// Executes a command, or returns the stored reply if the command has already been executed with this id.
    static Reply run(byte[] id, Command command, Invocation call) {
        if (id.length == 0 || id.length > Invocation.KEY_BYTES_MAX) {
            throw new CommandError("the operation id is empty, or longer than 64 KiB");
        }
        Key key = HiddenKeys.storedReply(id);
        byte[] fingerprint = fingerprintOf(call.request(), call.database());
        Item storedItem = call.workspace().find(key);
        if (storedItem != null && storedItem.content() instanceof Content.Text(var replyRecord)) {
            BytesReader stored = new BytesReader(replyRecord.bytes());
            if (!Arrays.equals(fingerprint, stored.bytes())) {
                throw new CommandError("the operation id belongs to another command; not executed");
            }
            return ReplyFormat.read(stored);
        }
        Reply reply = command.run(call);
        if (reply instanceof Reply.Failure && call.workspace().changedBytes() == 0) {
            // Do not store an error that changed nothing. After NOSCRIPT, for example, the client may send the script
            // with the same id.
            return reply;
        }
        BytesWriter replyRecord = new BytesWriter(64).bytes(fingerprint);
        ReplyFormat.write(reply, replyRecord);
        call.workspace()
                .put(
                        key,
                        Item.text(replyRecord.toByteArray())
                                .withExpiry(call.workspace().wallMillis() + RETENTION_MILLIS));
        return reply;
    }

    /// Returns the fingerprint of a command. It consists of a hash of the whole command and of its first bytes,
    /// which contain the keys.
    private static byte[] fingerprintOf(Request command, int database) {
        BytesWriter serialized = new BytesWriter(64).varint(database);
        serialized.bytes(Value.of(command.text(0).toUpperCase(Locale.ROOT)).bytes());
        for (int i = 1; i < command.size(); i++) {
            serialized.bytes(command.bytesAt(i));
        }
        byte[] commandBytes = serialized.toByteArray();
        int prefixLength = Math.min(commandBytes.length, FINGERPRINT_BYTES_MAX);
        return new BytesWriter(prefixLength + Long.BYTES)
                .i64(XxHash64.hash(commandBytes, 0, commandBytes.length, 0))
                .raw(Arrays.copyOf(commandBytes, prefixLength))
                .toByteArray();
    }
}
