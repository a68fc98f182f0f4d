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

    private static final Reply OTHER_COMMAND = Reply.error("the operation id belongs to another command; not executed");

    void addTo(NameTable<Command> commands, Engine engine) {
        commands.put(Sequenced.RUN, call -> {
            Request command = call.request().from(Sequenced.COMMAND_AT);
            return run(call.request().at(1), call.keys(), () -> engine.runKnown(command, call.keys(), call.client()));
        });
        commands.put(Sequenced.SETTLE, call -> {
            Reply reply = ReplyFormat.read(new BytesReader(call.request().at(3)));
            return run(call.request().at(2), call.keys(), () -> reply);
        });
    }

    /// Executes `commands` and stores their reply, unless this operation or a later one with the same id has
    /// already completed.
    Reply run(byte[] encoded, Workspace keys, Supplier<Reply> commands) {
        Sequenced operation = Sequenced.read(encoded);
        Item last = keys.find(operation.row());
        if (last != null) {
            BytesReader stored = new BytesReader(last.content().value().bytes());
            long number = stored.varint();
            if (number == operation.number()) {
                // The same number means a retry, unless the hash shows that the commands differ.
                return stored.i64() == operation.mark() ? ReplyFormat.read(stored) : OTHER_COMMAND;
            } else if (number > operation.number() && safeguards.has(Safeguard.REFUSE_SUPERSEDED)) {
                return new Reply.Failure(
                        "SUPERSEDED", "the operation id has reached the sequence number " + number + "; not executed");
            }
        }
        Reply reply = commands.get();
        // The reply is stored even if nothing changed. Otherwise a delayed duplicate could take effect after the
        // client has received this reply.
        if (keys.changedBytes() > 0 || safeguards.has(Safeguard.REMEMBER_WITHOUT_EFFECT)) {
            BytesWriter out = new BytesWriter(32).varint(operation.number()).i64(operation.mark());
            ReplyFormat.write(reply, out);
            long expiresAt =
                    Math.ceilDiv(keys.wallMillis() + RETENTION_MILLIS, EXPIRY_STEP_MILLIS) * EXPIRY_STEP_MILLIS;
            keys.write(operation.row(), Item.text(out.toByteArray()).until(expiresAt));
        }
        return reply;
    }
}
