// Generated from ../SetCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScanPage;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands for sets. Popping and moving leaderless members need `conditions = best-effort`.
///
/// @param <V> the type of the values
public interface AsyncSetCommands<V> extends AsyncCommandSender, ValueEncoding<V> {
    /// Adds members, and returns how many of them are new.
    @SuppressWarnings("unchecked")
    default CompletableFuture<Long> sadd(String key, V... members) {
        return call(Words.of("SADD", key, Words.values(this, members))).thenApply(reply -> reply.asLong());
    }

    /// Removes members, and returns how many of them existed.
    @SuppressWarnings("unchecked")
    default CompletableFuture<Long> srem(String key, V... members) {
        return call(Words.of("SREM", key, Words.values(this, members))).thenApply(reply -> reply.asLong());
    }

    /// Returns all members.
    default CompletableFuture<Set<V>> smembers(String key) {
        return call("SMEMBERS", key).thenApply(reply -> Replies.valueSet(this, reply));
    }

    /// Returns whether the set contains a member.
    default CompletableFuture<Boolean> sismember(String key, V member) {
        return call("SISMEMBER", key, encodeValue(member)).thenApply(reply -> Replies.flag(reply));
    }

    /// Returns for each member whether the set contains it.
    @SuppressWarnings("unchecked")
    default CompletableFuture<List<Boolean>> smismember(String key, V... members) {
        return call(Words.of("SMISMEMBER", key, Words.values(this, members))).thenApply(reply -> Replies.flags(reply));
    }

    /// Returns the number of members.
    default CompletableFuture<Long> scard(String key) {
        return call("SCARD", key).thenApply(reply -> reply.asLong());
    }

    /// Removes and returns a random member, or null if the set is empty.
    default CompletableFuture<@Nullable V> spop(String key) {
        return call("SPOP", key).thenApply(reply -> Replies.value(this, reply));
    }

    /// Removes and returns up to `count` random members.
    default CompletableFuture<Set<V>> spop(String key, long count) {
        return call("SPOP", key, count).thenApply(reply -> Replies.valueSet(this, reply));
    }

    /// Returns a random member, or null if the set is empty.
    default CompletableFuture<@Nullable V> srandmember(String key) {
        return call("SRANDMEMBER", key).thenApply(reply -> Replies.value(this, reply));
    }

    /// Returns up to `count` different random members. With a negative count, members can repeat.
    default CompletableFuture<List<V>> srandmember(String key, long count) {
        return call("SRANDMEMBER", key, count).thenApply(reply -> Replies.values(this, reply));
    }

    /// Moves a member to another set, and returns whether the source contained it.
    default CompletableFuture<Boolean> smove(String source, String destination, V member) {
        return call("SMOVE", source, destination, encodeValue(member)).thenApply(reply -> Replies.flag(reply));
    }

    /// Returns the members that are in all of the sets.
    default CompletableFuture<Set<V>> sinter(String... keys) {
        return call(Words.of("SINTER", keys)).thenApply(reply -> Replies.valueSet(this, reply));
    }

    /// Returns the number of members that are in all of the sets.
    default CompletableFuture<Long> sintercard(String... keys) {
        return call(Words.of("SINTERCARD", keys.length, keys)).thenApply(reply -> reply.asLong());
    }

    /// Returns the members that are in any of the sets.
    default CompletableFuture<Set<V>> sunion(String... keys) {
        return call(Words.of("SUNION", keys)).thenApply(reply -> Replies.valueSet(this, reply));
    }

    /// Returns the members of the first set that are in none of the others.
    default CompletableFuture<Set<V>> sdiff(String... keys) {
        return call(Words.of("SDIFF", keys)).thenApply(reply -> Replies.valueSet(this, reply));
    }

    /// Replaces the destination with the result of [#sinter], and returns its size.
    default CompletableFuture<Long> sinterstore(String destination, String... keys) {
        return call(Words.of("SINTERSTORE", destination, keys)).thenApply(reply -> reply.asLong());
    }

    /// Replaces the destination with the result of [#sunion], and returns its size.
    default CompletableFuture<Long> sunionstore(String destination, String... keys) {
        return call(Words.of("SUNIONSTORE", destination, keys)).thenApply(reply -> reply.asLong());
    }

    /// Replaces the destination with the result of [#sdiff], and returns its size.
    default CompletableFuture<Long> sdiffstore(String destination, String... keys) {
        return call(Words.of("SDIFFSTORE", destination, keys)).thenApply(reply -> reply.asLong());
    }

    /// Returns one page of the members.
    ///
    /// @param cursor [ScanPage#START], or the cursor of the previous page
    default CompletableFuture<ScanPage<V>> sscan(String key, String cursor, ScanOptions options) {
        return call(Words.of("SSCAN", key, cursor, options.words())).thenApply(reply -> Replies.valuePage(this, reply));
    }
}
