// Generated from ../HyperLogLogCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.util.concurrent.CompletableFuture;

/// Commands for HyperLogLogs, which estimate the number of different elements with a standard error of 0.81%.
///
/// @param <V> the type of the values
public interface AsyncHyperLogLogCommands<V> extends AsyncCommandSender, ValueEncoding<V> {
    /// Adds elements, and returns whether the estimate may have changed.
    @SuppressWarnings("unchecked")
    default CompletableFuture<Boolean> pfadd(String key, V... elements) {
        return call(Words.of("PFADD", key, Words.values(this, elements))).thenApply(reply -> Replies.flag(reply));
    }

    /// Returns the estimated number of different elements in all of the keys together.
    default CompletableFuture<Long> pfcount(String... keys) {
        return call(Words.of("PFCOUNT", keys)).thenApply(reply -> reply.asLong());
    }

    /// Adds the elements of the sources to the destination.
    default CompletableFuture<Void> pfmerge(String destination, String... sources) {
        return call(Words.of("PFMERGE", destination, sources)).thenAccept(reply -> {});
    }
}
