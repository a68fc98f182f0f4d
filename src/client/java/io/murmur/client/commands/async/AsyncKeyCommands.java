// Generated from ../KeyCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.ExpiryCondition;
import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScanPage;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands for keys of any type: existence, lifetimes, renaming and listing.
public interface AsyncKeyCommands extends AsyncCommandSender {
    /// Deletes a key, if it exists. Unlike [#del], this is also retried safely in leaderless namespaces.
    default CompletableFuture<Void> delete(String key) {
        return call("KV.DEL", key).thenAccept(reply -> {});
    }

    /// Deletes keys, and returns how many of them existed.
    default CompletableFuture<Long> del(String... keys) {
        return call(Words.of("DEL", keys)).thenApply(reply -> reply.asLong());
    }

    /// Deletes keys like [#del].
    default CompletableFuture<Long> unlink(String... keys) {
        return call(Words.of("UNLINK", keys)).thenApply(reply -> reply.asLong());
    }

    /// Returns whether a key exists.
    default CompletableFuture<Boolean> exists(String key) {
        return call("EXISTS", key).thenApply(reply -> Replies.flag(reply));
    }

    /// Returns how many of the keys exist (`EXISTS`).
    default CompletableFuture<Long> existsCount(String... keys) {
        return call(Words.of("EXISTS", keys)).thenApply(reply -> reply.asLong());
    }

    /// Counts as a use of the keys, which delays their eviction. Returns how many of them exist.
    default CompletableFuture<Long> touch(String... keys) {
        return call(Words.of("TOUCH", keys)).thenApply(reply -> reply.asLong());
    }

    /// Returns the type of a key: `string`, `hash`, `list`, `set`, `zset`, `stream`, or `none` if it does not
    /// exist.
    default CompletableFuture<String> type(String key) {
        return call("TYPE", key).thenApply(reply -> Replies.text(reply));
    }

    /// Sets a key to expire after the given time, and returns whether the key exists.
    default CompletableFuture<Boolean> expire(String key, Duration timeToLive) {
        return call("PEXPIRE", key, Words.millis(timeToLive)).thenApply(reply -> Replies.flag(reply));
    }

    /// Sets a key to expire after the given time if the condition holds, and returns whether it did so.
    default CompletableFuture<Boolean> expireIf(String key, Duration timeToLive, ExpiryCondition condition) {
        return call("PEXPIRE", key, Words.millis(timeToLive), condition.name()).thenApply(reply -> Replies.flag(reply));
    }

    /// Sets a key to expire at the given time, and returns whether the key exists.
    default CompletableFuture<Boolean> expireAt(String key, Instant time) {
        return call("PEXPIREAT", key, time.toEpochMilli()).thenApply(reply -> Replies.flag(reply));
    }

    /// Returns the time at which a key expires, or null if the key does not exist or does not expire.
    default CompletableFuture<@Nullable Instant> expireTime(String key) {
        return call("PEXPIRETIME", key).thenApply(reply -> Replies.instant(reply));
    }

    /// Returns the seconds until a key expires, -1 if it does not expire, or -2 if it does not exist.
    default CompletableFuture<Long> ttl(String key) {
        return call("TTL", key).thenApply(reply -> reply.asLong());
    }

    /// Returns the milliseconds until a key expires, -1 if it does not expire, or -2 if it does not exist.
    default CompletableFuture<Long> pttl(String key) {
        return call("PTTL", key).thenApply(reply -> reply.asLong());
    }

    /// Removes the expiry time of a key, and returns whether the key had one.
    default CompletableFuture<Boolean> persist(String key) {
        return call("PERSIST", key).thenApply(reply -> Replies.flag(reply));
    }

    /// Renames a key, and replaces any key with the new name. Fails if the key does not exist.
    default CompletableFuture<Void> rename(String key, String newKey) {
        return call("RENAME", key, newKey).thenAccept(reply -> {});
    }

    /// Renames a key only if the new name is free, and returns whether it did so.
    default CompletableFuture<Boolean> renamenx(String key, String newKey) {
        return call("RENAMENX", key, newKey).thenApply(reply -> Replies.flag(reply));
    }

    /// Copies a key, and returns whether it did so.
    ///
    /// @param replace whether to replace an existing destination
    default CompletableFuture<Boolean> copy(String source, String destination, boolean replace) {
        return call(Words.of("COPY", source, destination, Words.when(replace, "REPLACE")))
                .thenApply(reply -> Replies.flag(reply));
    }

    /// Returns the number of keys in the database, over all nodes.
    default CompletableFuture<Long> dbSize() {
        return call("DBSIZE").thenApply(reply -> reply.asLong());
    }

    /// Returns all keys that match a pattern, such as `user:*`. Fails beyond 100,000 keys, so prefer a scan.
    default CompletableFuture<Set<String>> keys(String pattern) {
        return call("KEYS", pattern).thenApply(reply -> Replies.textSet(reply));
    }

    /// Returns one page of the keys of the whole cluster. The cursor is valid on every node.
    ///
    /// @param cursor [ScanPage#START], or the cursor of the previous page
    default CompletableFuture<ScanPage<String>> scan(String cursor, ScanOptions options) {
        return call(Words.of("SCAN", cursor, options.words())).thenApply(reply -> Replies.keyPage(reply));
    }
}
