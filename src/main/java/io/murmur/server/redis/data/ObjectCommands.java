package io.murmur.server.redis.data;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import java.util.function.BiFunction;

/// Implements `OBJECT` and `MEMORY USAGE` for leaderless (`active` and `passive`) keys. These commands read a key and
/// describe how it is stored.
final class ObjectCommands {

    private static final int KEY_AT = 2;
    private static final Reply AS_IT_CAME = Reply.bulk("raw");
    private static final Reply IN_ONE_ROW = Reply.bulk("listpack");
    private static final Reply ONE = Reply.number(1);

    private final DataSupplies supplies;

    ObjectCommands(DataSupplies supplies) {
        this.supplies = supplies;
    }

    /// Registers the handlers of these commands in `registry`.
    void writeInto(CommandRegistry registry) {
        registry.serve(
                        "OBJECT ENCODING",
                        call -> look(call, (type, _) -> type == KeyType.STRING ? AS_IT_CAME : IN_ONE_ROW))
                .serve("OBJECT REFCOUNT", call -> look(call, (_, _) -> ONE))
                .serve("MEMORY USAGE", this::usage);
    }

    private void usage(Call call) {
        Request request = call.request();
        boolean hasSamples = request.size() == 5 && request.is(3, "SAMPLES");
        if (request.size() > 3 && !hasSamples) {
            throw Arguments.syntaxError();
        }
        if (hasSamples) {
            request.number(4, 0, Integer.MAX_VALUE);
        }
        Key key = supplies.arguments().key(call, KEY_AT);
        look(call, (_, object) -> Reply.number(Footprint.bytesOf(key, object)));
    }

    /// Reads the key and replies with the result of `shown`, or with null if the key does not exist.
    private void look(Call call, BiFunction<KeyType, StoredObject, Reply> shown) {
        Key key = supplies.arguments().key(call, KEY_AT);
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            if (outcome instanceof Outcome.Read(var object)) {
                KeyType type = supplies.typeOf(key, object);
                call.answer(type == null ? Replies.NULL : shown.apply(type, object));
            } else {
                call.answer(FailureReplies.of(outcome));
            }
        });
    }
}
