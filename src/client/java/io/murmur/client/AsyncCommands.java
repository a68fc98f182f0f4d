package io.murmur.client;

import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands that return a future instead of waiting for the reply. Every future completes. If there is no reply
/// within the timeout, it fails with a [MurmurException].
///
/// A call blocks only if the client has reached its [limit of calls in flight][ClientSettings.Builder#maxInFlight].
/// Callbacks run on a thread pool of the client, never on its network thread.
public interface AsyncCommands {
    /// Executes any command, such as `call("ZRANGE", "scores", 0, 9)`.
    ///
    /// @param words the command's name and arguments, each a string, a byte array or a number
    /// @throws IllegalArgumentException if the command would change the state of a connection, as `MULTI` and
    ///     `SELECT` do
    CompletableFuture<Reply> call(Object... words);

    /// Returns the value of a key decoded as UTF-8, or null if the key does not exist.
    default CompletableFuture<@Nullable String> get(String key) {
        return call("GET", key).thenApply(Reply::asText);
    }

    /// Returns the value of a key, or null if the key does not exist.
    default CompletableFuture<byte @Nullable []> getBytes(String key) {
        return call("GET", key).thenApply(Reply::asBytes);
    }

    /// Sets a key to a string, a byte array or a number.
    default CompletableFuture<Void> set(String key, Object value) {
        return call("SET", key, value).thenAccept(reply -> {});
    }

    /// Sets a key that expires after the given time.
    default CompletableFuture<Void> set(String key, Object value, Duration timeToLive) {
        return call("SET", key, value, "PX", timeToLive.toMillis()).thenAccept(reply -> {});
    }

    /// Sets a key only if it does not exist, and returns whether the key was set. Requires a `raft` or `paxos`
    /// namespace.
    default CompletableFuture<Boolean> setIfAbsent(String key, Object value) {
        return call("SETNX", key, value).thenApply(reply -> reply.asLong() > 0);
    }

    /// Deletes a key, if it exists.
    default CompletableFuture<Void> delete(String key) {
        return call("KV.DEL", key).thenAccept(reply -> {});
    }

    /// Returns whether a key exists.
    default CompletableFuture<Boolean> exists(String key) {
        return call("EXISTS", key).thenApply(reply -> reply.asLong() > 0);
    }

    /// Sets a key to expire after the given time, and returns whether the key exists.
    default CompletableFuture<Boolean> expire(String key, Duration timeToLive) {
        return call("PEXPIRE", key, timeToLive.toMillis()).thenApply(reply -> reply.asLong() > 0);
    }

    /// Adds to a counter, and returns its new value.
    default CompletableFuture<Long> increment(String key, long by) {
        return call("INCRBY", key, by).thenApply(Reply::asLong);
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
}
