package io.murmur.server.redis.leaderless.data;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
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
import java.util.function.LongUnaryOperator;

/// Implements the commands that read and set expiry times, for leaderless (`active` and `passive`) keys.
///
/// An expiry is stored as a separate event. It supersedes the expiries that were acknowledged before, but it never
/// supersedes a value. If expiries are concurrent, the latest expiry time wins.
final class ExpiryCommands {

    private static final Reply NO_KEY = Reply.number(-2);
    private static final Reply NO_EXPIRY = Reply.number(-1);
    private static final Reply ONE = Reply.number(1);
    private static final long MILLIS_PER_SECOND = 1_000;

    private final DataDependencies dependencies;
    private final Arguments arguments;
    private final ExpiryOptions expiryOptions;

    private final CommandHandler engine;

    /// @param engine executes `EXPIRE` with a condition
    ExpiryCommands(DataDependencies dependencies, CommandHandler engine) {
        this.engine = engine;
        this.dependencies = dependencies;
        this.arguments = dependencies.arguments();
        this.expiryOptions = dependencies.expiryOptions();
    }

    /// Sets the expiry time of a key. A time in the past deletes the key immediately.
    void expire(Call call, Expiry unit) {
        Request request = call.request();
        if (request.size() > 3) {
            if (!isCondition(request, 3)) {
                throw new CommandError("Unsupported option " + request.text(3));
            }
            engine.handle(call);
            return;
        }
        long expiry = expiryOptions.parse(request, 2, unit);
        call.submit(
                newExpiryWrite(arguments.key(call, 1), expiryOptions.isPast(expiry, unit) ? Lifetime.PLAIN : expiry),
                outcome -> call.answer(toExpireReply(outcome)));
    }

    private static Reply toExpireReply(Outcome outcome) {
        if (outcome instanceof Outcome.Written onWritten) {
            return onWritten.existed() ? ONE : Replies.ZERO;
        }
        return isNoSuchKey(outcome) ? Replies.ZERO : FailureReplies.of(outcome);
    }

    private static boolean isNoSuchKey(Outcome outcome) {
        return outcome instanceof Outcome.Failed(var failure) && failure == Failure.NO_SUCH_KEY;
    }

    private static boolean isCondition(Request request, int index) {
        return request.is(index, "NX") || request.is(index, "XX") || request.is(index, "GT") || request.is(index, "LT");
    }

    /// Creates the operation that sets the expiry time of a key. With [Lifetime#PLAIN], the operation deletes the
    /// key.
    private ClientOperation newExpiryWrite(Key key, long expiry) {
        return dependencies.newWrite(key, Mutation.of(null, expiry));
    }

    /// Implements `PERSIST`. As in the engine, it writes nothing if the key does not expire.
    void persist(Call call) {
        Key key = arguments.key(call, 1);
        DataDependencies.read(call, key, object -> {
            if (expires(key, object)) {
                call.submit(newExpiryWrite(key, Lifetime.ENDLESS), written -> call.answer(toExpireReply(written)));
            } else {
                call.answer(Replies.ZERO);
            }
        });
    }

    private boolean expires(Key key, StoredObject object) {
        long expiry = dependencies.expiryOf(key, object);
        return expiry != Lifetime.ENDLESS && expiry != Lifetime.PLAIN;
    }

    /// Implements `GETEX`. Sets the expiry time only after a read has found a value to return.
    void getEx(Call call) {
        Request request = call.request();
        Key key = arguments.key(call, 1);
        int optionIndex = indexOfLastOption(request);
        Expiry unit = optionIndex == 0 ? null : Expiry.parseOption(request, optionIndex);
        dependencies.readValue(call, (value, object) -> {
            if (value == null || optionIndex == 0 || (unit == null && !expires(key, object))) {
                call.answer(ReadCommands.bulkOrNull(value));
                return;
            }
            // As in Redis, the time is checked only if the key exists.
            try {
                long expiry =
                        unit == null ? Lifetime.ENDLESS : expiryOptions.parseForWrite(request, optionIndex + 1, unit);
                // If the key has ended since the read, the command counts as executed just before.
                call.submit(
                        newExpiryWrite(key, expiry),
                        outcome -> call.answer(
                                outcome instanceof Outcome.Written || isNoSuchKey(outcome)
                                        ? Reply.bulk(value.bytes())
                                        : FailureReplies.of(outcome)));
            } catch (CommandError invalidTime) {
                call.answer(invalidTime.reply());
            }
        });
    }

    /// Returns the index of the last option of `GETEX`, or 0 if it has none. An option may be repeated, but not
    /// combined with another one.
    private static int indexOfLastOption(Request request) {
        int last = 0;
        int index = 2;
        while (index < request.size()) {
            Expiry unit = Expiry.parseOption(request, index);
            boolean isComplete = unit == null ? request.is(index, "PERSIST") : index + 1 < request.size();
            if (!isComplete || unit != Expiry.parseOption(request, 2)) {
                throw Arguments.syntaxError();
            }
            last = index;
            index += unit == null ? 1 : 2;
        }
        return last;
    }

    void ttl(Call call) {
        replyWithExpiry(call, expiry -> toSeconds(expiryOptions.millisUntil(expiry)));
    }

    void pttl(Call call) {
        replyWithExpiry(call, expiryOptions::millisUntil);
    }

    void expireTime(Call call) {
        replyWithExpiry(call, ExpiryCommands::toSeconds);
    }

    void pexpireTime(Call call) {
        replyWithExpiry(call, expiry -> expiry);
    }

    /// Converts milliseconds to the nearest whole second, as Redis does.
    private static long toSeconds(long millis) {
        return (millis + MILLIS_PER_SECOND / 2) / MILLIS_PER_SECOND;
    }

    /// Reads the expiry time of the key, and replies with the result of `convert`. Replies with -2 if the key does not
    /// exist, and with -1 if it does not expire.
    private void replyWithExpiry(Call call, LongUnaryOperator convert) {
        Key key = arguments.key(call, 1);
        DataDependencies.read(call, key, object -> {
            long expiry = dependencies.expiryOf(key, object);
            call.answer(
                    // `expiryOf` returns PLAIN for a key that does not exist.
                    expiry == Lifetime.PLAIN
                            ? NO_KEY
                            : expiry == Lifetime.ENDLESS
                                    ? NO_EXPIRY
                                    : Reply.number(Math.max(0, convert.applyAsLong(expiry))));
        });
    }
}
