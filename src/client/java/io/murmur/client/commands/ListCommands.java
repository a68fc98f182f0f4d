package io.murmur.client.commands;

import io.murmur.client.data.ListEnd;
import io.murmur.client.data.Popped;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands for lists. The first (left) element has the index 0, and the last (right) one also has the index -1.
/// Leaderless lists lack `linsert`, `lset` and blocking, and pop only with `conditions = best-effort`.
///
/// A blocking pop is not retried, so its element is lost if its reply is lost.
///
/// @param <V> the type of the values
public interface ListCommands<V> extends CommandSender, ValueEncoding<V> {
    /// Adds elements at the left end, one after the other, and returns the new length.
    @SuppressWarnings("unchecked")
    default long lpush(String key, V... elements) {
        return call(Words.of("LPUSH", key, Words.values(this, elements))).asLong();
    }

    /// Adds elements at the right end, and returns the new length.
    @SuppressWarnings("unchecked")
    default long rpush(String key, V... elements) {
        return call(Words.of("RPUSH", key, Words.values(this, elements))).asLong();
    }

    /// Adds elements like [#lpush], but only if the list exists.
    @SuppressWarnings("unchecked")
    default long lpushx(String key, V... elements) {
        return call(Words.of("LPUSHX", key, Words.values(this, elements))).asLong();
    }

    /// Adds elements like [#rpush], but only if the list exists.
    @SuppressWarnings("unchecked")
    default long rpushx(String key, V... elements) {
        return call(Words.of("RPUSHX", key, Words.values(this, elements))).asLong();
    }

    /// Removes and returns the first element, or null if the list is empty.
    default @Nullable V lpop(String key) {
        return Replies.value(this, call("LPOP", key));
    }

    /// Removes and returns up to `count` elements from the left end.
    default List<V> lpop(String key, long count) {
        return Replies.values(this, call("LPOP", key, count));
    }

    /// Removes and returns the last element, or null if the list is empty.
    default @Nullable V rpop(String key) {
        return Replies.value(this, call("RPOP", key));
    }

    /// Removes and returns up to `count` elements from the right end.
    default List<V> rpop(String key, long count) {
        return Replies.values(this, call("RPOP", key, count));
    }

    /// Removes up to `count` elements from the first list that is not empty. Returns null if all lists are empty.
    default @Nullable Popped<List<V>> lmpop(ListEnd end, long count, String... keys) {
        return Replies.poppedValues(this, call(Words.of("LMPOP", keys.length, keys, end, "COUNT", count)));
    }

    /// Moves an element from one list to another, and returns it, or null if the source is empty.
    default @Nullable V lmove(String source, String destination, ListEnd from, ListEnd to) {
        return Replies.value(this, call(Words.of("LMOVE", source, destination, from, to)));
    }

    /// Waits until one of the lists has an element, and removes its first one. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default @Nullable Popped<V> blpop(Duration timeout, String... keys) {
        return Replies.poppedValue(this, call(Words.of("BLPOP", keys, Words.seconds(timeout))));
    }

    /// Waits until one of the lists has an element, and removes its last one. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default @Nullable Popped<V> brpop(Duration timeout, String... keys) {
        return Replies.poppedValue(this, call(Words.of("BRPOP", keys, Words.seconds(timeout))));
    }

    /// Waits until one of the lists has an element, and then acts like [#lmpop]. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default @Nullable Popped<List<V>> blmpop(Duration timeout, ListEnd end, long count, String... keys) {
        return Replies.poppedValues(
                this, call(Words.of("BLMPOP", Words.seconds(timeout), keys.length, keys, end, "COUNT", count)));
    }

    /// Waits until the source has an element, and then acts like [#lmove]. Returns null after the timeout.
    ///
    /// @param timeout the longest wait, or zero to wait without a limit
    default @Nullable V blmove(String source, String destination, ListEnd from, ListEnd to, Duration timeout) {
        return Replies.value(this, call(Words.of("BLMOVE", source, destination, from, to, Words.seconds(timeout))));
    }

    /// Returns the number of elements.
    default long llen(String key) {
        return call("LLEN", key).asLong();
    }

    /// Returns the elements from `start` to `stop`, both inclusive.
    default List<V> lrange(String key, long start, long stop) {
        return Replies.values(this, call("LRANGE", key, start, stop));
    }

    /// Returns the element at an index, or null if the index is out of range.
    default @Nullable V lindex(String key, long index) {
        return Replies.value(this, call("LINDEX", key, index));
    }

    /// Returns the index of the first equal element, or null if there is none.
    default @Nullable Long lpos(String key, V element) {
        return Replies.longOrNull(call("LPOS", key, encodeValue(element)));
    }

    /// Replaces the element at an index. Fails if the index is out of range.
    default void lset(String key, long index, V element) {
        call("LSET", key, index, encodeValue(element));
    }

    /// Inserts an element before the first one that equals `pivot`. Returns the new length, -1 if the pivot is
    /// missing, or 0 if the list is empty.
    default long linsertBefore(String key, V pivot, V element) {
        return call("LINSERT", key, "BEFORE", encodeValue(pivot), encodeValue(element))
                .asLong();
    }

    /// Inserts an element like [#linsertBefore], but after the pivot.
    default long linsertAfter(String key, V pivot, V element) {
        return call("LINSERT", key, "AFTER", encodeValue(pivot), encodeValue(element))
                .asLong();
    }

    /// Removes equal elements, and returns their number.
    ///
    /// @param count how many to remove from the left end, or from the right end if it is negative. 0 removes all
    default long lrem(String key, long count, V element) {
        return call("LREM", key, count, encodeValue(element)).asLong();
    }

    /// Keeps only the elements from `start` to `stop`, both inclusive.
    default void ltrim(String key, long start, long stop) {
        call("LTRIM", key, start, stop);
    }
}
