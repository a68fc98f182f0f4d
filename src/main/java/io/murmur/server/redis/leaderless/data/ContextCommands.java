package io.murmur.server.redis.leaderless.data;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Implements `KV.GET`, `KV.SET` and `KV.DEL`, which are Murmur's own commands for leaderless (`active` and
/// `passive`) keys.
///
/// `KV.GET` returns all concurrent values of a key, together with a causal context ([ContextToken]). A write that
/// passes this context back supersedes exactly those values. A client can also choose the quorum of a request, and
/// give a write an operation id so that the write is safe to retry.
///
/// A write with an id is treated as a retry unless the client adds `FIRST`. This default is the safe one: a client
/// that forgets `FIRST` only pays one more round trip. With the opposite default, a client that forgets to mark a
/// retry could have its write executed twice.
final class ContextCommands {

    private final DataDependencies dependencies;
    private final RequestQuorums quorums;

    ContextCommands(DataDependencies dependencies, ShownClusterCache cluster) {
        this.dependencies = dependencies;
        this.quorums = new RequestQuorums(dependencies.namespaces(), cluster);
    }

    /// Implements `KV.GET key [R n [WEAK]]`.
    void get(Call call) {
        Request request = call.request();
        Key key = dependencies.arguments().key(call, 1);
        // 0 selects the read quorum of the namespace.
        int readQuorum = 0;
        boolean isWeak = request.size() == 5 && request.is(4, "WEAK");
        if ((request.size() == 4 || isWeak) && request.is(2, "R")) {
            readQuorum = request.number(3, 1, quorums.replicaCount());
            quorums.checkReadQuorum(key, readQuorum, isWeak);
        } else if (request.size() != 2) {
            throw Arguments.syntaxError();
        }
        call.submit(new ClientOperation.Get(key, readQuorum), outcome -> call.answer(valuesAndContext(key, outcome)));
    }

    private Reply valuesAndContext(Key key, Outcome outcome) {
        if (!(outcome instanceof Outcome.Read(var object))) {
            return FailureReplies.of(outcome);
        }
        List<Reply> values = new ArrayList<>();
        for (Sibling sibling : dependencies.visibleSiblings(key, object)) {
            Value value = sibling.value();
            if (value != null) {
                values.add(Reply.bulk(value.bytes()));
            }
        }
        return Reply.map(
                Reply.bulk("values"),
                new Reply.Array(values),
                Reply.bulk("context"),
                Reply.bulk(ContextToken.encode(key, object.past())));
    }

    void set(Call call) {
        write(call, Arguments.value(call.request(), 2), 3);
    }

    void delete(Call call) {
        write(call, null, 2);
    }

    private void write(Call call, @Nullable Value value, int firstOptionIndex) {
        Key key = dependencies.arguments().key(call, 1);
        Options options = new Options(key, call.request(), firstOptionIndex, value != null);
        if (options.hasForeignContext) {
            call.answer(FailureReplies.of(Failure.FOREIGN_CONTEXT));
            return;
        }
        if (options.writeQuorum > 0) {
            quorums.checkWriteQuorum(key, options.writeQuorum, options.isWeak);
        }
        OperationId id = options.id;
        // A write without a client's id cannot be retried, so this is its only attempt.
        AttemptCount attempt =
                id == null ? AttemptCount.ONLY : options.isFirst ? AttemptCount.FIRST : AttemptCount.AGAIN;
        var write = new ClientOperation.Put(
                key,
                Mutation.of(value, options.expiry),
                options.past,
                id == null ? dependencies.operationIds().next() : id,
                attempt,
                options.writeQuorum);
        call.submit(
                write,
                outcome -> call.answer(
                        outcome instanceof Outcome.Written written
                                ? Reply.bulk(ContextToken.encode(key, written.past()))
                                : FailureReplies.of(outcome)));
    }

    /// The parsed options of a write: `CONTEXT token`, `ID operation-id [FIRST]`, `W n [WEAK]`, and `EX seconds` or
    /// `PX milliseconds`. Each option may appear once, in any order.
    private final class Options {

        private @Nullable CausalPast past;
        private @Nullable OperationId id;
        private boolean isFirst;
        /// Whether the client passed a context that belongs to another key.
        private boolean hasForeignContext;
        private boolean isWeak;
        private int writeQuorum;
        private long expiry = Lifetime.PLAIN;

        Options(Key key, Request request, int firstIndex, boolean mayExpire) {
            int index = firstIndex;
            while (index < request.size()) {
                if (request.is(index, "FIRST") && id != null && !isFirst) {
                    isFirst = true;
                    index++;
                    continue;
                }
                if (request.is(index, "WEAK") && writeQuorum > 0 && !isWeak) {
                    isWeak = true;
                    index++;
                    continue;
                }
                if (index + 1 >= request.size()) {
                    throw Arguments.syntaxError();
                }
                parseOptionWithValue(key, request, index, mayExpire);
                index += 2;
            }
        }

        private void parseOptionWithValue(Key key, Request request, int index, boolean mayExpire) {
            if (request.is(index, "CONTEXT") && past == null && !hasForeignContext) {
                past = ContextToken.decode(key, request.bytesAt(index + 1));
                hasForeignContext = past == null;
            } else if (request.is(index, "ID") && id == null) {
                id = parseId(request.text(index + 1));
            } else if (request.is(index, "W") && writeQuorum == 0) {
                writeQuorum = request.number(index + 1, 1, quorums.replicaCount());
            } else if ((request.is(index, "EX") || request.is(index, "PX")) && mayExpire && expiry == Lifetime.PLAIN) {
                Expiry unit = request.is(index, "EX") ? Expiry.EX : Expiry.PX;
                expiry = dependencies.expiryOptions().parseForWrite(request, index + 1, unit);
            } else {
                throw Arguments.syntaxError();
            }
        }

        private static OperationId parseId(String text) {
            try {
                return OperationId.parse(text);
            } catch (IllegalArgumentException _) {
                throw new CommandError("an operation id has 32 hexadecimal digits: 16 random digits that identify the"
                        + " client, 11 for its clock in milliseconds, and 5 for a counter");
            }
        }
    }
}
