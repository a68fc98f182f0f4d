package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.List;

/// The rules for a *batch*: several commands of a pipeline that a [Sequencer] sends as one transaction.
///
/// A Raft group executes a transaction in order, and completely or not at all. The batch has one operation id, so the
/// [Dispatcher] retries it like any other write, and the server stores one row for all its replies.
final class Batch {

    private Batch() {}

    /// Returns whether a command has the same effect and reply within a transaction as by itself. Murmur's own
    /// commands depend on versions, tokens or wrappers. `OBJECT` and `MEMORY` describe what replicas have stored.
    static boolean mayContain(Command command) {
        String name = command.name();
        if (name.startsWith("KV.")) {
            return name.equals("KV.DEL") && command.words().size() == 2;
        }
        return !command.isFenced() && !name.startsWith("OBJECT") && !name.startsWith("MEMORY");
    }

    static Request requestOf(List<Command> commands) {
        return new Request(commands, true, Request.ANY_CONNECTION, null, null, false);
    }

    /// Returns whether a node has refused the batch as a whole, and no attempt can take effect any more. The cause may
    /// be a single command, or the size of the batch.
    static boolean isRefused(Request batch, Outcome outcome) {
        if (outcome.kind() != Outcome.Kind.ANSWERED) {
            return outcome.kind() == Outcome.Kind.NOT_EXECUTED && isFinal(outcome.reply());
        }
        // Outside database 0, a node refuses an EXEC without operation id with a list of errors.
        return batch.hasOnlyReads()
                && (!hasAllReplies(batch, outcome)
                        || outcome.reply().asList().get(0).errorCode().equals(Errors.ABORTED));
    }

    private static boolean hasAllReplies(Request batch, Outcome outcome) {
        return outcome.reply().type() == Reply.Type.LIST
                && outcome.reply().asList().size() == batch.commands().size();
    }

    /// Returns whether an error has ended the batch, as opposed to its timeout.
    private static boolean isFinal(Reply error) {
        String code = error.errorCode();
        return code.equals(Errors.DISK_FULL)
                || (!code.isEmpty() && !code.equals(Errors.UNKNOWN) && !Errors.TEMPORARY_CODES.contains(code));
    }

    /// Returns the outcome of one command of a batch.
    static Outcome outcomeOf(Request batch, int position, Outcome whole) {
        Command command = batch.commands().get(position);
        boolean isAnswered = whole.kind() == Outcome.Kind.ANSWERED;
        if (isAnswered && hasAllReplies(batch, whole)) {
            return Outcome.ofReply(command, whole.reply().asList().get(position), whole.link(), whole.attempts());
        }
        boolean isRead = command.effect() == Command.Effect.READS;
        Identity retry = whole.retry();
        return new Outcome(
                isRead ? Outcome.Kind.NOT_EXECUTED : isAnswered ? Outcome.Kind.UNKNOWN : whole.kind(),
                whole.reply(),
                isAnswered ? "the node has not replied to each command of its batch" : whole.reason(),
                whole.link(),
                whole.attempts(),
                null,
                null,
                isRead || retry == null ? null : retry.inBatch(batch, position));
    }
}
