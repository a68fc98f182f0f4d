package io.murmur.client.commands;

import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The commands of all data types, for values that a codec converts. See `Commands.withCodec`.
///
/// @param <V> the type of the values
public interface TypedCommands<V> extends DataCommands<V> {
    /// Returns the value of a key, or null if the key does not exist.
    default @Nullable V get(String key) {
        return Replies.value(this, call("GET", key));
    }

    /// Sets the value of a key, and removes its expiry time.
    default void set(String key, V value) {
        call("SET", key, encodeValue(value));
    }

    /// Sets a key that expires after the given time.
    default void set(String key, V value, Duration timeToLive) {
        call("SET", key, encodeValue(value), "PX", Words.millis(timeToLive));
    }

    /// Sets a key only if it does not exist, and returns whether the key was set. A leaderless key needs
    /// `conditions = best-effort`.
    default boolean setIfAbsent(String key, V value) {
        return Replies.flag(call("SETNX", key, encodeValue(value)));
    }

    /// Sets a key with an expiry time only if it does not exist, and returns whether the key was set. A leaderless
    /// key needs `conditions = best-effort`.
    default boolean setIfAbsent(String key, V value, Duration timeToLive) {
        return Replies.isPresent(call("SET", key, encodeValue(value), "NX", "PX", Words.millis(timeToLive)));
    }

    /// Publishes a message, and returns the number of its receivers.
    default long publish(String channel, V message) {
        return call("PUBLISH", channel, encodeValue(message)).asLong();
    }
}
