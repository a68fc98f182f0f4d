package io.murmur.client.commands;

import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScanPage;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.ScanIterator;
import io.murmur.client.internal.typed.Words;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Commands for sets. Popping and moving leaderless members need `conditions = best-effort`.
///
/// @param <V> the type of the values
public interface SetCommands<V> extends CommandSender, ValueEncoding<V> {
    /// Adds members, and returns how many of them are new.
    @SuppressWarnings("unchecked")
    default long sadd(String key, V... members) {
        return call(Words.of("SADD", key, Words.values(this, members))).asLong();
    }

    /// Removes members, and returns how many of them existed.
    @SuppressWarnings("unchecked")
    default long srem(String key, V... members) {
        return call(Words.of("SREM", key, Words.values(this, members))).asLong();
    }

    /// Returns all members.
    default Set<V> smembers(String key) {
        return Replies.valueSet(this, call("SMEMBERS", key));
    }

    /// Returns whether the set contains a member.
    default boolean sismember(String key, V member) {
        return Replies.flag(call("SISMEMBER", key, encodeValue(member)));
    }

    /// Returns for each member whether the set contains it.
    @SuppressWarnings("unchecked")
    default List<Boolean> smismember(String key, V... members) {
        return Replies.flags(call(Words.of("SMISMEMBER", key, Words.values(this, members))));
    }

    /// Returns the number of members.
    default long scard(String key) {
        return call("SCARD", key).asLong();
    }

    /// Removes and returns a random member, or null if the set is empty.
    default @Nullable V spop(String key) {
        return Replies.value(this, call("SPOP", key));
    }

    /// Removes and returns up to `count` random members.
    default Set<V> spop(String key, long count) {
        return Replies.valueSet(this, call("SPOP", key, count));
    }

    /// Returns a random member, or null if the set is empty.
    default @Nullable V srandmember(String key) {
        return Replies.value(this, call("SRANDMEMBER", key));
    }

    /// Returns up to `count` different random members. With a negative count, members can repeat.
    default List<V> srandmember(String key, long count) {
        return Replies.values(this, call("SRANDMEMBER", key, count));
    }

    /// Moves a member to another set, and returns whether the source contained it.
    default boolean smove(String source, String destination, V member) {
        return Replies.flag(call("SMOVE", source, destination, encodeValue(member)));
    }

    /// Returns the members that are in all of the sets.
    default Set<V> sinter(String... keys) {
        return Replies.valueSet(this, call(Words.of("SINTER", keys)));
    }

    /// Returns the number of members that are in all of the sets.
    default long sintercard(String... keys) {
        return call(Words.of("SINTERCARD", keys.length, keys)).asLong();
    }

    /// Returns the members that are in any of the sets.
    default Set<V> sunion(String... keys) {
        return Replies.valueSet(this, call(Words.of("SUNION", keys)));
    }

    /// Returns the members of the first set that are in none of the others.
    default Set<V> sdiff(String... keys) {
        return Replies.valueSet(this, call(Words.of("SDIFF", keys)));
    }

    /// Replaces the destination with the result of [#sinter], and returns its size.
    default long sinterstore(String destination, String... keys) {
        return call(Words.of("SINTERSTORE", destination, keys)).asLong();
    }

    /// Replaces the destination with the result of [#sunion], and returns its size.
    default long sunionstore(String destination, String... keys) {
        return call(Words.of("SUNIONSTORE", destination, keys)).asLong();
    }

    /// Replaces the destination with the result of [#sdiff], and returns its size.
    default long sdiffstore(String destination, String... keys) {
        return call(Words.of("SDIFFSTORE", destination, keys)).asLong();
    }

    /// Returns one page of the members.
    ///
    /// @param cursor [ScanPage#START], or the cursor of the previous page
    default ScanPage<V> sscan(String key, String cursor, ScanOptions options) {
        return Replies.valuePage(this, call(Words.of("SSCAN", key, cursor, options.words())));
    }

    /// Iterates over the members, and fetches one page at a time.
    default Iterable<V> sscanAll(String key, ScanOptions options) {
        return () -> new ScanIterator<>(cursor -> sscan(key, cursor, options));
    }
}
