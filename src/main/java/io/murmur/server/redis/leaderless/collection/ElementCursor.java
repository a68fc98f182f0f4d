package io.murmur.server.redis.leaderless.collection;

import io.murmur.bytes.XxHash64;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;

/// Encodes and decodes the cursors of `SSCAN`, `HSCAN` and `ZSCAN` on leaderless keys.
///
/// A scan visits elements in the order of their position, which is the upper 40 bits of the hash of the name. A
/// cursor consists of a marker of 13 one bits, followed by a position. It has only 53 bits because some clients
/// (JavaScript) store numbers as floating point.
///
/// Earlier releases used the whole 64-bit hash as the cursor. Such cursors are accepted too, but one in 16 million of
/// them is mistaken for the 53-bit format.
final class ElementCursor {

    private static final int POSITION_BITS = 40;
    private static final long MARKER = (1L << 53) - (1L << POSITION_BITS);

    private ElementCursor() {}

    /// Returns the position of an element in the scan order.
    static long positionOf(Value name) {
        return XxHash64.hash(name.bytes(), 0, name.length(), 0) >>> (Long.SIZE - POSITION_BITS);
    }

    /// Returns the cursor for a position. The cursor 0 marks both the beginning and the end of a scan.
    static String format(long position) {
        return position == 0 ? "0" : Long.toString(MARKER | position);
    }

    /// Returns the position that a client's cursor stands for.
    ///
    /// @throws CommandError if the cursor is not an unsigned 64-bit number
    static long parse(String text) {
        try {
            long bits = Long.parseUnsignedLong(text);
            // With the marker, the position is the lower 40 bits. Without it, this is a whole hash from an earlier
            // release.
            return bits >>> POSITION_BITS == MARKER >>> POSITION_BITS
                    ? bits ^ MARKER
                    : bits >>> (Long.SIZE - POSITION_BITS);
        } catch (NumberFormatException _) {
            throw new CommandError("invalid cursor");
        }
    }
}
