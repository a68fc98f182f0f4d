package io.murmur.client.commands;

import io.murmur.client.data.ExpiryCondition;
import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScanPage;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.ScanIterator;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Commands for keys of any type: existence, lifetimes, renaming and listing.
public interface KeyCommands extends CommandSender {
    /// Deletes a key, if it exists. Unlike [#del], this is also retried safely in leaderless namespaces.
    default void delete(String key) {
        call("KV.DEL", key);
    }

    /// Deletes keys, and returns how many of them existed.
    default long del(String... keys) {
        return call(Words.of("DEL", keys)).asLong();
    }

    /// Deletes keys like [#del].
    default long unlink(String... keys) {
        return call(Words.of("UNLINK", keys)).asLong();
    }

    /// Returns whether a key exists.
    default boolean exists(String key) {
        return Replies.flag(call("EXISTS", key));
    }

    /// Returns how many of the keys exist (`EXISTS`).
    default long existsCount(String... keys) {
        return call(Words.of("EXISTS", keys)).asLong();
    }

    /// Counts as a use of the keys, which delays their eviction. Returns how many of them exist.
    default long touch(String... keys) {
        return call(Words.of("TOUCH", keys)).asLong();
    }

    /// Returns the type of a key: `string`, `hash`, `list`, `set`, `zset`, `stream`, or `none` if it does not
    /// exist.
    default String type(String key) {
        return Replies.text(call("TYPE", key));
    }

    /// Sets a key to expire after the given time, and returns whether the key exists.
    default boolean expire(String key, Duration timeToLive) {
        return Replies.flag(call("PEXPIRE", key, Words.millis(timeToLive)));
    }

    /// Sets a key to expire after the given time if the condition holds, and returns whether it did so.
    default boolean expireIf(String key, Duration timeToLive, ExpiryCondition condition) {
        return Replies.flag(call("PEXPIRE", key, Words.millis(timeToLive), condition.name()));
    }

    /// Sets a key to expire at the given time, and returns whether the key exists.
    default boolean expireAt(String key, Instant time) {
        return Replies.flag(call("PEXPIREAT", key, time.toEpochMilli()));
    }

    /// Returns the time at which a key expires, or null if the key does not exist or does not expire.
    default @Nullable Instant expireTime(String key) {
        return Replies.instant(call("PEXPIRETIME", key));
    }

    /// Returns the seconds until a key expires, -1 if it does not expire, or -2 if it does not exist.
    default long ttl(String key) {
        return call("TTL", key).asLong();
    }

    /// Returns the milliseconds until a key expires, -1 if it does not expire, or -2 if it does not exist.
    default long pttl(String key) {
        return call("PTTL", key).asLong();
    }

    /// Removes the expiry time of a key, and returns whether the key had one.
    default boolean persist(String key) {
        return Replies.flag(call("PERSIST", key));
    }

    /// Renames a key, and replaces any key with the new name. Fails if the key does not exist.
    default void rename(String key, String newKey) {
        call("RENAME", key, newKey);
    }

    /// Renames a key only if the new name is free, and returns whether it did so.
    default boolean renamenx(String key, String newKey) {
        return Replies.flag(call("RENAMENX", key, newKey));
    }

    /// Copies a key, and returns whether it did so.
    ///
    /// @param replace whether to replace an existing destination
    default boolean copy(String source, String destination, boolean replace) {
        return Replies.flag(call(Words.of("COPY", source, destination, Words.when(replace, "REPLACE"))));
    }

    /// Returns the number of keys in the database, over all nodes.
    default long dbSize() {
        return call("DBSIZE").asLong();
    }

    /// Returns all keys that match a pattern, such as `user:*`. Fails beyond 100,000 keys, so prefer a scan.
    default Set<String> keys(String pattern) {
        return Replies.textSet(call("KEYS", pattern));
    }

    /// Returns one page of the keys of the whole cluster. The cursor is valid on every node.
    ///
    /// @param cursor [ScanPage#START], or the cursor of the previous page
    default ScanPage<String> scan(String cursor, ScanOptions options) {
        return Replies.keyPage(call(Words.of("SCAN", cursor, options.words())));
    }

    /// Iterates over the keys of the whole cluster, and fetches one page at a time. A key that exists throughout
    /// the scan is returned at least once.
    default Iterable<String> scanAll(ScanOptions options) {
        return () -> new ScanIterator<>(cursor -> scan(cursor, options));
    }
}
