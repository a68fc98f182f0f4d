package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Set;

/// The rules for a *batch*: several commands of a pipeline that a [Sequencer] sends as one transaction.
///
/// A Raft group executes a transaction in order, and completely or not at all. The batch has one operation id, so the
/// [Dispatcher] retries it like any other write, and the server stores one row for all its replies.
final class Batch {

    /// The writes that a leaderless namespace accepts together without any setting. None of them has an operation id by
    /// itself, so a batch costs them no retry. `SREM`, `HDEL` and `ZREM` merge differently in a transaction.
    private static final Set<String> MERGING_WRITES = Set.of("""
        INCR DECR INCRBY DECRBY INCRBYFLOAT EXPIRE PEXPIRE EXPIREAT PEXPIREAT SADD HSET HMSET HINCRBY HINCRBYFLOAT \
        ZADD ZINCRBY ZREMRANGEBYRANK ZREMRANGEBYSCORE LPUSH RPUSH LTRIM LREM\
        """.split(" ", -1));

    private static final Set<String> CONDITIONS = Set.of("NX", "XX", "GT", "LT");

    private Batch() {}

    /// Returns whether a command may be in a batch on a leaderless key. Such a batch has only that key.
    static boolean isMergingWrite(Command command) {
        boolean mayHaveCondition =
                command.name().equals("ZADD") || command.name().contains("EXPIRE");
        return MERGING_WRITES.contains(command.name())
                && !(mayHaveCondition
                        && command.words().stream()
                                .anyMatch(word -> word.length == 2 && CONDITIONS.contains(Command.toUpperCase(word))));
    }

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
        boolean isAborted = outcome.reply().type() == Reply.Type.LIST
                && outcome.reply().asList().stream()
                        .allMatch(reply -> reply.errorCode().equals(Errors.ABORTED));
        return batch.hasOnlyReads()
                ? isAborted || !hasAllReplies(batch, outcome)
                : isAborted && batch.commands().stream().allMatch(Batch::isMergingWrite);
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
        // While the feature level rises, a node may still execute the commands of a leaderless batch separately.
        if (isAnswered
                && hasAllReplies(batch, whole)
                && !(isMergingWrite(command)
                        && whole.reply().asList().get(position).errorCode().equals(Errors.UNKNOWN))) {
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
