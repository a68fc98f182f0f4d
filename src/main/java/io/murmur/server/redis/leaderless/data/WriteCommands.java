package io.murmur.server.redis.leaderless.data;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import org.jspecify.annotations.Nullable;

/// Implements `SET`, `SETEX`, `PSETEX`, `MSET`, `DEL` and `UNLINK` for leaderless (`active` and `passive`) keys.
/// Commands on `raft` and `paxos` keys never reach this class: [io.murmur.server.redis.group.GroupRouter] sends them
/// to their group, where the `engine` package executes them.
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
/// For the whole path of a write, see "A SET without a leader" in `src/docs/architecture.md`.
final class WriteCommands {

    private static final Reply CONDITIONS_UNSUPPORTED = new Reply.Failure(
            "NOTSUPPORTED",
            "SET with NX, XX, GET or IFEQ needs a key of a namespace with protocol = raft or paxos, where only one"
                    + " client can win. Here, use KV.GET and KV.SET with CONTEXT to detect concurrent writes."
                    + " Nothing was written.");
    /// The options of `SET` that depend on the current value. They cannot be atomic for a leaderless key, because
    /// several replicas may accept writes at the same time.
    private static final NameTable<Reply> UNSUPPORTED_OPTIONS = new NameTable<>(16);

    static {
        for (String option : new String[] {"NX", "XX", "GET", "IFEQ", "IFNE", "IFDEQ", "IFDNE"}) {
            UNSUPPORTED_OPTIONS.put(option, CONDITIONS_UNSUPPORTED);
        }
    }

    private final DataDependencies dependencies;

    WriteCommands(DataDependencies dependencies) {
        this.dependencies = dependencies;
    }

    /// Implements `SET key value [EX seconds | PX milliseconds | EXAT time | PXAT time | KEEPTTL]`.
    void set(Call call) {
        Request request = call.request();
        SetOptions options = new SetOptions(request);
        if (options.error != null) {
            call.answer(options.error);
        } else {
            write(call, 2, options.expiry);
        }
    }

    /// Implements `SETEX key seconds value`.
    void setEx(Call call) {
        write(call, 3, dependencies.expiryOptions().parseForWrite(call.request(), 2, ExpiryOptions.Unit.EX));
    }

    /// Implements `PSETEX key milliseconds value`.
    void psetEx(Call call) {
        write(call, 3, dependencies.expiryOptions().parseForWrite(call.request(), 2, ExpiryOptions.Unit.PX));
    }

    /// Submits a write of the key at argument 1, and replies when the write has finished.
    ///
    /// @param valueIndex the index of the argument that holds the value
    /// @param expiry the expiry time in milliseconds since 1970, [Lifetime#PLAIN] for no expiry, or [Lifetime#KEPT]
    ///     to keep the key's current expiry time
    private void write(Call call, int valueIndex, long expiry) {
        Key key = dependencies.arguments().key(call, 1);
        call.submit(
                dependencies.newWrite(key, new Mutation.Set(Arguments.value(call.request(), valueIndex), expiry)),
                outcome -> call.answer(outcome instanceof Outcome.Written ? Replies.OK : FailureReplies.of(outcome)));
    }

    /// The parsed options of `SET`. A request may have at most one expiry option.
    private final class SetOptions {

        private long expiry = Lifetime.PLAIN;
        /// The error reply if the request has an unsupported option, and null otherwise.
        private @Nullable Reply error;

        SetOptions(Request request) {
            // The options follow `SET key value`.
            int index = 3;
            while (index < request.size()) {
                ExpiryOptions.Unit unit = ExpiryOptions.unitAt(request, index);
                Reply unsupported = UNSUPPORTED_OPTIONS.get(request.bytesAt(index));
                boolean isKeepTtl = request.is(index, "KEEPTTL");
                if (unsupported != null) {
                    error = dependencies.withNamespace(unsupported, request, 1);
                } else if (expiry == Lifetime.PLAIN && isKeepTtl) {
                    expiry = Lifetime.KEPT;
                } else if (expiry == Lifetime.PLAIN && unit != null && index + 1 < request.size()) {
                    index++;
                    expiry = dependencies.expiryOptions().parseForWrite(request, index, unit);
                } else {
                    throw Arguments.syntaxError();
                }
                index++;
            }
        }
    }

    /// Implements `MSET key value [key value ...]`. Each key is written by a separate operation, so the command is
    /// not atomic.
    void mset(Call call) {
        Request request = call.request();
        // The command name is followed by pairs, so a valid request has an odd size.
        if (request.size() % 2 == 0) {
            throw new CommandError("wrong number of arguments for 'mset' command");
        }
        ClientOperation[] writes = new ClientOperation[request.size() / 2];
        for (int i = 0; i < writes.length; i++) {
            writes[i] =
                    newPlainWrite(dependencies.arguments().key(call, 1 + 2 * i), Arguments.value(request, 2 + 2 * i));
        }
        submitAll(writes, new WriteCollector(call, writes.length, false));
    }

    /// Implements `DEL` and `UNLINK`. Each key is deleted by a separate operation. The reply is the number of keys
    /// that existed.
    void delete(Call call) {
        Request request = call.request();
        ClientOperation[] writes = new ClientOperation[request.size() - 1];
        for (int i = 0; i < writes.length; i++) {
            writes[i] = newPlainWrite(dependencies.arguments().key(call, i + 1), null);
        }
        submitAll(writes, new WriteCollector(call, writes.length, true));
    }

    private static void submitAll(ClientOperation[] writes, WriteCollector collector) {
        for (ClientOperation write : writes) {
            collector.call.submit(write, collector::add);
        }
    }

    /// Creates a write without an expiry time. If `value` is null, the write deletes the key.
    private ClientOperation newPlainWrite(Key key, @Nullable Value value) {
        return dependencies.newWrite(key, Mutation.of(value, Lifetime.PLAIN));
    }

    /// Collects the outcomes of all writes of one `MSET` or `DEL`, and replies when the last write has finished.
    ///
    /// - If all writes succeeded, the reply is `OK` or the number of deleted keys.
    /// - If only some succeeded, the reply is the error `UNKNOWN`.
    /// - If none succeeded, the reply is the error of one write. `UNKNOWN` takes precedence, because any other
    ///   error tells the client that nothing was executed.
    private static final class WriteCollector {

        private final Call call;
        private final boolean repliesWithCount;
        private int pending;
        private int succeeded;
        private long existingKeys;
        private @Nullable Outcome failed;

        WriteCollector(Call call, int count, boolean repliesWithCount) {
            this.call = call;
            this.repliesWithCount = repliesWithCount;
            this.pending = count;
        }

        void add(Outcome outcome) {
            if (outcome instanceof Outcome.Written written) {
                succeeded++;
                existingKeys += written.existed() ? 1 : 0;
            } else if (failed == null || isUnknown(outcome)) {
                failed = outcome;
            }
            pending--;
            if (pending == 0) {
                call.answer(reply());
            }
        }

        private Reply reply() {
            if (failed == null) {
                return repliesWithCount ? Reply.number(existingKeys) : Replies.OK;
            }
            return succeeded > 0 ? FailureReplies.partlyWritten() : FailureReplies.of(failed);
        }

        private static boolean isUnknown(Outcome outcome) {
            return outcome instanceof Outcome.Failed(var failure) && failure == Failure.UNKNOWN;
        }
    }
}
