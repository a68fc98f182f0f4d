package io.murmur.client;

import io.murmur.client.commands.DataCommands;
import io.murmur.client.commands.ScriptCommands;
import io.murmur.client.commands.TypedCommands;
import io.murmur.client.data.Script;
import io.murmur.client.internal.typed.Words;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands that wait for their reply. Each method throws a [MurmurException] if its command fails.
///
/// If the calling thread is interrupted, the call throws such an exception and the thread stays interrupted.
///
/// Most methods are inherited from [DataCommands] and [ScriptCommands]. Their values are strings in UTF-8. For bytes
/// and other types, use [#withCodec].
public interface Commands extends DataCommands<String>, ScriptCommands {
    /// Executes any command, such as `call("OBJECT", "ENCODING", "scores")`.
    ///
    /// @param words the command's name and arguments, each a string, a byte array, a number or a UUID
    /// @throws IllegalArgumentException if the command would change the state of a connection, as `MULTI` and
    ///     `SELECT` do
    @Override
    Reply call(Object... words);

    /// Returns the same commands for values of another type, such as `withCodec(Codec.bytes())`.
    default <V> TypedCommands<V> withCodec(Codec<V> codec) {
        return new CodecView.Blocking<>(this, codec);
    }

    /// Returns the value of a key decoded as UTF-8, or null if the key does not exist.
    default @Nullable String get(String key) {
        return call("GET", key).asText();
    }

    /// Returns the value of a key, or null if the key does not exist.
    default byte @Nullable [] getBytes(String key) {
        return call("GET", key).asBytes();
    }

    /// Sets a key to a string, a byte array, a number or a UUID. Other types need [#withCodec].
    default void set(String key, Object value) {
        call("SET", key, value);
    }

    /// Sets a key that expires after the given time.
    default void set(String key, Object value, Duration timeToLive) {
        call("SET", key, value, "PX", Words.millis(timeToLive));
    }

    /// Sets a key only if it does not exist, and returns whether the key was set. Requires a `raft` or `paxos`
    /// namespace.
    default boolean setIfAbsent(String key, Object value) {
        return call("SETNX", key, value).asLong() > 0;
    }

    /// Sets a key with an expiry time only if it does not exist, and returns whether the key was set. Requires a
    /// `raft` or `paxos` namespace.
    default boolean setIfAbsent(String key, Object value, Duration timeToLive) {
        return !call("SET", key, value, "NX", "PX", Words.millis(timeToLive)).isNull();
    }

    /// Returns a field of a hash, or null if the field does not exist.
    default @Nullable String getField(String key, String field) {
        return call("HGET", key, field).asText();
    }

    /// Sets a field of a hash.
    default void setField(String key, String field, Object value) {
        call("HSET", key, field, value);
    }

    /// Publishes a message, and returns the number of its receivers.
    default long publish(String channel, Object message) {
        return call("PUBLISH", channel, message).asLong();
    }

    @Override
    default Reply eval(Script script, List<String> keys, List<?> arguments) {
        return Scripts.run(this, "", script, keys, arguments);
    }

    @Override
    default Reply evalReadonly(Script script, List<String> keys, List<?> arguments) {
        return Scripts.run(this, "_RO", script, keys, arguments);
    }

    @Override
    default byte[] encodeValue(String value) {
        return Codec.text().encode(value);
    }

    @Override
    default String decodeValue(byte[] bytes) {
        return Codec.text().decode(bytes);
    }
}
