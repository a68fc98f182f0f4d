package io.murmur.client.commands;

import io.murmur.client.data.SetOptions;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Commands for strings and counters. Commands with a condition, and those that change a part of a string, need
/// `conditions = best-effort` on leaderless keys.
///
/// @param <V> the type of the values
public interface StringCommands<V> extends CommandSender, ValueEncoding<V> {
    /// Sets a key with a condition or a lifetime, and returns whether the key was set.
    default boolean set(String key, V value, SetOptions options) {
        return Replies.isPresent(call(Words.of("SET", key, encodeValue(value), options.words())));
    }

    /// Sets a key with a condition or a lifetime, and returns its previous value, or null if it had none.
    default @Nullable V setGet(String key, V value, SetOptions options) {
        return Replies.value(this, call(Words.of("SET", key, encodeValue(value), options.words(), "GET")));
    }

    /// Sets a key that expires after the given number of seconds.
    default void setex(String key, long seconds, V value) {
        call("SET", key, encodeValue(value), "EX", seconds);
    }

    /// Sets a key that expires after the given number of milliseconds.
    default void psetex(String key, long millis, V value) {
        call("SET", key, encodeValue(value), "PX", millis);
    }

    /// Sets a key only if it does not exist, and returns whether the key was set.
    default boolean setnx(String key, V value) {
        return Replies.flag(call("SETNX", key, encodeValue(value)));
    }

    /// Sets a key only if it has the expected value (`SET IFEQ`), and returns whether the key was set. The key
    /// loses its expiry time.
    default boolean setIfEqual(String key, V expected, V value) {
        return Replies.isPresent(call("SET", key, encodeValue(value), "IFEQ", encodeValue(expected)));
    }

    /// Sets a key only if it has the expected value (`SET IFEQ`), and returns whether the key was set.
    ///
    /// @param options the lifetime of the key
    default boolean setIfEqual(String key, V expected, V value, SetOptions options) {
        return Replies.isPresent(
                call(Words.of("SET", key, encodeValue(value), "IFEQ", encodeValue(expected), options.words())));
    }

    /// Sets a key unless it has the value `unwanted` (`SET IFNE`), and returns whether the key was set.
    ///
    /// @param options the lifetime of the key
    default boolean setIfNotEqual(String key, V unwanted, V value, SetOptions options) {
        return Replies.isPresent(
                call(Words.of("SET", key, encodeValue(value), "IFNE", encodeValue(unwanted), options.words())));
    }

    /// Returns a hash of a key's value, or null if the key does not exist. A condition can name this digest instead
    /// of a large value.
    default @Nullable String digest(String key) {
        return call("DIGEST", key).asText();
    }

    /// Sets a key only if its value has this [digest][#digest] (`SET IFDEQ`), and returns whether the key was set.
    ///
    /// @param options the lifetime of the key
    default boolean setIfDigestEqual(String key, String digest, V value, SetOptions options) {
        return Replies.isPresent(call(Words.of("SET", key, encodeValue(value), "IFDEQ", digest, options.words())));
    }

    /// Sets a key unless its value has this [digest][#digest] (`SET IFDNE`), and returns whether the key was set.
    ///
    /// @param options the lifetime of the key
    default boolean setIfDigestNotEqual(String key, String digest, V value, SetOptions options) {
        return Replies.isPresent(call(Words.of("SET", key, encodeValue(value), "IFDNE", digest, options.words())));
    }

    /// Deletes a key only if it has the expected value (`DELIFEQ`), and returns whether the key was deleted.
    default boolean delIfEqual(String key, V expected) {
        return Replies.flag(call("DELIFEQ", key, encodeValue(expected)));
    }

    /// Deletes a key unless it has the value `kept` (`DELEX IFNE`), and returns whether the key was deleted.
    default boolean delIfNotEqual(String key, V kept) {
        return Replies.flag(call("DELEX", key, "IFNE", encodeValue(kept)));
    }

    /// Deletes a key only if its value has this [digest][#digest] (`DELEX IFDEQ`), and returns whether the key was
    /// deleted.
    default boolean delIfDigestEqual(String key, String digest) {
        return Replies.flag(call("DELEX", key, "IFDEQ", digest));
    }

    /// Deletes a key unless its value has this [digest][#digest] (`DELEX IFDNE`), and returns whether the key was
    /// deleted.
    default boolean delIfDigestNotEqual(String key, String digest) {
        return Replies.flag(call("DELEX", key, "IFDNE", digest));
    }

    /// Sets a key, and returns its previous value, or null if it had none.
    default @Nullable V getSet(String key, V value) {
        return Replies.value(this, call("GETSET", key, encodeValue(value)));
    }

    /// Deletes a key, and returns its value, or null if it had none.
    default @Nullable V getDel(String key) {
        return Replies.value(this, call("GETDEL", key));
    }

    /// Sets a key to expire after the given time, and returns its value, or null if the key does not exist.
    default @Nullable V getEx(String key, Duration timeToLive) {
        return Replies.value(this, call("GETEX", key, "PX", Words.millis(timeToLive)));
    }

    /// Returns the values of several keys, with null for each missing key.
    default List<@Nullable V> mget(String... keys) {
        return Replies.valuesOrNulls(this, call(Words.of("MGET", keys)));
    }

    /// Sets several keys.
    default void mset(Map<String, V> values) {
        call(Words.of("MSET", Words.pairs(this, values)));
    }

    /// Sets several keys only if none of them exists, and returns whether they were set.
    default boolean msetnx(Map<String, V> values) {
        return Replies.flag(call(Words.of("MSETNX", Words.pairs(this, values))));
    }

    /// Sets several keys with a common condition or lifetime, and returns whether they were set.
    default boolean msetex(Map<String, V> values, SetOptions options) {
        return Replies.flag(call(Words.of("MSETEX", values.size(), Words.pairs(this, values), options.words())));
    }

    /// Appends to a string, and returns its new length in bytes.
    default long append(String key, V suffix) {
        return call("APPEND", key, encodeValue(suffix)).asLong();
    }

    /// Returns the length of a string in bytes, or 0 if the key does not exist.
    default long strlen(String key) {
        return call("STRLEN", key).asLong();
    }

    /// Returns the bytes of a string from `start` to `end`, both inclusive. Negative offsets count from the end.
    default V getrange(String key, long start, long end) {
        return Replies.presentValue(this, call("GETRANGE", key, start, end));
    }

    /// Overwrites a string from a byte offset on, and returns its new length in bytes.
    default long setrange(String key, long offset, V part) {
        return call("SETRANGE", key, offset, encodeValue(part)).asLong();
    }

    /// Adds to a counter, and returns its new value. A missing key counts as 0.
    default long increment(String key, long by) {
        return call("INCRBY", key, by).asLong();
    }

    /// Adds 1 to a counter, and returns its new value.
    default long incr(String key) {
        return call("INCR", key).asLong();
    }

    /// Adds to a counter like [#increment].
    default long incrBy(String key, long by) {
        return call("INCRBY", key, by).asLong();
    }

    /// Adds to a floating-point number, and returns its new value.
    default double incrByFloat(String key, double by) {
        return call("INCRBYFLOAT", key, Words.number(by)).asDouble();
    }

    /// Subtracts 1 from a counter, and returns its new value.
    default long decr(String key) {
        return call("DECR", key).asLong();
    }

    /// Subtracts from a counter, and returns its new value.
    default long decrBy(String key, long by) {
        return call("DECRBY", key, by).asLong();
    }
}
