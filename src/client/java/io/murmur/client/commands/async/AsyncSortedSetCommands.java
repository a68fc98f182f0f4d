// Generated from ../SortedSetCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.Popped;
import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScanPage;
import io.murmur.client.data.ScoredMember;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.data.ZAddOption;
import io.murmur.client.data.ZRange;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands for sorted sets. The member with the lowest score has the rank 0, and the one with the highest score also
/// has the rank -1. Bounds are inclusive. [ZRange] also has exclusive bounds and pages.
///
/// Popping leaderless members needs `conditions = best-effort`, and cannot block.
///
/// @param <V> the type of the values
public interface AsyncSortedSetCommands<V> extends AsyncCommandSender, ValueEncoding<V> {
    /// Adds a member or changes its score. Returns 1 if the member is new, and 0 otherwise.
    default CompletableFuture<Long> zadd(String key, double score, V member, ZAddOption... options) {
        return call(Words.of("ZADD", key, options, Words.number(score), encodeValue(member)))
                .thenApply(reply -> reply.asLong());
    }

    /// Adds members or changes their scores, and returns how many of them are new.
    default CompletableFuture<Long> zadd(String key, Map<V, Double> scores, ZAddOption... options) {
        return call(Words.of("ZADD", key, options, Words.scores(this, scores))).thenApply(reply -> reply.asLong());
    }

    /// Adds to the score of a member, and returns the new score. A missing member starts at 0.
    default CompletableFuture<Double> zincrby(String key, double by, V member) {
        return call("ZINCRBY", key, Words.number(by), encodeValue(member)).thenApply(reply -> reply.asDouble());
    }

    /// Removes members, and returns how many of them existed.
    @SuppressWarnings("unchecked")
    default CompletableFuture<Long> zrem(String key, V... members) {
        return call(Words.of("ZREM", key, Words.values(this, members))).thenApply(reply -> reply.asLong());
    }

    /// Returns the number of members.
    default CompletableFuture<Long> zcard(String key) {
        return call("ZCARD", key).thenApply(reply -> reply.asLong());
    }

    /// Returns the score of a member, or null if the member does not exist.
    default CompletableFuture<@Nullable Double> zscore(String key, V member) {
        return call("ZSCORE", key, encodeValue(member)).thenApply(reply -> Replies.doubleOrNull(reply));
    }

    /// Returns the scores of several members, with null for each missing member.
    @SuppressWarnings("unchecked")
    default CompletableFuture<List<@Nullable Double>> zmscore(String key, V... members) {
        return call(Words.of("ZMSCORE", key, Words.values(this, members)))
                .thenApply(reply -> Replies.doublesOrNulls(reply));
    }

    /// Returns the rank of a member, or null if the member does not exist.
    default CompletableFuture<@Nullable Long> zrank(String key, V member) {
        return call("ZRANK", key, encodeValue(member)).thenApply(reply -> Replies.longOrNull(reply));
    }

    /// Returns the rank of a member counted from the highest score, or null if the member does not exist.
    default CompletableFuture<@Nullable Long> zrevrank(String key, V member) {
        return call("ZREVRANK", key, encodeValue(member)).thenApply(reply -> Replies.longOrNull(reply));
    }

    /// Returns the number of members with a score from `min` to `max`.
    default CompletableFuture<Long> zcount(String key, double min, double max) {
        return call("ZCOUNT", key, Words.number(min), Words.number(max)).thenApply(reply -> reply.asLong());
    }

    /// Returns the number of members between two bounds, written as for [ZRange#byLex].
    default CompletableFuture<Long> zlexcount(String key, String min, String max) {
        return call("ZLEXCOUNT", key, min, max).thenApply(reply -> reply.asLong());
    }

    /// Returns the members with a rank from `start` to `stop`.
    default CompletableFuture<List<V>> zrange(String key, long start, long stop) {
        return call("ZRANGE", key, start, stop).thenApply(reply -> Replies.values(this, reply));
    }

    /// Returns the members in a range.
    default CompletableFuture<List<V>> zrange(String key, ZRange range) {
        return call(Words.of("ZRANGE", key, range.words())).thenApply(reply -> Replies.values(this, reply));
    }

    /// Returns the members with a rank from `start` to `stop`, with their scores.
    default CompletableFuture<List<ScoredMember<V>>> zrangeWithScores(String key, long start, long stop) {
        return call("ZRANGE", key, start, stop, "WITHSCORES").thenApply(reply -> Replies.scoredMembers(this, reply));
    }

    /// Returns the members in a range of ranks or scores, with their scores.
    default CompletableFuture<List<ScoredMember<V>>> zrangeWithScores(String key, ZRange range) {
        return call(Words.of("ZRANGE", key, range.words(), "WITHSCORES"))
                .thenApply(reply -> Replies.scoredMembers(this, reply));
    }

    /// Returns the members from `start` to `stop`, counted from the highest score.
    default CompletableFuture<List<V>> zrevrange(String key, long start, long stop) {
        return call("ZRANGE", key, start, stop, "REV").thenApply(reply -> Replies.values(this, reply));
    }

    /// Returns the same members as [#zrevrange], with their scores.
    default CompletableFuture<List<ScoredMember<V>>> zrevrangeWithScores(String key, long start, long stop) {
        return call("ZRANGE", key, start, stop, "REV", "WITHSCORES")
                .thenApply(reply -> Replies.scoredMembers(this, reply));
    }

    /// Returns the members with a score from `min` to `max`, lowest first.
    default CompletableFuture<List<V>> zrangeByScore(String key, double min, double max) {
        return call("ZRANGE", key, Words.number(min), Words.number(max), "BYSCORE")
                .thenApply(reply -> Replies.values(this, reply));
    }

    /// Returns the same members as [#zrangeByScore], with their scores.
    default CompletableFuture<List<ScoredMember<V>>> zrangeByScoreWithScores(String key, double min, double max) {
        return call("ZRANGE", key, Words.number(min), Words.number(max), "BYSCORE", "WITHSCORES")
                .thenApply(reply -> Replies.scoredMembers(this, reply));
    }

    /// Returns the members with a score from `max` down to `min`, highest first.
    default CompletableFuture<List<V>> zrevrangeByScore(String key, double max, double min) {
        return call("ZRANGE", key, Words.number(max), Words.number(min), "BYSCORE", "REV")
                .thenApply(reply -> Replies.values(this, reply));
    }

    /// Replaces the destination with the members in a range of the source, and returns their number.
    default CompletableFuture<Long> zrangestore(String destination, String source, ZRange range) {
        return call(Words.of("ZRANGESTORE", destination, source, range.words())).thenApply(reply -> reply.asLong());
    }

    /// Returns up to `count` different random members. With a negative count, members can repeat.
    default CompletableFuture<List<V>> zrandmember(String key, long count) {
        return call("ZRANDMEMBER", key, count).thenApply(reply -> Replies.values(this, reply));
    }

    /// Removes the members with a rank from `start` to `stop`, and returns their number.
    default CompletableFuture<Long> zremrangeByRank(String key, long start, long stop) {
        return call("ZREMRANGEBYRANK", key, start, stop).thenApply(reply -> reply.asLong());
    }

    /// Removes the members with a score from `min` to `max`, and returns their number.
    default CompletableFuture<Long> zremrangeByScore(String key, double min, double max) {
        return call("ZREMRANGEBYSCORE", key, Words.number(min), Words.number(max))
                .thenApply(reply -> reply.asLong());
    }

    /// Removes the members between two bounds, written as for [ZRange#byLex], and returns their number.
    default CompletableFuture<Long> zremrangeByLex(String key, String min, String max) {
        return call("ZREMRANGEBYLEX", key, min, max).thenApply(reply -> reply.asLong());
    }

    /// Removes and returns the member with the lowest score, or null if the set is empty.
    default CompletableFuture<@Nullable ScoredMember<V>> zpopmin(String key) {
        return call("ZPOPMIN", key).thenApply(reply -> Replies.scoredMemberOrNull(this, reply));
    }

    /// Removes and returns up to `count` members with the lowest scores.
    default CompletableFuture<List<ScoredMember<V>>> zpopmin(String key, long count) {
        return call("ZPOPMIN", key, count).thenApply(reply -> Replies.scoredMembers(this, reply));
    }

    /// Removes and returns the member with the highest score, or null if the set is empty.
    default CompletableFuture<@Nullable ScoredMember<V>> zpopmax(String key) {
        return call("ZPOPMAX", key).thenApply(reply -> Replies.scoredMemberOrNull(this, reply));
    }

    /// Removes and returns up to `count` members with the highest scores.
    default CompletableFuture<List<ScoredMember<V>>> zpopmax(String key, long count) {
        return call("ZPOPMAX", key, count).thenApply(reply -> Replies.scoredMembers(this, reply));
    }

    /// Waits until one of the sets has a member, and removes its lowest one. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default CompletableFuture<@Nullable Popped<ScoredMember<V>>> bzpopmin(Duration timeout, String... keys) {
        return call(Words.of("BZPOPMIN", keys, Words.seconds(timeout)))
                .thenApply(reply -> Replies.poppedMember(this, reply));
    }

    /// Waits until one of the sets has a member, and removes its highest one. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default CompletableFuture<@Nullable Popped<ScoredMember<V>>> bzpopmax(Duration timeout, String... keys) {
        return call(Words.of("BZPOPMAX", keys, Words.seconds(timeout)))
                .thenApply(reply -> Replies.poppedMember(this, reply));
    }

    /// Returns the members that are in any of the sets, ordered by the sums of their scores.
    default CompletableFuture<List<V>> zunion(String... keys) {
        return call(Words.of("ZUNION", keys.length, keys)).thenApply(reply -> Replies.values(this, reply));
    }

    /// Returns the members that are in all of the sets, ordered by the sums of their scores.
    default CompletableFuture<List<V>> zinter(String... keys) {
        return call(Words.of("ZINTER", keys.length, keys)).thenApply(reply -> Replies.values(this, reply));
    }

    /// Returns the members of the first set that are in none of the others.
    default CompletableFuture<List<V>> zdiff(String... keys) {
        return call(Words.of("ZDIFF", keys.length, keys)).thenApply(reply -> Replies.values(this, reply));
    }

    /// Replaces the destination with the result of [#zunion], and returns its size.
    default CompletableFuture<Long> zunionstore(String destination, String... keys) {
        return call(Words.of("ZUNIONSTORE", destination, keys.length, keys)).thenApply(reply -> reply.asLong());
    }

    /// Replaces the destination with the result of [#zinter], and returns its size.
    default CompletableFuture<Long> zinterstore(String destination, String... keys) {
        return call(Words.of("ZINTERSTORE", destination, keys.length, keys)).thenApply(reply -> reply.asLong());
    }

    /// Replaces the destination with the result of [#zdiff], and returns its size.
    default CompletableFuture<Long> zdiffstore(String destination, String... keys) {
        return call(Words.of("ZDIFFSTORE", destination, keys.length, keys)).thenApply(reply -> reply.asLong());
    }

    /// Returns one page of the members with their scores.
    ///
    /// @param cursor [ScanPage#START], or the cursor of the previous page
    default CompletableFuture<ScanPage<ScoredMember<V>>> zscan(String key, String cursor, ScanOptions options) {
        return call(Words.of("ZSCAN", key, cursor, options.words()))
                .thenApply(reply -> Replies.memberPage(this, reply));
    }
}
