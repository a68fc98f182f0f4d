package io.murmur.server.redis.leaderless.data;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.text.SetOptions;
import io.murmur.engine.text.TextCommands;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.FailureReplies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongFunction;

/// Implements `SET`, `SETEX`, `PSETEX`, `MSET`, `MSETEX`, `DEL`, `UNLINK` and `DELEX` for leaderless (`active` and
/// `passive`) keys. Commands on `raft` and `paxos` keys never reach this class:
/// [io.murmur.server.redis.group.GroupRouter] sends them to their group, where the `engine` package executes them.
///
/// A write takes three steps:
///
/// 1. The handler parses the request and creates one [ClientOperation] per key.
/// 2. [Call#submit] passes the operation to a coordinator, which replicates the write
///    ([io.murmur.leaderless.operation.WriteMachine]).
/// 3. When enough replicas have stored the write, or when the write fails, a callback converts the [Outcome] to the
///    reply.
///
/// These commands carry no causal context, so each write supersedes all writes to its key that were acknowledged
/// before. The server creates their operation ids. A client that wants to pass its own context or id uses
/// [ContextCommands].
///
/// For the whole path of a write, see "A SET without a leader" in `src/docs/internals/architecture.md`.
final class WriteCommands {
    private static final Reply EXISTED = Reply.number(1);
    private static final Reply UNKNOWN = FailureReplies.of(Failure.UNKNOWN);

    private final DataDependencies dependencies;

    private final CommandHandler engine;

    /// @param engine executes the options that depend on the current value
    WriteCommands(DataDependencies dependencies, CommandHandler engine) {
        this.engine = engine;
        this.dependencies = dependencies;
    }

    /// Implements `SET key value [EX seconds | PX milliseconds | EXAT time | PXAT time | KEEPTTL]`.
    void set(Call call) {
        SetOptions options = SetOptions.ofSet(call.request());
        if (options.readsValue()) {
            engine.handle(call);
        } else {
            write(call, 2, expiryOf(call.request(), options));
        }
    }

    /// Implements `SETEX key seconds value`.
    void setEx(Call call) {
        write(call, 3, dependencies.expiryOptions().parseForWrite(call.request(), 2, Expiry.EX));
    }

    /// Implements `PSETEX key milliseconds value`.
    void psetEx(Call call) {
        write(call, 3, dependencies.expiryOptions().parseForWrite(call.request(), 2, Expiry.PX));
    }

    /// Submits a write of the key at argument 1, and replies when the write has finished.
    ///
    /// @param valueIndex the index of the argument that holds the value
    /// @param expiry the expiry time in milliseconds since 1970, [Lifetime#PLAIN] for no expiry, or [Lifetime#KEPT]
    ///     to keep the key's current expiry time
    private void write(Call call, int valueIndex, long expiry) {
        dependencies.write(
                call, new Mutation.Set(Arguments.value(call.request(), valueIndex), expiry), _ -> Replies.OK);
    }

    /// Returns the expiry time in the form that [#write] takes.
    private long expiryOf(Request request, SetOptions options) {
        Expiry unit = options.unit();
        return unit != null
                ? dependencies.expiryOptions().parseForWrite(request, options.timeIndex(), unit)
                : options.keepsTtl() ? Lifetime.KEPT : Lifetime.PLAIN;
    }

    /// Implements `MSET key value [key value ...]`. Each key is written by a separate operation, so the command is
    /// not atomic.
    void mset(Call call) {
        Request request = call.request();
        // The command name is followed by pairs, so a valid request has an odd size.
        if (request.size() % 2 == 0) {
            throw new CommandError("wrong number of arguments for 'mset' command");
        }
        writePairs(call, 1, request.size() / 2, Lifetime.PLAIN, Replies.OK);
    }

    /// Implements `MSETEX count key value... [option...]`. Like `MSET`, it is not atomic.
    void msetEx(Call call) {
        int count = TextCommands.parsePairCount(call.request());
        SetOptions options = SetOptions.ofMsetEx(call.request());
        if (options.readsValue()) {
            engine.handle(call);
        } else {
            writePairs(call, 2, count, expiryOf(call.request(), options), Reply.number(1));
        }
    }

    private void writePairs(Call call, int firstKeyIndex, int count, long expiry, Reply success) {
        List<ClientOperation.Put> writes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int index = firstKeyIndex + 2 * i;
            Key key = dependencies.arguments().key(call, index);
            writes.add(
                    dependencies.newWrite(key, new Mutation.Set(Arguments.value(call.request(), index + 1), expiry)));
        }
        submitAll(call, writes, _ -> success);
    }

    /// Implements `DELEX key`, which is a `DEL` unless it has a condition.
    void delEx(Call call) {
        switch (call.request().size()) {
            case 2 -> delete(call);
            case 4 -> engine.handle(call);
            default -> throw new CommandError("wrong number of arguments for 'delex' command");
        }
    }

    /// Implements `DEL` and `UNLINK`. Each key is deleted by a separate operation. The reply is the number of keys
    /// that existed.
    void delete(Call call) {
        List<ClientOperation.Put> writes = dependencies.keysFrom(call, 1).stream()
                .map(key -> dependencies.newWrite(key, new Mutation.Delete()))
                .toList();
        submitAll(call, writes, Reply::number);
    }

    /// Submits the writes of one `MSET` or `DEL`, and replies when the last one has finished.
    ///
    /// - If all writes succeeded, the reply is built from the number of keys that existed.
    /// - If only some succeeded, the reply is the error `UNKNOWN`.
    /// - If none succeeded, the reply is the error of one write. `UNKNOWN` takes precedence, because any other
    ///   error tells the client that nothing was executed.
    private static void submitAll(Call call, List<ClientOperation.Put> writes, LongFunction<Reply> toSuccess) {
        KeyResults.collect(
                call,
                writes,
                (_, outcome) -> outcome instanceof Outcome.Written written
                        ? (written.existed() ? EXISTED : Replies.ZERO)
                        : FailureReplies.of(outcome),
                replies -> {
                    List<Reply> failures = replies.stream()
                            .filter(Reply.Failure.class::isInstance)
                            .toList();
                    if (failures.isEmpty()) {
                        call.answer(toSuccess.apply(Collections.frequency(replies, EXISTED)));
                    } else if (failures.size() < replies.size()) {
                        call.answer(FailureReplies.partlyWritten());
                    } else {
                        call.answer(failures.contains(UNKNOWN) ? UNKNOWN : failures.getFirst());
                    }
                });
    }
}
