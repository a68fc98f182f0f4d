// Generated from ../ListCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.ListEnd;
import io.murmur.client.data.Popped;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands for lists. The first (left) element has the index 0, and the last (right) one also has the index -1.
/// Leaderless lists lack `linsert`, `lset` and blocking, and pop only with `conditions = best-effort`.
///
/// A blocking pop is not retried, so its element is lost if its reply is lost.
///
/// @param <V> the type of the values
public interface AsyncListCommands<V> extends AsyncCommandSender, ValueEncoding<V> {
    /// Adds elements at the left end, one after the other, and returns the new length.
    @SuppressWarnings("unchecked")
    default CompletableFuture<Long> lpush(String key, V... elements) {
        return call(Words.of("LPUSH", key, Words.values(this, elements))).thenApply(reply -> reply.asLong());
    }

    /// Adds elements at the right end, and returns the new length.
    @SuppressWarnings("unchecked")
    default CompletableFuture<Long> rpush(String key, V... elements) {
        return call(Words.of("RPUSH", key, Words.values(this, elements))).thenApply(reply -> reply.asLong());
    }

    /// Adds elements like [#lpush], but only if the list exists.
    @SuppressWarnings("unchecked")
    default CompletableFuture<Long> lpushx(String key, V... elements) {
        return call(Words.of("LPUSHX", key, Words.values(this, elements))).thenApply(reply -> reply.asLong());
    }

    /// Adds elements like [#rpush], but only if the list exists.
    @SuppressWarnings("unchecked")
    default CompletableFuture<Long> rpushx(String key, V... elements) {
        return call(Words.of("RPUSHX", key, Words.values(this, elements))).thenApply(reply -> reply.asLong());
    }

    /// Removes and returns the first element, or null if the list is empty.
    default CompletableFuture<@Nullable V> lpop(String key) {
        return call("LPOP", key).thenApply(reply -> Replies.value(this, reply));
    }

    /// Removes and returns up to `count` elements from the left end.
    default CompletableFuture<List<V>> lpop(String key, long count) {
        return call("LPOP", key, count).thenApply(reply -> Replies.values(this, reply));
    }

    /// Removes and returns the last element, or null if the list is empty.
    default CompletableFuture<@Nullable V> rpop(String key) {
        return call("RPOP", key).thenApply(reply -> Replies.value(this, reply));
    }

    /// Removes and returns up to `count` elements from the right end.
    default CompletableFuture<List<V>> rpop(String key, long count) {
        return call("RPOP", key, count).thenApply(reply -> Replies.values(this, reply));
    }

    /// Removes up to `count` elements from the first list that is not empty. Returns null if all lists are empty.
    default CompletableFuture<@Nullable Popped<List<V>>> lmpop(ListEnd end, long count, String... keys) {
        return call(Words.of("LMPOP", keys.length, keys, end, "COUNT", count))
                .thenApply(reply -> Replies.poppedValues(this, reply));
    }

    /// Moves an element from one list to another, and returns it, or null if the source is empty.
    default CompletableFuture<@Nullable V> lmove(String source, String destination, ListEnd from, ListEnd to) {
        return call(Words.of("LMOVE", source, destination, from, to)).thenApply(reply -> Replies.value(this, reply));
    }

    /// Waits until one of the lists has an element, and removes its first one. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default CompletableFuture<@Nullable Popped<V>> blpop(Duration timeout, String... keys) {
        return call(Words.of("BLPOP", keys, Words.seconds(timeout)))
                .thenApply(reply -> Replies.poppedValue(this, reply));
    }

    /// Waits until one of the lists has an element, and removes its last one. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default CompletableFuture<@Nullable Popped<V>> brpop(Duration timeout, String... keys) {
        return call(Words.of("BRPOP", keys, Words.seconds(timeout)))
                .thenApply(reply -> Replies.poppedValue(this, reply));
    }

    /// Waits until one of the lists has an element, and then acts like [#lmpop]. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default CompletableFuture<@Nullable Popped<List<V>>> blmpop(
            Duration timeout, ListEnd end, long count, String... keys) {
        return call(Words.of("BLMPOP", Words.seconds(timeout), keys.length, keys, end, "COUNT", count))
                .thenApply(reply -> Replies.poppedValues(this, reply));
    }

    /// Waits until the source has an element, and then acts like [#lmove]. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default CompletableFuture<@Nullable V> blmove(
            String source, String destination, ListEnd from, ListEnd to, Duration timeout) {
        return call(Words.of("BLMOVE", source, destination, from, to, Words.seconds(timeout)))
                .thenApply(reply -> Replies.value(this, reply));
    }

    /// Returns the number of elements.
    default CompletableFuture<Long> llen(String key) {
        return call("LLEN", key).thenApply(reply -> reply.asLong());
    }

    /// Returns the elements from `start` to `stop`, both inclusive.
    default CompletableFuture<List<V>> lrange(String key, long start, long stop) {
        return call("LRANGE", key, start, stop).thenApply(reply -> Replies.values(this, reply));
    }

    /// Returns the element at an index, or null if the index is out of range.
    default CompletableFuture<@Nullable V> lindex(String key, long index) {
        return call("LINDEX", key, index).thenApply(reply -> Replies.value(this, reply));
    }

    /// Returns the index of the first equal element, or null if there is none.
    default CompletableFuture<@Nullable Long> lpos(String key, V element) {
        return call("LPOS", key, encodeValue(element)).thenApply(reply -> Replies.longOrNull(reply));
    }

    /// Replaces the element at an index. Fails if the index is out of range.
    default CompletableFuture<Void> lset(String key, long index, V element) {
        return call("LSET", key, index, encodeValue(element)).thenAccept(reply -> {});
    }

    /// Inserts an element before the first one that equals `pivot`. Returns the new length, -1 if the pivot is
    /// missing, or 0 if the list is empty.
    default CompletableFuture<Long> linsertBefore(String key, V pivot, V element) {
        return call("LINSERT", key, "BEFORE", encodeValue(pivot), encodeValue(element))
                .thenApply(reply -> reply.asLong());
    }

    /// Inserts an element like [#linsertBefore], but after the pivot.
    default CompletableFuture<Long> linsertAfter(String key, V pivot, V element) {
        return call("LINSERT", key, "AFTER", encodeValue(pivot), encodeValue(element))
                .thenApply(reply -> reply.asLong());
    }

    /// Removes equal elements, and returns their number.
    ///
    /// @param count how many to remove from the left end, or from the right end if it is negative. 0 removes all
    default CompletableFuture<Long> lrem(String key, long count, V element) {
        return call("LREM", key, count, encodeValue(element)).thenApply(reply -> reply.asLong());
    }

    /// Keeps only the elements from `start` to `stop`, both inclusive.
    default CompletableFuture<Void> ltrim(String key, long start, long stop) {
        return call("LTRIM", key, start, stop).thenAccept(reply -> {});
    }
}
