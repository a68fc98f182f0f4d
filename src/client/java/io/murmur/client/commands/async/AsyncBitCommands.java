// Generated from ../BitCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.BitOperation;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands for the bits of a string. Offset 0 is the highest bit of the first byte. Leaderless writes need
/// `conditions = best-effort`.
public interface AsyncBitCommands extends AsyncCommandSender {
    /// Sets a bit, and returns its previous value.
    default CompletableFuture<Boolean> setbit(String key, long offset, boolean value) {
        return call("SETBIT", key, offset, value ? 1 : 0).thenApply(reply -> Replies.flag(reply));
    }

    /// Returns a bit. Bits beyond the end of the string are not set.
    default CompletableFuture<Boolean> getbit(String key, long offset) {
        return call("GETBIT", key, offset).thenApply(reply -> Replies.flag(reply));
    }

    /// Returns the number of bits that are set.
    default CompletableFuture<Long> bitcount(String key) {
        return call("BITCOUNT", key).thenApply(reply -> reply.asLong());
    }

    /// Returns the number of bits that are set in the bytes from `startByte` to `endByte`, both inclusive.
    default CompletableFuture<Long> bitcount(String key, long startByte, long endByte) {
        return call("BITCOUNT", key, startByte, endByte).thenApply(reply -> reply.asLong());
    }

    /// Returns the offset of the first bit with the given value, or -1 if there is none.
    default CompletableFuture<Long> bitpos(String key, boolean value) {
        return call("BITPOS", key, value ? 1 : 0).thenApply(reply -> reply.asLong());
    }

    /// Combines strings bit by bit into the destination, and returns its length in bytes.
    default CompletableFuture<Long> bitop(BitOperation operation, String destination, String... sources) {
        return call(Words.of("BITOP", operation, destination, sources)).thenApply(reply -> reply.asLong());
    }

    /// Reads and changes integers within a string, such as `bitfield(key, "INCRBY", "u8", "#0", "1")`. Returns the
    /// result of each operation, or null for one that `OVERFLOW FAIL` has prevented.
    default CompletableFuture<List<@Nullable Long>> bitfield(String key, String... operations) {
        return call(Words.of("BITFIELD", key, operations)).thenApply(reply -> Replies.longsOrNulls(reply));
    }
}
