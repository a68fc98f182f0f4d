package io.murmur.client.commands;

import io.murmur.client.data.BitOperation;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands for the bits of a string. Offset 0 is the highest bit of the first byte. Leaderless writes need
/// `conditions = best-effort`.
public interface BitCommands extends CommandSender {
    /// Sets a bit, and returns its previous value.
    default boolean setbit(String key, long offset, boolean value) {
        return Replies.flag(call("SETBIT", key, offset, value ? 1 : 0));
    }

    /// Returns a bit. Bits beyond the end of the string are not set.
    default boolean getbit(String key, long offset) {
        return Replies.flag(call("GETBIT", key, offset));
    }

    /// Returns the number of bits that are set.
    default long bitcount(String key) {
        return call("BITCOUNT", key).asLong();
    }

    /// Returns the number of bits that are set in the bytes from `startByte` to `endByte`, both inclusive.
    default long bitcount(String key, long startByte, long endByte) {
        return call("BITCOUNT", key, startByte, endByte).asLong();
    }

    /// Returns the offset of the first bit with the given value, or -1 if there is none.
    default long bitpos(String key, boolean value) {
        return call("BITPOS", key, value ? 1 : 0).asLong();
    }

    /// Combines strings bit by bit into the destination, and returns its length in bytes.
    default long bitop(BitOperation operation, String destination, String... sources) {
        return call(Words.of("BITOP", operation, destination, sources)).asLong();
    }

    /// Reads and changes integers within a string, such as `bitfield(key, "INCRBY", "u8", "#0", "1")`. Returns the
    /// result of each operation, or null for one that `OVERFLOW FAIL` has prevented.
    default List<@Nullable Long> bitfield(String key, String... operations) {
        return Replies.longsOrNulls(call(Words.of("BITFIELD", key, operations)));
    }
}
