// Generated from ../HashCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.ExpiryCondition;
import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScanPage;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands for hashes.
///
/// @param <V> the type of the values
public interface AsyncHashCommands<V> extends AsyncCommandSender, ValueEncoding<V> {
    /// Sets a field, and returns 1 if the field is new, and 0 otherwise.
    default CompletableFuture<Long> hset(String key, String field, V value) {
        return call("HSET", key, field, encodeValue(value)).thenApply(reply -> reply.asLong());
    }

    /// Sets several fields, and returns how many of them are new.
    default CompletableFuture<Long> hset(String key, Map<String, V> fields) {
        return call(Words.of("HSET", key, Words.pairs(this, fields))).thenApply(reply -> reply.asLong());
    }

    /// Sets a field only if it does not exist, and returns whether the field was set.
    default CompletableFuture<Boolean> hsetnx(String key, String field, V value) {
        return call("HSETNX", key, field, encodeValue(value)).thenApply(reply -> Replies.flag(reply));
    }

    /// Sets fields that expire after the given time.
    default CompletableFuture<Void> hsetex(String key, Map<String, V> fields, Duration timeToLive) {
        return call(Words.of(
                        "HSETEX",
                        key,
                        "PX",
                        Words.millis(timeToLive),
                        "FIELDS",
                        fields.size(),
                        Words.pairs(this, fields)))
                .thenAccept(reply -> {});
    }

    /// Returns the value of a field, or null if the field does not exist.
    default CompletableFuture<@Nullable V> hget(String key, String field) {
        return call("HGET", key, field).thenApply(reply -> Replies.value(this, reply));
    }

    /// Returns the values of several fields, with null for each missing field.
    default CompletableFuture<List<@Nullable V>> hmget(String key, String... fields) {
        return call(Words.of("HMGET", key, fields)).thenApply(reply -> Replies.valuesOrNulls(this, reply));
    }

    /// Returns all fields with their values.
    default CompletableFuture<Map<String, V>> hgetAll(String key) {
        return call("HGETALL", key).thenApply(reply -> Replies.fields(this, reply));
    }

    /// Sets fields to expire after the given time, and returns their values, with null for each missing field.
    default CompletableFuture<List<@Nullable V>> hgetex(String key, Duration timeToLive, String... fields) {
        return call(Words.of("HGETEX", key, "PX", Words.millis(timeToLive), "FIELDS", fields.length, fields))
                .thenApply(reply -> Replies.valuesOrNulls(this, reply));
    }

    /// Deletes fields, and returns their values, with null for each missing field.
    default CompletableFuture<List<@Nullable V>> hgetdel(String key, String... fields) {
        return call(Words.of("HGETDEL", key, "FIELDS", fields.length, fields))
                .thenApply(reply -> Replies.valuesOrNulls(this, reply));
    }

    /// Deletes fields, and returns how many of them existed.
    default CompletableFuture<Long> hdel(String key, String... fields) {
        return call(Words.of("HDEL", key, fields)).thenApply(reply -> reply.asLong());
    }

    /// Returns whether a field exists.
    default CompletableFuture<Boolean> hexists(String key, String field) {
        return call("HEXISTS", key, field).thenApply(reply -> Replies.flag(reply));
    }

    /// Returns the number of fields.
    default CompletableFuture<Long> hlen(String key) {
        return call("HLEN", key).thenApply(reply -> reply.asLong());
    }

    /// Returns the length of a field's value in bytes, or 0 if the field does not exist.
    default CompletableFuture<Long> hstrlen(String key, String field) {
        return call("HSTRLEN", key, field).thenApply(reply -> reply.asLong());
    }

    /// Returns the names of all fields.
    default CompletableFuture<Set<String>> hkeys(String key) {
        return call("HKEYS", key).thenApply(reply -> Replies.textSet(reply));
    }

    /// Returns the values of all fields.
    default CompletableFuture<List<V>> hvals(String key) {
        return call("HVALS", key).thenApply(reply -> Replies.values(this, reply));
    }

    /// Returns the names of up to `count` different random fields. With a negative count, names can repeat.
    default CompletableFuture<List<String>> hrandfield(String key, long count) {
        return call("HRANDFIELD", key, count).thenApply(reply -> Replies.texts(reply));
    }

    /// Adds to the integer in a field, and returns its new value.
    default CompletableFuture<Long> hincrBy(String key, String field, long by) {
        return call("HINCRBY", key, field, by).thenApply(reply -> reply.asLong());
    }

    /// Adds to the floating-point number in a field, and returns its new value.
    default CompletableFuture<Double> hincrByFloat(String key, String field, double by) {
        return call("HINCRBYFLOAT", key, field, Words.number(by)).thenApply(reply -> reply.asDouble());
    }

    /// Sets fields to expire after the given time. Returns for each field 1 if it will expire, 2 if it was deleted
    /// at once, or -2 if it does not exist.
    default CompletableFuture<List<Long>> hexpire(String key, Duration timeToLive, String... fields) {
        return call(Words.of("HPEXPIRE", key, Words.millis(timeToLive), "FIELDS", fields.length, fields))
                .thenApply(reply -> Replies.longs(reply));
    }

    /// Sets fields to expire like [#hexpire], but returns 0 for each field for which the condition does not hold.
    default CompletableFuture<List<Long>> hexpireIf(
            String key, Duration timeToLive, ExpiryCondition condition, String... fields) {
        return call(Words.of("HPEXPIRE", key, Words.millis(timeToLive), condition, "FIELDS", fields.length, fields))
                .thenApply(reply -> Replies.longs(reply));
    }

    /// Sets fields to expire at the given time, and returns the same codes as [#hexpire].
    default CompletableFuture<List<Long>> hexpireAt(String key, Instant time, String... fields) {
        return call(Words.of("HPEXPIREAT", key, time.toEpochMilli(), "FIELDS", fields.length, fields))
                .thenApply(reply -> Replies.longs(reply));
    }

    /// Returns for each field the seconds until it expires, -1 if it does not expire, or -2 if it does not exist.
    default CompletableFuture<List<Long>> httl(String key, String... fields) {
        return call(Words.of("HTTL", key, "FIELDS", fields.length, fields)).thenApply(reply -> Replies.longs(reply));
    }

    /// Returns the same as [#httl], in milliseconds.
    default CompletableFuture<List<Long>> hpttl(String key, String... fields) {
        return call(Words.of("HPTTL", key, "FIELDS", fields.length, fields)).thenApply(reply -> Replies.longs(reply));
    }

    /// Removes the expiry times of fields. Returns for each field 1 if it had one, -1 if it had none, or -2 if it
    /// does not exist.
    default CompletableFuture<List<Long>> hpersist(String key, String... fields) {
        return call(Words.of("HPERSIST", key, "FIELDS", fields.length, fields))
                .thenApply(reply -> Replies.longs(reply));
    }

    /// Returns one page of the fields with their values.
    ///
    /// @param cursor [ScanPage#START], or the cursor of the previous page
    default CompletableFuture<ScanPage<Map.Entry<String, V>>> hscan(String key, String cursor, ScanOptions options) {
        return call(Words.of("HSCAN", key, cursor, options.words())).thenApply(reply -> Replies.fieldPage(this, reply));
    }
}
