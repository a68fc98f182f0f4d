package io.murmur.client.commands;

import io.murmur.client.data.Popped;
import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScanPage;
import io.murmur.client.data.ScoredMember;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.data.ZAddOption;
import io.murmur.client.data.ZRange;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.ScanIterator;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Commands for sorted sets. The member with the lowest score has the rank 0, and the one with the highest score also
/// has the rank -1. Bounds are inclusive. [ZRange] also has exclusive bounds and pages.
///
/// Popping leaderless members needs `conditions = best-effort`, and cannot block.
///
/// @param <V> the type of the values
public interface SortedSetCommands<V> extends CommandSender, ValueEncoding<V> {
    /// Adds a member or changes its score. Returns 1 if the member is new, and 0 otherwise.
    default long zadd(String key, double score, V member, ZAddOption... options) {
        return call(Words.of("ZADD", key, options, Words.number(score), encodeValue(member)))
                .asLong();
    }

    /// Adds members or changes their scores, and returns how many of them are new.
    default long zadd(String key, Map<V, Double> scores, ZAddOption... options) {
        return call(Words.of("ZADD", key, options, Words.scores(this, scores))).asLong();
    }

    /// Adds to the score of a member, and returns the new score. A missing member starts at 0.
    default double zincrby(String key, double by, V member) {
        return call("ZINCRBY", key, Words.number(by), encodeValue(member)).asDouble();
    }

    /// Removes members, and returns how many of them existed.
    @SuppressWarnings("unchecked")
    default long zrem(String key, V... members) {
        return call(Words.of("ZREM", key, Words.values(this, members))).asLong();
    }

    /// Returns the number of members.
    default long zcard(String key) {
        return call("ZCARD", key).asLong();
    }

    /// Returns the score of a member, or null if the member does not exist.
    default @Nullable Double zscore(String key, V member) {
        return Replies.doubleOrNull(call("ZSCORE", key, encodeValue(member)));
    }

    /// Returns the scores of several members, with null for each missing member.
    @SuppressWarnings("unchecked")
    default List<@Nullable Double> zmscore(String key, V... members) {
        return Replies.doublesOrNulls(call(Words.of("ZMSCORE", key, Words.values(this, members))));
    }

    /// Returns the rank of a member, or null if the member does not exist.
    default @Nullable Long zrank(String key, V member) {
        return Replies.longOrNull(call("ZRANK", key, encodeValue(member)));
    }

    /// Returns the rank of a member counted from the highest score, or null if the member does not exist.
    default @Nullable Long zrevrank(String key, V member) {
        return Replies.longOrNull(call("ZREVRANK", key, encodeValue(member)));
    }

    /// Returns the number of members with a score from `min` to `max`.
    default long zcount(String key, double min, double max) {
        return call("ZCOUNT", key, Words.number(min), Words.number(max)).asLong();
    }

    /// Returns the number of members between two bounds, written as for [ZRange#byLex].
    default long zlexcount(String key, String min, String max) {
        return call("ZLEXCOUNT", key, min, max).asLong();
    }

    /// Returns the members with a rank from `start` to `stop`.
    default List<V> zrange(String key, long start, long stop) {
        return Replies.values(this, call("ZRANGE", key, start, stop));
    }

    /// Returns the members in a range.
    default List<V> zrange(String key, ZRange range) {
        return Replies.values(this, call(Words.of("ZRANGE", key, range.words())));
    }

    /// Returns the members with a rank from `start` to `stop`, with their scores.
    default List<ScoredMember<V>> zrangeWithScores(String key, long start, long stop) {
        return Replies.scoredMembers(this, call("ZRANGE", key, start, stop, "WITHSCORES"));
    }

    /// Returns the members in a range of ranks or scores, with their scores.
    default List<ScoredMember<V>> zrangeWithScores(String key, ZRange range) {
        return Replies.scoredMembers(this, call(Words.of("ZRANGE", key, range.words(), "WITHSCORES")));
    }

    /// Returns the members from `start` to `stop`, counted from the highest score.
    default List<V> zrevrange(String key, long start, long stop) {
        return Replies.values(this, call("ZRANGE", key, start, stop, "REV"));
    }

    /// Returns the same members as [#zrevrange], with their scores.
    default List<ScoredMember<V>> zrevrangeWithScores(String key, long start, long stop) {
        return Replies.scoredMembers(this, call("ZRANGE", key, start, stop, "REV", "WITHSCORES"));
    }

    /// Returns the members with a score from `min` to `max`, lowest first.
    default List<V> zrangeByScore(String key, double min, double max) {
        return Replies.values(this, call("ZRANGE", key, Words.number(min), Words.number(max), "BYSCORE"));
    }

    /// Returns the same members as [#zrangeByScore], with their scores.
    default List<ScoredMember<V>> zrangeByScoreWithScores(String key, double min, double max) {
        return Replies.scoredMembers(
                this, call("ZRANGE", key, Words.number(min), Words.number(max), "BYSCORE", "WITHSCORES"));
    }

    /// Returns the members with a score from `max` down to `min`, highest first.
    default List<V> zrevrangeByScore(String key, double max, double min) {
        return Replies.values(this, call("ZRANGE", key, Words.number(max), Words.number(min), "BYSCORE", "REV"));
    }

    /// Replaces the destination with the members in a range of the source, and returns their number.
    default long zrangestore(String destination, String source, ZRange range) {
        return call(Words.of("ZRANGESTORE", destination, source, range.words())).asLong();
    }

    /// Returns up to `count` different random members. With a negative count, members can repeat.
    default List<V> zrandmember(String key, long count) {
        return Replies.values(this, call("ZRANDMEMBER", key, count));
    }

    /// Removes the members with a rank from `start` to `stop`, and returns their number.
    default long zremrangeByRank(String key, long start, long stop) {
        return call("ZREMRANGEBYRANK", key, start, stop).asLong();
    }

    /// Removes the members with a score from `min` to `max`, and returns their number.
    default long zremrangeByScore(String key, double min, double max) {
        return call("ZREMRANGEBYSCORE", key, Words.number(min), Words.number(max))
                .asLong();
    }

    /// Removes the members between two bounds, written as for [ZRange#byLex], and returns their number.
    default long zremrangeByLex(String key, String min, String max) {
        return call("ZREMRANGEBYLEX", key, min, max).asLong();
    }

    /// Removes and returns the member with the lowest score, or null if the set is empty.
    default @Nullable ScoredMember<V> zpopmin(String key) {
        return Replies.scoredMemberOrNull(this, call("ZPOPMIN", key));
    }

    /// Removes and returns up to `count` members with the lowest scores.
    default List<ScoredMember<V>> zpopmin(String key, long count) {
        return Replies.scoredMembers(this, call("ZPOPMIN", key, count));
    }

    /// Removes and returns the member with the highest score, or null if the set is empty.
    default @Nullable ScoredMember<V> zpopmax(String key) {
        return Replies.scoredMemberOrNull(this, call("ZPOPMAX", key));
    }

    /// Removes and returns up to `count` members with the highest scores.
    default List<ScoredMember<V>> zpopmax(String key, long count) {
        return Replies.scoredMembers(this, call("ZPOPMAX", key, count));
    }

    /// Waits until one of the sets has a member, and removes its lowest one. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default @Nullable Popped<ScoredMember<V>> bzpopmin(Duration timeout, String... keys) {
        return Replies.poppedMember(this, call(Words.of("BZPOPMIN", keys, Words.seconds(timeout))));
    }

    /// Waits until one of the sets has a member, and removes its highest one. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default @Nullable Popped<ScoredMember<V>> bzpopmax(Duration timeout, String... keys) {
        return Replies.poppedMember(this, call(Words.of("BZPOPMAX", keys, Words.seconds(timeout))));
    }

    /// Returns the members that are in any of the sets, ordered by the sums of their scores.
    default List<V> zunion(String... keys) {
        return Replies.values(this, call(Words.of("ZUNION", keys.length, keys)));
    }

    /// Returns the members that are in all of the sets, ordered by the sums of their scores.
    default List<V> zinter(String... keys) {
        return Replies.values(this, call(Words.of("ZINTER", keys.length, keys)));
    }

    /// Returns the members of the first set that are in none of the others.
    default List<V> zdiff(String... keys) {
        return Replies.values(this, call(Words.of("ZDIFF", keys.length, keys)));
    }

    /// Replaces the destination with the result of [#zunion], and returns its size.
    default long zunionstore(String destination, String... keys) {
        return call(Words.of("ZUNIONSTORE", destination, keys.length, keys)).asLong();
    }

    /// Replaces the destination with the result of [#zinter], and returns its size.
    default long zinterstore(String destination, String... keys) {
        return call(Words.of("ZINTERSTORE", destination, keys.length, keys)).asLong();
    }

    /// Replaces the destination with the result of [#zdiff], and returns its size.
    default long zdiffstore(String destination, String... keys) {
        return call(Words.of("ZDIFFSTORE", destination, keys.length, keys)).asLong();
    }

    /// Returns one page of the members with their scores.
    ///
    /// @param cursor [ScanPage#START], or the cursor of the previous page
    default ScanPage<ScoredMember<V>> zscan(String key, String cursor, ScanOptions options) {
        return Replies.memberPage(this, call(Words.of("ZSCAN", key, cursor, options.words())));
    }

    /// Iterates over the members with their scores, and fetches one page at a time.
    default Iterable<ScoredMember<V>> zscanAll(String key, ScanOptions options) {
        return () -> new ScanIterator<>(cursor -> zscan(key, cursor, options));
    }
}
