package io.murmur.server.redis.leaderless.data;

import io.murmur.encoding.KeyType;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import java.util.Collections;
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
        DataDependencies.read(
                call, key, object -> call.answer(new Reply.Simple(typeName(dependencies.typeOf(key, object)))));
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
        KeyResults.readAll(
                call,
                dependencies.keysFrom(call, 1),
                // As in Redis, MGET returns nil instead of an error for a key of another type.
                (key, object) -> dependencies.isCollection(key, object)
                        ? Replies.NULL
                        : bulkOrNull(dependencies.visibleValue(key, object)),
                values -> call.answer(new Reply.Array(values)));
    }

    void exists(Call call) {
        KeyResults.readAll(
                call,
                dependencies.keysFrom(call, 1),
                (key, object) -> dependencies.typeOf(key, object) == null ? Replies.ZERO : FOUND,
                replies -> call.answer(Reply.number(Collections.frequency(replies, FOUND))));
    }

    static Reply bulkOrNull(@Nullable Value value) {
        return value == null ? Replies.NULL : Reply.bulk(value.bytes());
    }
}
