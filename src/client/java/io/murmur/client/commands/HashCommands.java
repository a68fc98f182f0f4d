package io.murmur.client.commands;

import io.murmur.client.data.ExpiryCondition;
import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScanPage;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.ScanIterator;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Commands for hashes.
///
/// @param <V> the type of the values
public interface HashCommands<V> extends CommandSender, ValueEncoding<V> {
    /// Sets a field, and returns 1 if the field is new, and 0 otherwise.
    default long hset(String key, String field, V value) {
        return call("HSET", key, field, encodeValue(value)).asLong();
    }

    /// Sets several fields, and returns how many of them are new.
    default long hset(String key, Map<String, V> fields) {
        return call(Words.of("HSET", key, Words.pairs(this, fields))).asLong();
    }

    /// Sets a field only if it does not exist, and returns whether the field was set.
    default boolean hsetnx(String key, String field, V value) {
        return Replies.flag(call("HSETNX", key, field, encodeValue(value)));
    }

    /// Sets fields that expire after the given time.
    default void hsetex(String key, Map<String, V> fields, Duration timeToLive) {
        call(Words.of(
                "HSETEX", key, "PX", Words.millis(timeToLive), "FIELDS", fields.size(), Words.pairs(this, fields)));
    }

    /// Returns the value of a field, or null if the field does not exist.
    default @Nullable V hget(String key, String field) {
        return Replies.value(this, call("HGET", key, field));
    }

    /// Returns the values of several fields, with null for each missing field.
    default List<@Nullable V> hmget(String key, String... fields) {
        return Replies.valuesOrNulls(this, call(Words.of("HMGET", key, fields)));
    }

    /// Returns all fields with their values.
    default Map<String, V> hgetAll(String key) {
        return Replies.fields(this, call("HGETALL", key));
    }

    /// Sets fields to expire after the given time, and returns their values, with null for each missing field.
    default List<@Nullable V> hgetex(String key, Duration timeToLive, String... fields) {
        return Replies.valuesOrNulls(
                this, call(Words.of("HGETEX", key, "PX", Words.millis(timeToLive), "FIELDS", fields.length, fields)));
    }

    /// Deletes fields, and returns their values, with null for each missing field.
    default List<@Nullable V> hgetdel(String key, String... fields) {
        return Replies.valuesOrNulls(this, call(Words.of("HGETDEL", key, "FIELDS", fields.length, fields)));
    }

    /// Deletes fields, and returns how many of them existed.
    default long hdel(String key, String... fields) {
        return call(Words.of("HDEL", key, fields)).asLong();
    }

    /// Returns whether a field exists.
    default boolean hexists(String key, String field) {
        return Replies.flag(call("HEXISTS", key, field));
    }

    /// Returns the number of fields.
    default long hlen(String key) {
        return call("HLEN", key).asLong();
    }

    /// Returns the length of a field's value in bytes, or 0 if the field does not exist.
    default long hstrlen(String key, String field) {
        return call("HSTRLEN", key, field).asLong();
    }

    /// Returns the names of all fields.
    default Set<String> hkeys(String key) {
        return Replies.textSet(call("HKEYS", key));
    }

    /// Returns the values of all fields.
    default List<V> hvals(String key) {
        return Replies.values(this, call("HVALS", key));
    }

    /// Returns the names of up to `count` different random fields. With a negative count, names can repeat.
    default List<String> hrandfield(String key, long count) {
        return Replies.texts(call("HRANDFIELD", key, count));
    }

    /// Adds to the integer in a field, and returns its new value.
    default long hincrBy(String key, String field, long by) {
        return call("HINCRBY", key, field, by).asLong();
    }

    /// Adds to the floating-point number in a field, and returns its new value.
    default double hincrByFloat(String key, String field, double by) {
        return call("HINCRBYFLOAT", key, field, Words.number(by)).asDouble();
    }

    /// Sets fields to expire after the given time. Returns for each field 1 if it will expire, 2 if it was deleted
    /// at once, or -2 if it does not exist.
    default List<Long> hexpire(String key, Duration timeToLive, String... fields) {
        return Replies.longs(
                call(Words.of("HPEXPIRE", key, Words.millis(timeToLive), "FIELDS", fields.length, fields)));
    }

    /// Sets fields to expire like [#hexpire], but returns 0 for each field for which the condition does not hold.
    default List<Long> hexpireIf(String key, Duration timeToLive, ExpiryCondition condition, String... fields) {
        return Replies.longs(
                call(Words.of("HPEXPIRE", key, Words.millis(timeToLive), condition, "FIELDS", fields.length, fields)));
    }

    /// Sets fields to expire at the given time, and returns the same codes as [#hexpire].
    default List<Long> hexpireAt(String key, Instant time, String... fields) {
        return Replies.longs(call(Words.of("HPEXPIREAT", key, time.toEpochMilli(), "FIELDS", fields.length, fields)));
    }

    /// Returns for each field the seconds until it expires, -1 if it does not expire, or -2 if it does not exist.
    default List<Long> httl(String key, String... fields) {
        return Replies.longs(call(Words.of("HTTL", key, "FIELDS", fields.length, fields)));
    }

    /// Returns the same as [#httl], in milliseconds.
    default List<Long> hpttl(String key, String... fields) {
        return Replies.longs(call(Words.of("HPTTL", key, "FIELDS", fields.length, fields)));
    }

    /// Removes the expiry times of fields. Returns for each field 1 if it had one, -1 if it had none, or -2 if it
    /// does not exist.
    default List<Long> hpersist(String key, String... fields) {
        return Replies.longs(call(Words.of("HPERSIST", key, "FIELDS", fields.length, fields)));
    }

    /// Returns one page of the fields with their values.
    ///
    /// @param cursor [ScanPage#START], or the cursor of the previous page
    default ScanPage<Map.Entry<String, V>> hscan(String key, String cursor, ScanOptions options) {
        return Replies.fieldPage(this, call(Words.of("HSCAN", key, cursor, options.words())));
    }

    /// Iterates over the fields with their values, and fetches one page at a time.
    default Iterable<Map.Entry<String, V>> hscanAll(String key, ScanOptions options) {
        return () -> new ScanIterator<>(cursor -> hscan(key, cursor, options));
    }
}
