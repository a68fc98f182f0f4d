package io.murmur.client;

import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands that return at once. Each future completes, at the latest with a [MurmurException] at its timeout.
///
/// A call waits only if the client already has its [most calls in flight][ClientSettings.Builder#maxInFlight].
/// Callbacks run on a pool of the client, never on its network thread.
public interface AsyncCommands {
    /// Executes any command, such as `call("ZRANGE", "scores", 0, 9)`.
    ///
    /// @param words each is a string, a byte array or a number
    /// @throws IllegalArgumentException for a command that would change a connection, such as `MULTI` or `SELECT`
    CompletableFuture<Reply> call(Object... words);

    /// Returns the value of a key in UTF-8; null if it is missing.
    default CompletableFuture<@Nullable String> get(String key) {
        return call("GET", key).thenApply(Reply::asText);
    }

    /// Returns the value of a key; null if it is missing.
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

    /// Sets a key only if it is missing, and returns whether it was. Needs `raft` or `paxos`.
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

    /// Lets a key expire after the given time, and returns whether it exists.
    default CompletableFuture<Boolean> expire(String key, Duration timeToLive) {
        return call("PEXPIRE", key, timeToLive.toMillis()).thenApply(reply -> reply.asLong() > 0);
    }

    /// Adds to a counter, and returns its new value.
    default CompletableFuture<Long> increment(String key, long by) {
        return call("INCRBY", key, by).thenApply(Reply::asLong);
    }

    /// Returns a field of a hash; null if it is missing.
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
