package io.murmur.client;

import io.murmur.client.commands.TypedCommands;
import io.murmur.client.commands.async.AsyncTypedCommands;
import io.murmur.client.reply.Reply;
import java.util.concurrent.CompletableFuture;

/// Commands that convert their values with a codec, and leave the execution to other commands.
final class CodecView {
    private CodecView() {}

    record Blocking<V>(Commands target, Codec<V> codec) implements TypedCommands<V> {
        @Override
        public Reply call(Object... words) {
            return target.call(words);
        }

        @Override
        public byte[] encodeValue(V value) {
            return codec.encode(value);
        }

        @Override
        public V decodeValue(byte[] bytes) {
            return codec.decode(bytes);
        }
    }

    record Async<V>(AsyncCommands target, Codec<V> codec) implements AsyncTypedCommands<V> {
        @Override
        public CompletableFuture<Reply> call(Object... words) {
            return target.call(words);
        }

        @Override
        public byte[] encodeValue(V value) {
            return codec.encode(value);
        }

        @Override
        public V decodeValue(byte[] bytes) {
            return codec.decode(bytes);
        }
    }
}
