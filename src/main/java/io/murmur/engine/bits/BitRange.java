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
    public static BitRange parseBitCount(Request request) {
        int argumentCount = request.size() - 2;
        if (argumentCount == 1 || argumentCount > 3) {
            throw Invocation.syntaxError();
        }
        return argumentCount == 0
                ? ALL
                : new BitRange(request.number(2), request.number(3), isInBits(request, 4), true);
    }

    /// Parses `[start [end [BYTE | BIT]]]` of `BITPOS`.
    public static BitRange parseBitPos(Request request) {
        int argumentCount = request.size() - 3;
        if (argumentCount > 3) {
            throw Invocation.syntaxError();
        }
        long first = argumentCount == 0 ? 0 : request.number(3);
        boolean isInBits = isInBits(request, 5);
        return new BitRange(first, argumentCount > 1 ? request.number(4) : -1, isInBits, argumentCount > 1);
    }

    private static boolean isInBits(Request request, int unitIndex) {
        if (unitIndex >= request.size() || request.is(unitIndex, "BYTE")) {
            return false;
        } else if (!request.is(unitIndex, "BIT")) {
            throw Invocation.syntaxError();
        }
        return true;
    }

    /// Returns whether both ends count from the end of the value and are in the wrong order.
    public boolean isInverted() {
        return first < 0 && last < 0 && first > last;
    }

    /// Returns the index of the first bit of the range, for a value of `lengthBytes` bytes.
    public long startBit(int lengthBytes) {
        return Math.max(0, resolve(first, lengthBytes)) * bitsPerUnit();
    }

    /// Returns the index after the last bit of the range. If the range is empty, the result is not greater than
    /// [#startBit].
    public long endBit(int lengthBytes) {
        long units = (long) lengthBytes * Byte.SIZE / bitsPerUnit();
        return (Math.min(units - 1, Math.max(0, resolve(last, lengthBytes))) + 1) * bitsPerUnit();
    }

    /// Converts a negative index to one that counts from the start. A positive index is capped, so that it cannot
    /// overflow when it is converted to bits.
    private long resolve(long index, int lengthBytes) {
        return index < 0
                ? (long) lengthBytes * Byte.SIZE / bitsPerUnit() + index
                : Math.min(index, Integer.MAX_VALUE * 8L);
    }

    private int bitsPerUnit() {
        return isInBits ? 1 : Byte.SIZE;
    }
}
