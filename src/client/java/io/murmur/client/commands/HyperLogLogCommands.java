package io.murmur.client.commands;

import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;

/// Commands for HyperLogLogs, which estimate the number of different elements with a standard error of 0.81%.
///
/// @param <V> the type of the values
public interface HyperLogLogCommands<V> extends CommandSender, ValueEncoding<V> {
    /// Adds elements, and returns whether the estimate may have changed.
    @SuppressWarnings("unchecked")
    default boolean pfadd(String key, V... elements) {
        return Replies.flag(call(Words.of("PFADD", key, Words.values(this, elements))));
    }

    /// Returns the estimated number of different elements in all of the keys together.
    default long pfcount(String... keys) {
        return call(Words.of("PFCOUNT", keys)).asLong();
    }

    /// Adds the elements of the sources to the destination.
    default void pfmerge(String destination, String... sources) {
        call(Words.of("PFMERGE", destination, sources));
    }
}
