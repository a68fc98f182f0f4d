package io.murmur.engine.bits;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.Request;

/// A range of bytes or bits in a value. Both ends are inclusive; negative numbers count from the end.
///
/// @param hasEnd whether the client gave an end
public record BitRange(long first, long last, boolean isInBits, boolean hasEnd) {

    static final BitRange ALL = new BitRange(0, -1, false, false);

    /// Parses the arguments `[start end [BYTE | BIT]]` of `BITCOUNT`. If several arguments are invalid, this method
    /// reports the same error as Redis.
    public static BitRange ofCount(Request request) {
        int given = request.size() - 2;
        if (given == 1 || given > 3) {
            throw Invocation.syntaxError();
        }
        return given == 0 ? ALL : new BitRange(request.number(2), request.number(3), isInBits(request, 4), true);
    }

    /// Parses `[start [end [BYTE | BIT]]]` of `BITPOS`.
    public static BitRange ofSearch(Request request) {
        int given = request.size() - 3;
        if (given > 3) {
            throw Invocation.syntaxError();
        }
        long first = given == 0 ? 0 : request.number(3);
        boolean isInBits = isInBits(request, 5);
        return new BitRange(first, given > 1 ? request.number(4) : -1, isInBits, given > 1);
    }

    private static boolean isInBits(Request request, int unitAt) {
        if (unitAt >= request.size() || request.is(unitAt, "BYTE")) {
            return false;
        } else if (!request.is(unitAt, "BIT")) {
            throw Invocation.syntaxError();
        }
        return true;
    }

    /// Returns whether both ends count from the end of the value and are in the wrong order.
    public boolean isInverted() {
        return first < 0 && last < 0 && first > last;
    }

    /// Returns the index of the first bit of the range, for a value of `bytes` bytes.
    public long from(int bytes) {
        return Math.max(0, resolve(first, bytes)) * bitsPerUnit();
    }

    /// Returns the index after the last bit of the range. If the range is empty, the result is not greater than
    /// [#from].
    public long to(int bytes) {
        long units = (long) bytes * Byte.SIZE / bitsPerUnit();
        return (Math.min(units - 1, Math.max(0, resolve(last, bytes))) + 1) * bitsPerUnit();
    }

    /// Converts a negative index to one that counts from the start. A positive index is capped, so that it cannot
    /// overflow when it is converted to bits.
    private long resolve(long index, int bytes) {
        return index < 0 ? (long) bytes * Byte.SIZE / bitsPerUnit() + index : Math.min(index, Integer.MAX_VALUE * 8L);
    }

    private int bitsPerUnit() {
        return isInBits ? 1 : Byte.SIZE;
    }
}
