package io.murmur.client;

import io.murmur.client.reply.Reply;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Commands that wait for their reply. Each throws a [MurmurException] if it fails.
///
/// An interrupt ends the call with such an exception, and leaves the thread interrupted.
public interface Commands {
    /// Executes any command, such as `call("ZRANGE", "scores", 0, 9)`.
    ///
    /// @param words each is a string, a byte array or a number
    /// @throws IllegalArgumentException for a command that would change a connection, such as `MULTI` or `SELECT`
    Reply call(Object... words);

    /// Returns the value of a key in UTF-8; null if it is missing.
    default @Nullable String get(String key) {
        return call("GET", key).asText();
    }

    /// Returns the value of a key; null if it is missing.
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

    /// Sets a key only if it is missing, and returns whether it was. Needs `raft` or `paxos`.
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

    /// Lets a key expire after the given time, and returns whether it exists.
    default boolean expire(String key, Duration timeToLive) {
        return call("PEXPIRE", key, timeToLive.toMillis()).asLong() > 0;
    }

    /// Adds to a counter, and returns its new value.
    default long increment(String key, long by) {
        return call("INCRBY", key, by).asLong();
    }

    /// Returns a field of a hash; null if it is missing.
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
