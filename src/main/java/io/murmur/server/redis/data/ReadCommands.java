package io.murmur.server.redis.data;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Implements `GET` and the other commands that read whole values or check whether keys exist, for leaderless
/// (`active` and `passive`) keys. The `engine` package implements the same commands for `raft` and `paxos` keys.
///
/// A command with several keys reads each key in a separate operation, so the keys may be in different slots.
public final class ReadCommands {

    private static final Reply FOUND = Reply.number(1);
    private static final Reply NOTHING = Reply.bulk("");

    private final DataSupplies supplies;

    ReadCommands(DataSupplies supplies) {
        this.supplies = supplies;
    }

    void get(Call call) {
        supplies.readValue(call, ReadCommands::bulk);
    }

    void strlen(Call call) {
        supplies.readValue(call, value -> value == null ? Replies.ZERO : Reply.number(value.length()));
    }

    /// Implements `GETRANGE`. Both offsets are inclusive, and negative offsets count from the end.
    void range(Call call) {
        long first = call.request().number(2);
        long last = call.request().number(3);
        supplies.readValue(call, value -> value == null ? NOTHING : Reply.bulk(part(value.bytes(), first, last)));
    }

    private static byte[] part(byte[] bytes, long first, long last) {
        long from = Math.max(0, first < 0 ? bytes.length + first : first);
        // As in Redis, an offset before the start of the value means the start, unless the range is reversed.
        boolean isTurned = first < 0 && last < 0 && first > last;
        long to = 1 + Math.min(bytes.length - 1, Math.max(0, last < 0 ? bytes.length + last : last));
        return isTurned || from >= to ? new byte[0] : Arrays.copyOfRange(bytes, (int) from, (int) to);
    }

    void type(Call call) {
        Key key = supplies.arguments().key(call, 1);
        call.submit(
                new ClientOperation.Get(key, 0),
                outcome -> call.answer(
                        outcome instanceof Outcome.Read(var object)
                                ? new Reply.Simple(wordOf(supplies.typeOf(key, object)))
                                : FailureReplies.of(outcome)));
    }

    /// Returns the name that `TYPE` reports for a type.
    public static String wordOf(@Nullable KeyType type) {
        return switch (type) {
            case null -> "none";
            case STRING -> "string";
            case SET -> "set";
            case HASH -> "hash";
            case SORTED_SET -> "zset";
        };
    }

    void mget(Call call) {
        many(
                call,
                (key, object) -> supplies.isCollection(key, object) ? Replies.NULL : bulk(supplies.shown(key, object)),
                Reply.Listing::new);
    }

    void exists(Call call) {
        many(
                call,
                (key, object) -> supplies.typeOf(key, object) == null ? Replies.ZERO : FOUND,
                replies -> Reply.number(replies.stream().filter(FOUND::equals).count()));
    }

    private interface OfObject {
        Reply reply(Key key, StoredObject object);
    }

    private static Reply bulk(@Nullable Value value) {
        return value == null ? Replies.NULL : Reply.bulk(value.bytes());
    }

    /// Reads every key of the request, and replies when all reads have finished.
    ///
    /// @param each converts one key to a reply
    /// @param together combines the replies of all keys
    private void many(Call call, OfObject each, Function<List<Reply>, Reply> together) {
        Gathering gathering = new Gathering(call, each, call.request().size() - 1, together);
        Key[] keys = new Key[gathering.waiting];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = supplies.arguments().key(call, i + 1);
        }
        for (int i = 0; i < keys.length; i++) {
            int index = i;
            call.submit(new ClientOperation.Get(keys[i], 0), outcome -> gathering.add(index, keys[index], outcome));
        }
    }

    /// Collects the values of all keys of one command, and replies when every read has finished. If a read failed,
    /// the reply is the first error.
    private static final class Gathering {

        private final Call call;
        private final OfObject each;
        private final Reply[] replies;
        private final Function<List<Reply>, Reply> together;
        private @Nullable Outcome failed;
        private int waiting;

        Gathering(Call call, OfObject each, int count, Function<List<Reply>, Reply> together) {
            this.call = call;
            this.each = each;
            this.replies = new Reply[count];
            this.together = together;
            this.waiting = count;
        }

        void add(int index, Key key, Outcome outcome) {
            if (outcome instanceof Outcome.Read(var object)) {
                replies[index] = each.reply(key, object);
            } else if (failed == null) {
                failed = outcome;
            }
            waiting--;
            if (waiting == 0) {
                call.answer(failed == null ? together.apply(Arrays.asList(replies)) : FailureReplies.of(failed));
            }
        }
    }
}
