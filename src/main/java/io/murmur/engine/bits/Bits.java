package io.murmur.engine.bits;

import io.murmur.bytes.BytesReader;

/// Counts and finds bits in bytes. Bit 0 is the most significant bit of the first byte.
public final class Bits {

    private static final int BYTE = 0xFF;

    private Bits() {}

    /// Returns whether the bit at `offset` is set. Bits after the end of `bytes` count as clear.
    public static boolean isSet(byte[] bytes, long offset) {
        long at = offset / Byte.SIZE;
        return at < bytes.length && (bytes[(int) at] & (0x80 >>> (offset % Byte.SIZE))) != 0;
    }

    /// Counts the set bits from index `from` (inclusive) to `to` (exclusive).
    public static long count(byte[] bytes, long from, long to) {
        if (from >= to) {
            return 0;
        }
        int firstByte = (int) (from / Byte.SIZE);
        int lastByte = (int) ((to - 1) / Byte.SIZE);
        BytesReader in = new BytesReader(bytes, firstByte, lastByte + 1 - firstByte);
        long count = 0;
        while (in.remaining() >= Long.BYTES) {
            count += Long.bitCount(in.i64());
        }
        while (!in.isAtEnd()) {
            count += Integer.bitCount(in.u8());
        }
        // The loops counted whole bytes. Subtract the bits of the first and last byte that lie outside the range.
        return count
                - Integer.bitCount(bytes[firstByte] & BYTE & ~maskFrom(from))
                - Integer.bitCount(bytes[lastByte] & BYTE & ~maskBefore(to));
    }

    /// Returns the index of the first set (or clear) bit from `from` (inclusive) to `to` (exclusive), or -1 if
    /// there is none.
    public static long find(byte[] bytes, boolean isSet, long from, long to) {
        int lastByte = (int) ((to - 1) / Byte.SIZE);
        for (int at = (int) (from / Byte.SIZE); from < to && at <= lastByte; at++) {
            int wanted = (isSet ? bytes[at] : ~bytes[at]) & BYTE;
            wanted &= at == from / Byte.SIZE ? maskFrom(from) : BYTE;
            wanted &= at == lastByte ? maskBefore(to) : BYTE;
            if (wanted != 0) {
                // The byte is the lowest of the int's four bytes, so 24 of the leading zeros do not belong to it.
                return (long) at * Byte.SIZE + Integer.numberOfLeadingZeros(wanted) - (Integer.SIZE - Byte.SIZE);
            }
        }
        return -1;
    }

    /// Returns a byte mask that selects the given bit and all later bits of its byte.
    private static int maskFrom(long offset) {
        return BYTE >>> (offset % Byte.SIZE);
    }

    /// Returns a byte mask that selects the bits before the given bit. At a byte boundary, it selects the whole
    /// byte.
    private static int maskBefore(long offset) {
        int rest = (int) (offset % Byte.SIZE);
        return rest == 0 ? BYTE : BYTE & ~(BYTE >>> rest);
    }
}
