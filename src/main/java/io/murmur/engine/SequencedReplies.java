package io.murmur.engine;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.NameTable;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import io.murmur.resp.Request;
import java.util.function.Supplier;

/// Executes each [Sequenced] operation at most once, like the slot table of NFSv4.1 sessions (RFC 8881, 2.10.6). For
/// each id, one hidden row stores the number, the command hash and the reply of the last operation.
record SequencedReplies(Safeguards safeguards) {

    private static final long RETENTION_MILLIS = 3_600_000;

    /// Expiry times are rounded up to a multiple of this value, so that a busy id adds few entries to the expiry
    /// index.
    private static final long EXPIRY_STEP_MILLIS = 60_000;

    private static final Reply ID_REUSED_ERROR =
            Reply.error("the operation id belongs to another command; not executed");

    void addTo(NameTable<Command> commands, Engine engine) {
        commands.put(Sequenced.RUN, call -> {
            Request command = call.request().subRequest(Sequenced.COMMAND_INDEX);
            return run(
                    call.request().bytesAt(1),
                    call.workspace(),
                    () -> engine.runPart(command, call.workspace(), call.client()));
        });
        commands.put(Sequenced.SETTLE, call -> {
            Reply reply = ReplyFormat.read(new BytesReader(call.request().bytesAt(3)));
            return run(call.request().bytesAt(2), call.workspace(), () -> reply);
        });
    }

    /// Executes `commands` and stores their reply, unless this operation or a later one with the same id has
    /// already completed.
    Reply run(byte[] encoded, Workspace workspace, Supplier<Reply> commands) {
        Sequenced operation = Sequenced.read(encoded);
        Item lastOperation = workspace.find(operation.row());
        if (lastOperation != null) {
            BytesReader stored = new BytesReader(lastOperation.content().value().bytes());
            long number = stored.varint();
            if (number == operation.number()) {
                // The same number means a retry, unless the hash shows that the commands differ.
                return stored.i64() == operation.commandHash() ? ReplyFormat.read(stored) : ID_REUSED_ERROR;
            } else if (number > operation.number() && safeguards.has(Safeguard.REFUSE_SUPERSEDED)) {
                return new Reply.Failure(
                        "SUPERSEDED", "the operation id has reached the sequence number " + number + "; not executed");
            }
        }
        Reply reply = commands.get();
        // The reply is stored even if nothing changed. Otherwise a delayed duplicate could take effect after the
        // client has received this reply.
        if (workspace.changedBytes() > 0 || safeguards.has(Safeguard.REMEMBER_WITHOUT_EFFECT)) {
            BytesWriter out = new BytesWriter(32).varint(operation.number()).i64(operation.commandHash());
            ReplyFormat.write(reply, out);
            long expiresAt =
                    Math.ceilDiv(workspace.wallMillis() + RETENTION_MILLIS, EXPIRY_STEP_MILLIS) * EXPIRY_STEP_MILLIS;
            workspace.write(operation.row(), Item.text(out.toByteArray()).withExpiry(expiresAt));
        }
        return reply;
    }
}
