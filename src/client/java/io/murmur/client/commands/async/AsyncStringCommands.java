// Generated from ../StringCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.SetOptions;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands for strings and counters. Commands with a condition, and those that change a part of a string, need
/// `conditions = best-effort` on leaderless keys.
///
/// @param <V> the type of the values
public interface AsyncStringCommands<V> extends AsyncCommandSender, ValueEncoding<V> {
    /// Sets a key with a condition or a lifetime, and returns whether the key was set.
    default CompletableFuture<Boolean> set(String key, V value, SetOptions options) {
        return call(Words.of("SET", key, encodeValue(value), options.words()))
                .thenApply(reply -> Replies.isPresent(reply));
    }

    /// Sets a key with a condition or a lifetime, and returns its previous value, or null if it had none.
    default CompletableFuture<@Nullable V> setGet(String key, V value, SetOptions options) {
        return call(Words.of("SET", key, encodeValue(value), options.words(), "GET"))
                .thenApply(reply -> Replies.value(this, reply));
    }

    /// Sets a key that expires after the given number of seconds.
    default CompletableFuture<Void> setex(String key, long seconds, V value) {
        return call("SET", key, encodeValue(value), "EX", seconds).thenAccept(reply -> {});
    }

    /// Sets a key that expires after the given number of milliseconds.
    default CompletableFuture<Void> psetex(String key, long millis, V value) {
        return call("SET", key, encodeValue(value), "PX", millis).thenAccept(reply -> {});
    }

    /// Sets a key only if it does not exist, and returns whether the key was set.
    default CompletableFuture<Boolean> setnx(String key, V value) {
        return call("SETNX", key, encodeValue(value)).thenApply(reply -> Replies.flag(reply));
    }

    /// Sets a key only if it has the expected value (`SET IFEQ`), and returns whether the key was set. The key
    /// loses its expiry time.
    default CompletableFuture<Boolean> setIfEqual(String key, V expected, V value) {
        return call("SET", key, encodeValue(value), "IFEQ", encodeValue(expected))
                .thenApply(reply -> Replies.isPresent(reply));
    }

    /// Sets a key only if it has the expected value (`SET IFEQ`), and returns whether the key was set.
    ///
    /// @param options the lifetime of the key
    default CompletableFuture<Boolean> setIfEqual(String key, V expected, V value, SetOptions options) {
        return call(Words.of("SET", key, encodeValue(value), "IFEQ", encodeValue(expected), options.words()))
                .thenApply(reply -> Replies.isPresent(reply));
    }

    /// Sets a key unless it has the value `unwanted` (`SET IFNE`), and returns whether the key was set.
    ///
    /// @param options the lifetime of the key
    default CompletableFuture<Boolean> setIfNotEqual(String key, V unwanted, V value, SetOptions options) {
        return call(Words.of("SET", key, encodeValue(value), "IFNE", encodeValue(unwanted), options.words()))
                .thenApply(reply -> Replies.isPresent(reply));
    }

    /// Returns a hash of a key's value, or null if the key does not exist. A condition can name this digest instead
    /// of a large value.
    default CompletableFuture<@Nullable String> digest(String key) {
        return call("DIGEST", key).thenApply(reply -> reply.asText());
    }

    /// Sets a key only if its value has this [digest][#digest] (`SET IFDEQ`), and returns whether the key was set.
    ///
    /// @param options the lifetime of the key
    default CompletableFuture<Boolean> setIfDigestEqual(String key, String digest, V value, SetOptions options) {
        return call(Words.of("SET", key, encodeValue(value), "IFDEQ", digest, options.words()))
                .thenApply(reply -> Replies.isPresent(reply));
    }

    /// Sets a key unless its value has this [digest][#digest] (`SET IFDNE`), and returns whether the key was set.
    ///
    /// @param options the lifetime of the key
    default CompletableFuture<Boolean> setIfDigestNotEqual(String key, String digest, V value, SetOptions options) {
        return call(Words.of("SET", key, encodeValue(value), "IFDNE", digest, options.words()))
                .thenApply(reply -> Replies.isPresent(reply));
    }

    /// Deletes a key only if it has the expected value (`DELIFEQ`), and returns whether the key was deleted.
    default CompletableFuture<Boolean> delIfEqual(String key, V expected) {
        return call("DELIFEQ", key, encodeValue(expected)).thenApply(reply -> Replies.flag(reply));
    }

    /// Deletes a key unless it has the value `kept` (`DELEX IFNE`), and returns whether the key was deleted.
    default CompletableFuture<Boolean> delIfNotEqual(String key, V kept) {
        return call("DELEX", key, "IFNE", encodeValue(kept)).thenApply(reply -> Replies.flag(reply));
    }

    /// Deletes a key only if its value has this [digest][#digest] (`DELEX IFDEQ`), and returns whether the key was
    /// deleted.
    default CompletableFuture<Boolean> delIfDigestEqual(String key, String digest) {
        return call("DELEX", key, "IFDEQ", digest).thenApply(reply -> Replies.flag(reply));
    }

    /// Deletes a key unless its value has this [digest][#digest] (`DELEX IFDNE`), and returns whether the key was
    /// deleted.
    default CompletableFuture<Boolean> delIfDigestNotEqual(String key, String digest) {
        return call("DELEX", key, "IFDNE", digest).thenApply(reply -> Replies.flag(reply));
    }

    /// Sets a key, and returns its previous value, or null if it had none.
    default CompletableFuture<@Nullable V> getSet(String key, V value) {
        return call("GETSET", key, encodeValue(value)).thenApply(reply -> Replies.value(this, reply));
    }

    /// Deletes a key, and returns its value, or null if it had none.
    default CompletableFuture<@Nullable V> getDel(String key) {
        return call("GETDEL", key).thenApply(reply -> Replies.value(this, reply));
    }

    /// Sets a key to expire after the given time, and returns its value, or null if the key does not exist.
    default CompletableFuture<@Nullable V> getEx(String key, Duration timeToLive) {
        return call("GETEX", key, "PX", Words.millis(timeToLive)).thenApply(reply -> Replies.value(this, reply));
    }

    /// Returns the values of several keys, with null for each missing key.
    default CompletableFuture<List<@Nullable V>> mget(String... keys) {
        return call(Words.of("MGET", keys)).thenApply(reply -> Replies.valuesOrNulls(this, reply));
    }

    /// Sets several keys.
    default CompletableFuture<Void> mset(Map<String, V> values) {
        return call(Words.of("MSET", Words.pairs(this, values))).thenAccept(reply -> {});
    }

    /// Sets several keys only if none of them exists, and returns whether they were set.
    default CompletableFuture<Boolean> msetnx(Map<String, V> values) {
        return call(Words.of("MSETNX", Words.pairs(this, values))).thenApply(reply -> Replies.flag(reply));
    }

    /// Sets several keys with a common condition or lifetime, and returns whether they were set.
    default CompletableFuture<Boolean> msetex(Map<String, V> values, SetOptions options) {
        return call(Words.of("MSETEX", values.size(), Words.pairs(this, values), options.words()))
                .thenApply(reply -> Replies.flag(reply));
    }

    /// Appends to a string, and returns its new length in bytes.
    default CompletableFuture<Long> append(String key, V suffix) {
        return call("APPEND", key, encodeValue(suffix)).thenApply(reply -> reply.asLong());
    }

    /// Returns the length of a string in bytes, or 0 if the key does not exist.
    default CompletableFuture<Long> strlen(String key) {
        return call("STRLEN", key).thenApply(reply -> reply.asLong());
    }

    /// Returns the bytes of a string from `start` to `end`, both inclusive. Negative offsets count from the end.
    default CompletableFuture<V> getrange(String key, long start, long end) {
        return call("GETRANGE", key, start, end).thenApply(reply -> Replies.presentValue(this, reply));
    }

    /// Overwrites a string from a byte offset on, and returns its new length in bytes.
    default CompletableFuture<Long> setrange(String key, long offset, V part) {
        return call("SETRANGE", key, offset, encodeValue(part)).thenApply(reply -> reply.asLong());
    }

    /// Adds to a counter, and returns its new value. A missing key counts as 0.
    default CompletableFuture<Long> increment(String key, long by) {
        return call("INCRBY", key, by).thenApply(reply -> reply.asLong());
    }

    /// Adds 1 to a counter, and returns its new value.
    default CompletableFuture<Long> incr(String key) {
        return call("INCR", key).thenApply(reply -> reply.asLong());
    }

    /// Adds to a counter like [#increment].
    default CompletableFuture<Long> incrBy(String key, long by) {
        return call("INCRBY", key, by).thenApply(reply -> reply.asLong());
    }

    /// Adds to a floating-point number, and returns its new value.
    default CompletableFuture<Double> incrByFloat(String key, double by) {
        return call("INCRBYFLOAT", key, Words.number(by)).thenApply(reply -> reply.asDouble());
    }

    /// Subtracts 1 from a counter, and returns its new value.
    default CompletableFuture<Long> decr(String key) {
        return call("DECR", key).thenApply(reply -> reply.asLong());
    }

    /// Subtracts from a counter, and returns its new value.
    default CompletableFuture<Long> decrBy(String key, long by) {
        return call("DECRBY", key, by).thenApply(reply -> reply.asLong());
    }
}
