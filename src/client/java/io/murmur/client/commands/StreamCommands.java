package io.murmur.client.commands;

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

/// Commands for streams and their consumer groups, which require a `raft` or `paxos` namespace.
///
/// An id has the form `1700000000000-0`. In a range, `-` is the lowest id and `+` the highest, and a leading `(`
/// excludes the id.
///
/// @param <V> the type of the values
public interface StreamCommands<V> extends CommandSender, ValueEncoding<V> {
    /// Appends an entry, and returns its id.
    default String xadd(String key, Map<String, V> fields) {
        return Replies.text(call(Words.of("XADD", key, "*", Words.pairs(this, fields))));
    }

    /// Appends an entry with the given id, which must be higher than all earlier ones, and returns that id.
    default String xadd(String key, String id, Map<String, V> fields) {
        return Replies.text(call(Words.of("XADD", key, id, Words.pairs(this, fields))));
    }

    /// Appends an entry, removes old entries, and returns the new id.
    default String xadd(String key, Map<String, V> fields, StreamTrim trim) {
        return Replies.text(call(Words.of("XADD", key, trim.words(), "*", Words.pairs(this, fields))));
    }

    /// Returns the number of entries.
    default long xlen(String key) {
        return call("XLEN", key).asLong();
    }

    /// Returns the entries with an id from `start` to `end`, oldest first.
    default List<StreamEntry<V>> xrange(String key, String start, String end) {
        return Replies.entries(this, call("XRANGE", key, start, end));
    }

    /// Returns up to `count` entries with an id from `start` to `end`, oldest first.
    default List<StreamEntry<V>> xrange(String key, String start, String end, long count) {
        return Replies.entries(this, call("XRANGE", key, start, end, "COUNT", count));
    }

    /// Returns up to `count` entries with an id from `end` down to `start`, newest first.
    default List<StreamEntry<V>> xrevrange(String key, String end, String start, long count) {
        return Replies.entries(this, call("XREVRANGE", key, end, start, "COUNT", count));
    }

    /// Returns up to `count` entries of each stream that has any, by key.
    ///
    /// @param afterIds for each key, the id after which to read
    default Map<String, List<StreamEntry<V>>> xread(Map<String, String> afterIds, long count) {
        return Replies.entriesByKey(this, call(Words.of("XREAD", "COUNT", count, Words.streams(afterIds))));
    }

    /// Waits until one of the streams has entries, and returns up to `count` of each. Returns an empty map after
    /// the timeout.
    ///
    /// @param afterIds for each key, the id after which to read, or `$` for entries that are added from now on
    /// @param timeout the longest wait, or zero to wait without a limit
    default Map<String, List<StreamEntry<V>>> xread(Map<String, String> afterIds, long count, Duration timeout) {
        return Replies.entriesByKey(
                this, call(Words.of("XREAD", "COUNT", count, "BLOCK", Words.millis(timeout), Words.streams(afterIds))));
    }

    /// Deletes entries, and returns how many of them existed.
    default long xdel(String key, String... ids) {
        return call(Words.of("XDEL", key, ids)).asLong();
    }

    /// Deletes entries. Returns for each id 1 if it was deleted, 2 if the policy has kept it, or -1 if it does not
    /// exist.
    default List<Long> xdelex(String key, ReferencePolicy policy, String... ids) {
        return Replies.longs(call(Words.of("XDELEX", key, policy, "IDS", ids.length, ids)));
    }

    /// Removes old entries, and returns their number.
    default long xtrim(String key, StreamTrim trim) {
        return call(Words.of("XTRIM", key, trim.words())).asLong();
    }

    /// Creates a consumer group. Fails with the code `BUSYGROUP` if the group exists.
    ///
    /// @param afterId the id after which the group reads: `0` for all entries, or `$` for new ones
    /// @param createStream whether to create the stream if it does not exist
    default void xgroupCreate(String key, String group, String afterId, boolean createStream) {
        call(Words.of("XGROUP", "CREATE", key, group, afterId, Words.when(createStream, "MKSTREAM")));
    }

    /// Sets the id after which a group reads.
    default void xgroupSetId(String key, String group, String afterId) {
        call("XGROUP", "SETID", key, group, afterId);
    }

    /// Deletes a group, and returns whether it existed.
    default boolean xgroupDestroy(String key, String group) {
        return Replies.flag(call("XGROUP", "DESTROY", key, group));
    }

    /// Adds a consumer to a group, and returns whether it is new. A consumer's first read also adds it.
    default boolean xgroupCreateConsumer(String key, String group, String consumer) {
        return Replies.flag(call("XGROUP", "CREATECONSUMER", key, group, consumer));
    }

    /// Removes a consumer from a group. Returns the number of its pending entries, which are no longer pending.
    default long xgroupDelConsumer(String key, String group, String consumer) {
        return call("XGROUP", "DELCONSUMER", key, group, consumer).asLong();
    }

    /// Delivers up to `count` entries of each stream to a consumer. They are pending until they are
    /// [acknowledged][#xack].
    ///
    /// @param afterIds for each key, `>` for entries that the group has not yet delivered, or the id after which to
    ///     read the consumer's pending entries again
    default Map<String, List<StreamEntry<V>>> xreadGroup(
            String group, String consumer, Map<String, String> afterIds, long count) {
        return Replies.entriesByKey(
                this, call(Words.of("XREADGROUP", "GROUP", group, consumer, "COUNT", count, Words.streams(afterIds))));
    }

    /// Waits until one of the streams has entries for the group, and delivers up to `count` of each to a consumer.
    /// Returns an empty map after the timeout.
    ///
    /// @param afterIds for each key, `>`
    /// @param timeout the longest wait, or zero to wait without a limit
    default Map<String, List<StreamEntry<V>>> xreadGroup(
            String group, String consumer, Map<String, String> afterIds, long count, Duration timeout) {
        return Replies.entriesByKey(
                this,
                call(Words.of(
                        "XREADGROUP",
                        "GROUP",
                        group,
                        consumer,
                        "COUNT",
                        count,
                        "BLOCK",
                        Words.millis(timeout),
                        Words.streams(afterIds))));
    }

    /// Acknowledges entries, and returns how many of them were pending.
    default long xack(String key, String group, String... ids) {
        return call(Words.of("XACK", key, group, ids)).asLong();
    }

    /// Acknowledges and deletes entries. Returns for each id 1 if it was deleted, 2 if the policy has kept it, or
    /// -1 if it was not pending.
    default List<Long> xackdel(String key, String group, ReferencePolicy policy, String... ids) {
        return Replies.longs(call(Words.of("XACKDEL", key, group, policy, "IDS", ids.length, ids)));
    }

    /// Returns how many entries a group has delivered without an acknowledgement.
    default PendingSummary xpending(String key, String group) {
        return Replies.pendingSummary(call("XPENDING", key, group));
    }

    /// Returns up to `count` pending entries of a group with an id from `start` to `end`.
    default List<PendingEntry> xpending(String key, String group, String start, String end, long count) {
        return Replies.pendingEntries(call("XPENDING", key, group, start, end, count));
    }

    /// Gives these pending entries to a consumer if their last delivery was at least `minIdle` ago, and returns
    /// them.
    default List<StreamEntry<V>> xclaim(String key, String group, String consumer, Duration minIdle, String... ids) {
        return Replies.entries(this, call(Words.of("XCLAIM", key, group, consumer, Words.millis(minIdle), ids)));
    }

    /// Gives up to `count` pending entries to a consumer if their last delivery was at least `minIdle` ago.
    ///
    /// @param start `0-0`, or the [next id][ClaimedEntries#nextId] of the previous call
    default ClaimedEntries<V> xautoclaim(
            String key, String group, String consumer, Duration minIdle, String start, long count) {
        return Replies.claimedEntries(
                this, call("XAUTOCLAIM", key, group, consumer, Words.millis(minIdle), start, "COUNT", count));
    }

    /// Returns the properties of a stream, such as `length` and `last-generated-id`.
    default Map<String, Reply> xinfoStream(String key) {
        return Replies.properties(call("XINFO", "STREAM", key));
    }

    /// Returns the properties of each group of a stream, such as `name`, `pending` and `lag`.
    default List<Map<String, Reply>> xinfoGroups(String key) {
        return Replies.propertiesOfEach(call("XINFO", "GROUPS", key));
    }

    /// Returns the properties of each consumer of a group, such as `name`, `pending` and `idle`.
    default List<Map<String, Reply>> xinfoConsumers(String key, String group) {
        return Replies.propertiesOfEach(call("XINFO", "CONSUMERS", key, group));
    }
}
