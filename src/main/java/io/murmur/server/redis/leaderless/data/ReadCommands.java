package io.murmur.server.redis.leaderless.data;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Implements `GET` and the other commands that read whole values or check whether keys exist, for leaderless
/// (`active` and `passive`) keys.
///
/// A command with several keys reads each key in a separate operation, so the keys may be in different slots.
public final class ReadCommands {

    private static final Reply FOUND = Reply.number(1);

    private final DataDependencies dependencies;

    ReadCommands(DataDependencies dependencies) {
        this.dependencies = dependencies;
    }

    void get(Call call) {
        dependencies.readValue(call, (value, _) -> call.answer(bulkOrNull(value)));
    }

    void type(Call call) {
        Key key = dependencies.arguments().key(call, 1);
        call.submit(
                new ClientOperation.Get(key, 0),
                outcome -> call.answer(
                        outcome instanceof Outcome.Read(var object)
                                ? new Reply.Simple(typeName(dependencies.typeOf(key, object)))
                                : FailureReplies.of(outcome)));
    }

    /// Returns the name that `TYPE` reports for a type.
    public static String typeName(@Nullable KeyType type) {
        return switch (type) {
            case null -> "none";
            case STRING -> "string";
            case SET -> "set";
            case HASH -> "hash";
            case LIST -> "list";
            case SORTED_SET -> "zset";
        };
    }

    void mget(Call call) {
        readAll(
                call,
                // As in Redis, MGET returns nil instead of an error for a key of another type.
                (key, object) -> dependencies.isCollection(key, object)
                        ? Replies.NULL
                        : bulkOrNull(dependencies.visibleValue(key, object)),
                Reply.Array::new);
    }

    void exists(Call call) {
        readAll(
                call,
                (key, object) -> dependencies.typeOf(key, object) == null ? Replies.ZERO : FOUND,
                replies -> Reply.number(replies.stream().filter(FOUND::equals).count()));
    }

    private interface ObjectToReply {
        Reply reply(Key key, StoredObject object);
    }

    static Reply bulkOrNull(@Nullable Value value) {
        return value == null ? Replies.NULL : Reply.bulk(value.bytes());
    }

    /// Reads every key of the request, and replies when all reads have finished.
    ///
    /// @param toReply converts one key to a reply
    /// @param combine combines the replies of all keys
    private void readAll(Call call, ObjectToReply toReply, Function<List<Reply>, Reply> combine) {
        ReadCollector collector =
                new ReadCollector(call, toReply, call.request().size() - 1, combine);
        // Validates all keys before the first read is submitted.
        Key[] keys = new Key[collector.pending];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = dependencies.arguments().key(call, i + 1);
        }
        for (int i = 0; i < keys.length; i++) {
            int index = i;
            call.submit(new ClientOperation.Get(keys[i], 0), outcome -> collector.add(index, keys[index], outcome));
        }
    }

    /// Collects the values of all keys of one command, and replies when every read has finished. If a read failed,
    /// the reply is the first error.
    private static final class ReadCollector {

        private final Call call;
        private final ObjectToReply toReply;
        private final Reply[] replies;
        private final Function<List<Reply>, Reply> combine;
        private @Nullable Outcome firstFailure;
        private int pending;

        ReadCollector(Call call, ObjectToReply toReply, int count, Function<List<Reply>, Reply> combine) {
            this.call = call;
            this.toReply = toReply;
            this.replies = new Reply[count];
            this.combine = combine;
            this.pending = count;
        }

        void add(int index, Key key, Outcome outcome) {
            if (outcome instanceof Outcome.Read(var object)) {
                replies[index] = toReply.reply(key, object);
            } else if (firstFailure == null) {
                firstFailure = outcome;
            }
            pending--;
            if (pending == 0) {
                call.answer(
                        firstFailure == null ? combine.apply(Arrays.asList(replies)) : FailureReplies.of(firstFailure));
            }
        }
    }
}
