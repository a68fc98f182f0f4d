package io.murmur.server.redis.data;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import java.util.List;
import java.util.function.LongUnaryOperator;

/// Implements the commands that read and set expiry times, for leaderless (`active` and `passive`) keys. The `engine`
/// package implements them for `raft` and `paxos` keys.
///
/// An expiry is stored as a separate event. It supersedes the expiries that were acknowledged before, but it never
/// supersedes a value. If expiries are concurrent, the latest expiry time wins.
final class ExpiryCommands {

    private static final Reply CONDITIONS = new Reply.Failure(
            "NOTSUPPORTED",
            "NX, XX, GT and LT need a key of a namespace with protocol = raft or paxos, because other replicas may"
            + " see a different expiry time. Here the latest of concurrent expiry times wins. Nothing was written.");

    private static final Reply NO_KEY = Reply.number(-2);
    private static final Reply NO_END = Reply.number(-1);
    private static final Reply ONE = Reply.number(1);
    private static final long MILLIS_PER_SECOND = 1_000;

    private final DataSupplies supplies;
    private final Arguments arguments;
    private final ExpiryOptions expiryOptions;

    ExpiryCommands(DataSupplies supplies) {
        this.supplies = supplies;
        this.arguments = supplies.arguments();
        this.expiryOptions = supplies.expiryOptions();
    }

    void expire(Call call) {
        expire(call, ExpiryOptions.Unit.EX);
    }

    void pexpire(Call call) {
        expire(call, ExpiryOptions.Unit.PX);
    }

    void expireAt(Call call) {
        expire(call, ExpiryOptions.Unit.EXAT);
    }

    void pexpireAt(Call call) {
        expire(call, ExpiryOptions.Unit.PXAT);
    }

    /// Sets the expiry time of a key. A time in the past deletes the key immediately.
    private void expire(Call call, ExpiryOptions.Unit unit) {
        Request request = call.request();
        if (request.size() > 3) {
            call.answer(
                    isCondition(request, 3)
                            ? supplies.withNamespace(CONDITIONS, request, 1)
                            : Reply.error("Unsupported option " + request.text(3)));
            return;
        }
        long end = expiryOptions.at(request, 2, unit);
        call.submit(
                put(arguments.key(call, 1), expiryOptions.isPast(end, unit) ? Lifetime.PLAIN : end),
                outcome -> call.answer(replyTo(outcome)));
    }

    private static Reply replyTo(Outcome outcome) {
        if (outcome instanceof Outcome.Written written) {
            return written.existed() ? ONE : Replies.ZERO;
        }
        return isAbsent(outcome) ? Replies.ZERO : FailureReplies.of(outcome);
    }

    private static boolean isAbsent(Outcome outcome) {
        return outcome instanceof Outcome.Failed(var failure) && failure == Failure.NO_SUCH_KEY;
    }

    private static boolean isCondition(Request request, int index) {
        return request.is(index, "NX") || request.is(index, "XX") || request.is(index, "GT") || request.is(index, "LT");
    }

    /// Creates the operation that sets the expiry time of a key. With [Lifetime#PLAIN], the operation deletes the
    /// key.
    private ClientOperation put(Key key, long end) {
        return supplies.put(key, Mutation.of(null, end));
    }

    /// Implements `PERSIST`. A read determines the reply, and the write that follows removes the expiry time.
    void persist(Call call) {
        Key key = arguments.key(call, 1);
        Both both = new Both(call);
        call.submit(
                new ClientOperation.Get(key, 0),
                outcome -> both.read(outcome, object -> {
                    long end = supplies.endOf(key, object);
                    return end == Expiry.NEVER || end == Lifetime.PLAIN ? Replies.ZERO : ONE;
                }));
        call.submit(put(key, Lifetime.ENDLESS), both::written);
    }

    /// Implements `GETEX`. Sets the expiry time only after a read has found a value to return.
    void getEx(Call call) {
        Request request = call.request();
        Key key = arguments.key(call, 1);
        boolean persists = request.size() == 3 && request.is(2, "PERSIST");
        long end = request.size() == 2 ? Lifetime.KEPT : persists ? Lifetime.ENDLESS : endOf(request);
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            Both both = new Both(call);
            if (outcome instanceof Outcome.Read(var object) && supplies.isCollection(key, object)) {
                call.answer(FailureReplies.of(Failure.WRONG_TYPE));
                return;
            }
            both.read(outcome, object -> value(key, object));
            if (both.showed && end != Lifetime.KEPT) {
                call.submit(put(key, end), both::written);
            } else {
                call.answer(both.reply);
            }
        });
    }

    private long endOf(Request request) {
        ExpiryOptions.Unit unit = request.size() == 4 ? ExpiryOptions.unitAt(request, 2) : null;
        if (unit == null) {
            throw Arguments.syntaxError();
        }
        return expiryOptions.ofWrite(request, 3, unit);
    }

    private Reply value(Key key, StoredObject object) {
        List<Sibling> visible = supplies.visible(key, object);
        var value = visible.isEmpty() ? null : visible.getFirst().value();
        return value == null ? Replies.NULL : Reply.bulk(value.bytes());
    }

    void ttl(Call call) {
        tell(call, end -> inSeconds(expiryOptions.millisUntil(end)));
    }

    void pttl(Call call) {
        tell(call, expiryOptions::millisUntil);
    }

    void expireTime(Call call) {
        tell(call, ExpiryCommands::inSeconds);
    }

    void pexpireTime(Call call) {
        tell(call, end -> end);
    }

    /// Converts milliseconds to the nearest whole second, as Redis does.
    private static long inSeconds(long millis) {
        return (millis + MILLIS_PER_SECOND / 2) / MILLIS_PER_SECOND;
    }

    /// Reads the expiry time of the key, and replies with the result of `words`. Replies with -2 if the key does not
    /// exist, and with -1 if it does not expire.
    private void tell(Call call, LongUnaryOperator words) {
        Key key = arguments.key(call, 1);
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            if (!(outcome instanceof Outcome.Read(var object))) {
                call.answer(FailureReplies.of(outcome));
                return;
            }
            long end = supplies.endOf(key, object);
            call.answer(
                    end == Lifetime.PLAIN
                            ? NO_KEY
                            : end == Expiry.NEVER ? NO_END : Reply.number(Math.max(0, words.applyAsLong(end))));
        });
    }

    /// Combines the outcomes of a read and of the write that follows it into one reply.
    private final class Both {

        private final Call call;
        private Reply reply = Replies.NULL;
        private boolean failed;
        private boolean showed;

        Both(Call call) {
            this.call = call;
        }

        private interface OfObject {
            Reply reply(StoredObject object);
        }

        void read(Outcome outcome, OfObject found) {
            if (outcome instanceof Outcome.Read(var object)) {
                reply = found.reply(object);
                showed = object.isAliveAt(expiryOptions.now());
            } else {
                failed = true;
                reply = FailureReplies.of(outcome);
            }
        }

        /// Replies when the write has finished. The replica that coordinates the write may lack the value that the
        /// read returned. In that case nothing was written, and the client is told to retry.
        void written(Outcome outcome) {
            if (isAbsent(outcome) && showed) {
                call.answer(FailureReplies.of(Failure.TRY_AGAIN));
            } else if (isAbsent(outcome)) {
                call.answer(reply);
            } else if (outcome instanceof Outcome.Written) {
                call.answer(failed ? FailureReplies.ofSome() : reply);
            } else {
                call.answer(FailureReplies.of(outcome));
            }
        }
    }
}
