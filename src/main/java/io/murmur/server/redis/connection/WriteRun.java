package io.murmur.server.redis.connection;

import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.FailureReplies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Pipelined writes of one leaderless key that travel as a single operation. By themselves, each would wait in
/// [KeyOrder] until the previous one is durable.
///
/// - Of several plain `SET` commands, only the last is sent. It would supersede the others.
/// - Increments, changes of elements and expiry times become a [Program] for the first replica.
///
/// If the operation has certainly had no effect, the writes are sent one by one, so that each gets its own error.
///
/// @param writes the writes in the order of their commands
/// @param operation the operation that replaces them
record WriteRun(List<PendingOperation> writes, ClientOperation operation) {

    /// These commands submit one operation each, and have short replies. The engine gives them the same meaning.
    private static final Set<String> PROGRAM_COMMANDS = Set.of("""
        INCR DECR INCRBY DECRBY INCRBYFLOAT EXPIRE PEXPIRE EXPIREAT PEXPIREAT SADD HSET HMSET HINCRBY HINCRBYFLOAT \
        ZADD ZINCRBY ZREMRANGEBYRANK ZREMRANGEBYSCORE LPUSH RPUSH LTRIM LREM\
        """.split(" ", -1));

    /// The engine gives these the same meaning too, unless they empty a key. It then deletes the key, which under
    /// `last-writer` also hides a concurrent `SET`. So a program with one of them must keep its keys.
    private static final Set<String> REMOVING_COMMANDS = Set.of("SREM", "HDEL", "ZREM");

    private static final Set<String> OVERWRITING_COMMANDS = Set.of("SET", "SETEX", "PSETEX");

    /// Other keys of the lane wait for a program, and each write of a large collection can take milliseconds.
    private static final int WRITES_MAX = 32;

    private static final int BYTES_MAX = 256 << 10;

    /// Returns the run that begins with `first`, or null if that write must go alone.
    ///
    /// @param waiting the later operations on the same key
    static @Nullable WriteRun of(
            PendingOperation first, Iterable<PendingOperation> waiting, ConnectionDependencies dependencies) {
        if (overwrites(first)) {
            List<PendingOperation> writes = collect(first, waiting, WriteRun::overwrites);
            return writes.size() == 1
                    ? null
                    : new WriteRun(writes, writes.getLast().operation());
        } else if (!fitsIntoProgram(first, dependencies)
                || !dependencies.cluster().hasLeaderlessCommands()) {
            return null;
        }
        List<PendingOperation> writes = collect(first, waiting, write -> fitsIntoProgram(write, dependencies));
        // Expiry times alone do not need the first replica, which may be far away.
        boolean needsFirstReplica =
                writes.stream().anyMatch(write -> ((ClientOperation.OfKey) write.operation()).replyDependsOnOrder());
        return needsFirstReplica && writes.size() > 1 ? new WriteRun(writes, programOf(writes, dependencies)) : null;
    }

    private static boolean overwrites(PendingOperation write) {
        return write.mayJoinRun()
                && write.command().isOneOf(OVERWRITING_COMMANDS)
                && write.operation() instanceof ClientOperation.Put put
                && put.mutation().end() != Lifetime.KEPT;
    }

    /// A decision keeps its own operation id, by which the outage report finds it.
    private static boolean fitsIntoProgram(PendingOperation write, ConnectionDependencies dependencies) {
        return write.mayJoinRun()
                && (write.command().isOneOf(PROGRAM_COMMANDS)
                        || (removes(write) && dependencies.cluster().hasPipelinedRemovals()))
                && !idOf(write).isDecision();
    }

    private static boolean removes(PendingOperation write) {
        return write.command().isOneOf(REMOVING_COMMANDS);
    }

    private static OperationId idOf(PendingOperation write) {
        return write.operation() instanceof ClientOperation.Put put
                ? put.operation()
                : ((ClientOperation.Execute) write.operation()).operation();
    }

    private static List<PendingOperation> collect(
            PendingOperation first, Iterable<PendingOperation> waiting, Predicate<PendingOperation> fits) {
        List<PendingOperation> writes = new ArrayList<>(List.of(first));
        long bytes = first.command().request().weight();
        for (PendingOperation next : waiting) {
            bytes += next.command().request().weight();
            if (writes.size() == WRITES_MAX || bytes > BYTES_MAX || !fits.test(next)) {
                break;
            }
            writes.add(next);
        }
        return writes;
    }

    /// The connection has checked the permissions of each command already.
    private static ClientOperation programOf(List<PendingOperation> writes, ConnectionDependencies dependencies) {
        Key key = Objects.requireNonNull(writes.getFirst().key());
        var program = new Program(
                writes.stream().map(write -> write.command().request()).toList(),
                writes.stream().anyMatch(WriteRun::removes)
                        ? Program.Form.TRANSACTION_THAT_KEEPS_KEYS
                        : Program.Form.TRANSACTION,
                Client.forDatabase(key.database()),
                List.of(),
                new Program.Origin(
                        dependencies.keyEvents().wantedClasses(),
                        dependencies.cluster().clockLeadMillis(),
                        0));
        return new ClientOperation.Execute(List.of(key), program.encode(), idOf(writes.getFirst()));
    }

    /// Returns whether none of the writes was executed, because the operation was refused or has exceeded a limit.
    static boolean isRefusal(Outcome outcome) {
        return outcome instanceof Outcome.Failed(var failure)
                ? failure != Failure.UNKNOWN
                : outcome instanceof Outcome.Executed executed
                        && !executed.hasWritten()
                        && ProgramResult.decode(executed.result()).reply() instanceof Reply.Failure;
    }

    /// Gives each command its reply. The outcome must not be a refusal.
    void answer(Outcome outcome) {
        List<Reply> replies = outcome instanceof Outcome.Executed executed
                ? ((Reply.Array) ProgramResult.decode(executed.result()).reply()).elements()
                : Collections.nCopies(
                        writes.size(), outcome instanceof Outcome.Written ? Replies.OK : FailureReplies.of(outcome));
        for (int i = 0; i < writes.size(); i++) {
            writes.get(i).command().answer(replies.get(i));
        }
    }
}
