package io.murmur.server.redis.collection;

import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.XxHash64;
import io.murmur.machine.Value;

/// Cursors for scanning a collection, whose elements are sorted by hash. A cursor contains 13 one bits and the upper
/// 40 bits of a hash, because clients that store numbers as floating point (JavaScript) support only 53 bits.
///
/// Cursors of earlier versions contained whole hashes. They are still accepted; one in 16 million is mistaken for a
/// current one.
final class ElementCursor {

    private static final int PLACE_BITS = 40;
    private static final long MARK = (1L << 53) - (1L << PLACE_BITS);

    private ElementCursor() {}

    /// The position of an element.
    static long placeOf(Value name) {
        return XxHash64.hash(name.bytes(), 0, name.length(), 0) >>> (Long.SIZE - PLACE_BITS);
    }

    /// The cursor for a position; 0 is both the beginning and the end.
    static String show(long place) {
        return place == 0 ? "0" : Long.toString(MARK | place);
    }

    /// The position of a client's cursor.
    ///
    /// @throws MalformedBytes when it is not a number of 64 bits
    static long parse(String text) {
        try {
            long bits = Long.parseUnsignedLong(text);
            return bits >>> PLACE_BITS == MARK >>> PLACE_BITS ? bits ^ MARK : bits >>> (Long.SIZE - PLACE_BITS);
        } catch (NumberFormatException _) {
            throw new MalformedBytes("invalid cursor");
        }
    }
}
