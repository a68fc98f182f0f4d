package io.murmur.client;

import io.murmur.client.commands.async.AsyncDataCommands;
import io.murmur.client.commands.async.AsyncScriptCommands;
import io.murmur.client.commands.async.AsyncTypedCommands;
import io.murmur.client.internal.typed.Words;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands that return a future instead of waiting for the reply. Every future completes. If there is no reply
/// within the timeout, it fails with a [MurmurException].
///
/// A call blocks only if the client has reached its [limit of calls in flight][ClientSettings.Builder#maxInFlight].
/// Callbacks run on a thread pool of the client, never on its network thread.
///
/// Most methods are inherited from [AsyncDataCommands] and [AsyncScriptCommands]. Their values are strings in UTF-8.
/// For bytes and other types, use [#withCodec].
public interface AsyncCommands extends AsyncDataCommands<String>, AsyncScriptCommands {
    /// Executes any command, such as `call("OBJECT", "ENCODING", "scores")`.
    ///
    /// @param words the command's name and arguments, each a string, a byte array, a number or a UUID
    /// @throws IllegalArgumentException if the command would change the state of a connection, as `MULTI` and
    ///     `SELECT` do
    @Override
    CompletableFuture<Reply> call(Object... words);

    /// Returns the same commands for values of another type, such as `withCodec(Codec.bytes())`. The commands of both
    /// objects belong to the same pipeline, session or transaction.
    default <V> AsyncTypedCommands<V> withCodec(Codec<V> codec) {
        return new CodecView.Async<>(this, codec);
    }

    /// Returns the value of a key decoded as UTF-8, or null if the key does not exist.
    default CompletableFuture<@Nullable String> get(String key) {
        return call("GET", key).thenApply(Reply::asText);
    }

    /// Returns the value of a key, or null if the key does not exist.
    default CompletableFuture<byte @Nullable []> getBytes(String key) {
        return call("GET", key).thenApply(Reply::asBytes);
    }

    /// Sets a key to a string, a byte array, a number or a UUID. Other types need [#withCodec].
    default CompletableFuture<Void> set(String key, Object value) {
        return call("SET", key, value).thenAccept(reply -> {});
    }

    /// Sets a key that expires after the given time.
    default CompletableFuture<Void> set(String key, Object value, Duration timeToLive) {
        return call("SET", key, value, "PX", Words.millis(timeToLive)).thenAccept(reply -> {});
    }

    /// Sets a key only if it does not exist, and returns whether the key was set. Requires a `raft` or `paxos`
    /// namespace.
    default CompletableFuture<Boolean> setIfAbsent(String key, Object value) {
        return call("SETNX", key, value).thenApply(reply -> reply.asLong() > 0);
    }

    /// Sets a key with an expiry time only if it does not exist, and returns whether the key was set. Requires a
    /// `raft` or `paxos` namespace.
    default CompletableFuture<Boolean> setIfAbsent(String key, Object value, Duration timeToLive) {
        return call("SET", key, value, "NX", "PX", Words.millis(timeToLive)).thenApply(reply -> !reply.isNull());
    }

    /// Returns a field of a hash, or null if the field does not exist.
    default CompletableFuture<@Nullable String> getField(String key, String field) {
        return call("HGET", key, field).thenApply(Reply::asText);
    }

    /// Sets a field of a hash.
    default CompletableFuture<Void> setField(String key, String field, Object value) {
        return call("HSET", key, field, value).thenAccept(reply -> {});
    }

    /// Publishes a message, and returns the number of its receivers.
    default CompletableFuture<Long> publish(String channel, Object message) {
        return call("PUBLISH", channel, message).thenApply(Reply::asLong);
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
