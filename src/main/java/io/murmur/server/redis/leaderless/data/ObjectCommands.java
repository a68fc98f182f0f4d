package io.murmur.server.redis.leaderless.data;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import java.util.function.BiFunction;

/// Implements `OBJECT` and `MEMORY USAGE` for leaderless (`active` and `passive`) keys. These commands read a key and
/// describe how it is stored.
final class ObjectCommands {

    private static final int KEY_INDEX = 2;
    private static final Reply STRING_ENCODING = Reply.bulk("raw");
    private static final Reply COLLECTION_ENCODING = Reply.bulk("listpack");
    private static final Reply ONE = Reply.number(1);

    private final DataDependencies dependencies;

    ObjectCommands(DataDependencies dependencies) {
        this.dependencies = dependencies;
    }

    /// Registers the handlers of these commands in `registry`.
    void registerIn(CommandRegistry registry) {
        registry.serve(
                        "OBJECT ENCODING",
                        call -> inspect(
                                call, (type, _) -> type == KeyType.STRING ? STRING_ENCODING : COLLECTION_ENCODING))
                .serve("OBJECT REFCOUNT", call -> inspect(call, (_, _) -> ONE))
                .serve("MEMORY USAGE", this::memoryUsage);
    }

    private void memoryUsage(Call call) {
        Request request = call.request();
        boolean hasSamples = request.size() == 5 && request.is(3, "SAMPLES");
        if (request.size() > 3 && !hasSamples) {
            throw Arguments.syntaxError();
        }
        if (hasSamples) {
            // The number is only validated. The size is exact, so no sampling is needed.
            request.number(4, 0, Integer.MAX_VALUE);
        }
        Key key = dependencies.arguments().key(call, KEY_INDEX);
        inspect(call, (_, object) -> Reply.number(Footprint.bytesOf(key, object)));
    }

    /// Reads the key and replies with the result of `toReply`, or with null if the key does not exist.
    private void inspect(Call call, BiFunction<KeyType, StoredObject, Reply> toReply) {
        Key key = dependencies.arguments().key(call, KEY_INDEX);
        DataDependencies.read(call, key, object -> {
            KeyType type = dependencies.typeOf(key, object);
            call.answer(type == null ? Replies.NULL : toReply.apply(type, object));
        });
    }
}
