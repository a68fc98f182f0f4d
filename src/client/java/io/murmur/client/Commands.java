package io.murmur.client;

import io.murmur.client.reply.Reply;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Commands that wait for their reply. Each method throws a [MurmurException] if its command fails.
///
/// If the calling thread is interrupted, the call throws such an exception and the thread stays interrupted.
public interface Commands {
    /// Executes any command, such as `call("ZRANGE", "scores", 0, 9)`.
    ///
    /// @param words the command's name and arguments, each a string, a byte array or a number
    /// @throws IllegalArgumentException if the command would change the state of a connection, as `MULTI` and
    ///     `SELECT` do
    Reply call(Object... words);

    /// Returns the value of a key decoded as UTF-8, or null if the key does not exist.
    default @Nullable String get(String key) {
        return call("GET", key).asText();
    }

    /// Returns the value of a key, or null if the key does not exist.
    default byte @Nullable [] getBytes(String key) {
        return call("GET", key).asBytes();
    }

    /// Sets a key to a string, a byte array or a number.
    default void set(String key, Object value) {
        call("SET", key, value);
    }

    /// Sets a key that expires after the given time.
    default void set(String key, Object value, Duration timeToLive) {
        call("SET", key, value, "PX", timeToLive.toMillis());
    }

    /// Sets a key only if it does not exist, and returns whether the key was set. Requires a `raft` or `paxos`
    /// namespace.
    default boolean setIfAbsent(String key, Object value) {
        return call("SETNX", key, value).asLong() > 0;
    }

    /// Deletes a key, if it exists.
    default void delete(String key) {
        call("KV.DEL", key);
    }

    /// Returns whether a key exists.
    default boolean exists(String key) {
        return call("EXISTS", key).asLong() > 0;
    }

    /// Sets a key to expire after the given time, and returns whether the key exists.
    default boolean expire(String key, Duration timeToLive) {
        return call("PEXPIRE", key, timeToLive.toMillis()).asLong() > 0;
    }

    /// Adds to a counter, and returns its new value.
    default long increment(String key, long by) {
        return call("INCRBY", key, by).asLong();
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
}
