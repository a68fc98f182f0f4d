// Generated from ../StreamCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.ClaimedEntries;
import io.murmur.client.data.PendingEntry;
import io.murmur.client.data.PendingSummary;
import io.murmur.client.data.ReferencePolicy;
import io.murmur.client.data.StreamEntry;
import io.murmur.client.data.StreamTrim;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Commands for streams and their consumer groups, which require a `raft` or `paxos` namespace.
///
/// An id has the form `1700000000000-0`. In a range, `-` is the lowest id and `+` the highest, and a leading `(`
/// excludes the id.
///
/// @param <V> the type of the values
public interface AsyncStreamCommands<V> extends AsyncCommandSender, ValueEncoding<V> {
    /// Appends an entry, and returns its id.
    default CompletableFuture<String> xadd(String key, Map<String, V> fields) {
        return call(Words.of("XADD", key, "*", Words.pairs(this, fields))).thenApply(reply -> Replies.text(reply));
    }

    /// Appends an entry with the given id, which must be higher than all earlier ones, and returns that id.
    default CompletableFuture<String> xadd(String key, String id, Map<String, V> fields) {
        return call(Words.of("XADD", key, id, Words.pairs(this, fields))).thenApply(reply -> Replies.text(reply));
    }

    /// Appends an entry, removes old entries, and returns the new id.
    default CompletableFuture<String> xadd(String key, Map<String, V> fields, StreamTrim trim) {
        return call(Words.of("XADD", key, trim.words(), "*", Words.pairs(this, fields)))
                .thenApply(reply -> Replies.text(reply));
    }

    /// Returns the number of entries.
    default CompletableFuture<Long> xlen(String key) {
        return call("XLEN", key).thenApply(reply -> reply.asLong());
    }

    /// Returns the entries with an id from `start` to `end`, oldest first.
    default CompletableFuture<List<StreamEntry<V>>> xrange(String key, String start, String end) {
        return call("XRANGE", key, start, end).thenApply(reply -> Replies.entries(this, reply));
    }

    /// Returns up to `count` entries with an id from `start` to `end`, oldest first.
    default CompletableFuture<List<StreamEntry<V>>> xrange(String key, String start, String end, long count) {
        return call("XRANGE", key, start, end, "COUNT", count).thenApply(reply -> Replies.entries(this, reply));
    }

    /// Returns up to `count` entries with an id from `end` down to `start`, newest first.
    default CompletableFuture<List<StreamEntry<V>>> xrevrange(String key, String end, String start, long count) {
        return call("XREVRANGE", key, end, start, "COUNT", count).thenApply(reply -> Replies.entries(this, reply));
    }

    /// Returns up to `count` entries of each stream that has any, by key.
    ///
    /// @param afterIds for each key, the id after which to read
    default CompletableFuture<Map<String, List<StreamEntry<V>>>> xread(Map<String, String> afterIds, long count) {
        return call(Words.of("XREAD", "COUNT", count, Words.streams(afterIds)))
                .thenApply(reply -> Replies.entriesByKey(this, reply));
    }

    /// Waits until one of the streams has entries, and returns up to `count` of each. Returns an empty map after
    /// the timeout.
    ///
    /// @param afterIds for each key, the id after which to read, or `$` for entries that are added from now on
    /// @param timeout the longest wait, or zero to wait without a limit
    default CompletableFuture<Map<String, List<StreamEntry<V>>>> xread(
            Map<String, String> afterIds, long count, Duration timeout) {
        return call(Words.of("XREAD", "COUNT", count, "BLOCK", Words.millis(timeout), Words.streams(afterIds)))
                .thenApply(reply -> Replies.entriesByKey(this, reply));
    }

    /// Deletes entries, and returns how many of them existed.
    default CompletableFuture<Long> xdel(String key, String... ids) {
        return call(Words.of("XDEL", key, ids)).thenApply(reply -> reply.asLong());
    }

    /// Deletes entries. Returns for each id 1 if it was deleted, 2 if the policy has kept it, or -1 if it does not
    /// exist.
    default CompletableFuture<List<Long>> xdelex(String key, ReferencePolicy policy, String... ids) {
        return call(Words.of("XDELEX", key, policy, "IDS", ids.length, ids)).thenApply(reply -> Replies.longs(reply));
    }

    /// Removes old entries, and returns their number.
    default CompletableFuture<Long> xtrim(String key, StreamTrim trim) {
        return call(Words.of("XTRIM", key, trim.words())).thenApply(reply -> reply.asLong());
    }

    /// Creates a consumer group. Fails with the code `BUSYGROUP` if the group exists.
    ///
    /// @param afterId the id after which the group reads: `0` for all entries, or `$` for new ones
    /// @param createStream whether to create the stream if it does not exist
    default CompletableFuture<Void> xgroupCreate(String key, String group, String afterId, boolean createStream) {
        return call(Words.of("XGROUP", "CREATE", key, group, afterId, Words.when(createStream, "MKSTREAM")))
                .thenAccept(reply -> {});
    }

    /// Sets the id after which a group reads.
    default CompletableFuture<Void> xgroupSetId(String key, String group, String afterId) {
        return call("XGROUP", "SETID", key, group, afterId).thenAccept(reply -> {});
    }

    /// Deletes a group, and returns whether it existed.
    default CompletableFuture<Boolean> xgroupDestroy(String key, String group) {
        return call("XGROUP", "DESTROY", key, group).thenApply(reply -> Replies.flag(reply));
    }

    /// Adds a consumer to a group, and returns whether it is new. A consumer's first read also adds it.
    default CompletableFuture<Boolean> xgroupCreateConsumer(String key, String group, String consumer) {
        return call("XGROUP", "CREATECONSUMER", key, group, consumer).thenApply(reply -> Replies.flag(reply));
    }

    /// Removes a consumer from a group. Returns the number of its pending entries, which are no longer pending.
    default CompletableFuture<Long> xgroupDelConsumer(String key, String group, String consumer) {
        return call("XGROUP", "DELCONSUMER", key, group, consumer).thenApply(reply -> reply.asLong());
    }

    /// Delivers up to `count` entries of each stream to a consumer. They are pending until they are
    /// [acknowledged][#xack].
    ///
    /// @param afterIds for each key, `>` for entries that the group has not yet delivered, or the id after which to
    ///     read the consumer's pending entries again
    default CompletableFuture<Map<String, List<StreamEntry<V>>>> xreadGroup(
            String group, String consumer, Map<String, String> afterIds, long count) {
        return call(Words.of("XREADGROUP", "GROUP", group, consumer, "COUNT", count, Words.streams(afterIds)))
                .thenApply(reply -> Replies.entriesByKey(this, reply));
    }

    /// Waits until one of the streams has entries for the group, and delivers up to `count` of each to a consumer.
    /// Returns an empty map after the timeout.
    ///
    /// @param afterIds for each key, `>`
    /// @param timeout the longest wait, or zero to wait without a limit
    default CompletableFuture<Map<String, List<StreamEntry<V>>>> xreadGroup(
            String group, String consumer, Map<String, String> afterIds, long count, Duration timeout) {
        return call(Words.of(
                        "XREADGROUP",
                        "GROUP",
                        group,
                        consumer,
                        "COUNT",
                        count,
                        "BLOCK",
                        Words.millis(timeout),
                        Words.streams(afterIds)))
                .thenApply(reply -> Replies.entriesByKey(this, reply));
    }

    /// Acknowledges entries, and returns how many of them were pending.
    default CompletableFuture<Long> xack(String key, String group, String... ids) {
        return call(Words.of("XACK", key, group, ids)).thenApply(reply -> reply.asLong());
    }

    /// Acknowledges and deletes entries. Returns for each id 1 if it was deleted, 2 if the policy has kept it, or
    /// -1 if it was not pending.
    default CompletableFuture<List<Long>> xackdel(String key, String group, ReferencePolicy policy, String... ids) {
        return call(Words.of("XACKDEL", key, group, policy, "IDS", ids.length, ids))
                .thenApply(reply -> Replies.longs(reply));
    }

    /// Returns how many entries a group has delivered without an acknowledgement.
    default CompletableFuture<PendingSummary> xpending(String key, String group) {
        return call("XPENDING", key, group).thenApply(reply -> Replies.pendingSummary(reply));
    }

    /// Returns up to `count` pending entries of a group with an id from `start` to `end`.
    default CompletableFuture<List<PendingEntry>> xpending(
            String key, String group, String start, String end, long count) {
        return call("XPENDING", key, group, start, end, count).thenApply(reply -> Replies.pendingEntries(reply));
    }

    /// Gives these pending entries to a consumer if their last delivery was at least `minIdle` ago, and returns
    /// them.
    default CompletableFuture<List<StreamEntry<V>>> xclaim(
            String key, String group, String consumer, Duration minIdle, String... ids) {
        return call(Words.of("XCLAIM", key, group, consumer, Words.millis(minIdle), ids))
                .thenApply(reply -> Replies.entries(this, reply));
    }

    /// Gives up to `count` pending entries to a consumer if their last delivery was at least `minIdle` ago.
    ///
    /// @param start `0-0`, or the [next id][ClaimedEntries#nextId] of the previous call
    default CompletableFuture<ClaimedEntries<V>> xautoclaim(
            String key, String group, String consumer, Duration minIdle, String start, long count) {
        return call("XAUTOCLAIM", key, group, consumer, Words.millis(minIdle), start, "COUNT", count)
                .thenApply(reply -> Replies.claimedEntries(this, reply));
    }

    /// Returns the properties of a stream, such as `length` and `last-generated-id`.
    default CompletableFuture<Map<String, Reply>> xinfoStream(String key) {
        return call("XINFO", "STREAM", key).thenApply(reply -> Replies.properties(reply));
    }

    /// Returns the properties of each group of a stream, such as `name`, `pending` and `lag`.
    default CompletableFuture<List<Map<String, Reply>>> xinfoGroups(String key) {
        return call("XINFO", "GROUPS", key).thenApply(reply -> Replies.propertiesOfEach(reply));
    }

    /// Returns the properties of each consumer of a group, such as `name`, `pending` and `idle`.
    default CompletableFuture<List<Map<String, Reply>>> xinfoConsumers(String key, String group) {
        return call("XINFO", "CONSUMERS", key, group).thenApply(reply -> Replies.propertiesOfEach(reply));
    }
}
