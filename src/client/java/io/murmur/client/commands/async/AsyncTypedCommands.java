// Generated from ../TypedCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The commands of all data types, for values that a codec converts. See `Commands.withCodec`.
///
/// @param <V> the type of the values
public interface AsyncTypedCommands<V> extends AsyncDataCommands<V> {
    /// Returns the value of a key, or null if the key does not exist.
    default CompletableFuture<@Nullable V> get(String key) {
        return call("GET", key).thenApply(reply -> Replies.value(this, reply));
    }

    /// Sets the value of a key, and removes its expiry time.
    default CompletableFuture<Void> set(String key, V value) {
        return call("SET", key, encodeValue(value)).thenAccept(reply -> {});
    }

    /// Sets a key that expires after the given time.
    default CompletableFuture<Void> set(String key, V value, Duration timeToLive) {
        return call("SET", key, encodeValue(value), "PX", Words.millis(timeToLive))
                .thenAccept(reply -> {});
    }

    /// Sets a key only if it does not exist, and returns whether the key was set. A leaderless key needs
    /// `conditions = best-effort`.
    default CompletableFuture<Boolean> setIfAbsent(String key, V value) {
        return call("SETNX", key, encodeValue(value)).thenApply(reply -> Replies.flag(reply));
    }

    /// Sets a key with an expiry time only if it does not exist, and returns whether the key was set. A leaderless
    /// key needs `conditions = best-effort`.
    default CompletableFuture<Boolean> setIfAbsent(String key, V value, Duration timeToLive) {
        return call("SET", key, encodeValue(value), "NX", "PX", Words.millis(timeToLive))
                .thenApply(reply -> Replies.isPresent(reply));
    }

    /// Publishes a message, and returns the number of its receivers.
    default CompletableFuture<Long> publish(String channel, V message) {
        return call("PUBLISH", channel, encodeValue(message)).thenApply(reply -> reply.asLong());
    }
}
