package io.murmur.engine.bits;

import io.murmur.bytes.BytesReader;

/// Counts and finds bits in bytes. Bit 0 is the most significant bit of the first byte.
public final class Bits {

    private static final int BYTE_MASK = 0xFF;

    private Bits() {}

    /// Returns whether the bit at `offset` is set. Bits after the end of `bytes` count as clear.
    public static boolean isSet(byte[] bytes, long offset) {
        long byteIndex = offset / Byte.SIZE;
        return byteIndex < bytes.length && (bytes[(int) byteIndex] & (0x80 >>> (offset % Byte.SIZE))) != 0;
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
                - Integer.bitCount(bytes[firstByte] & BYTE_MASK & ~maskFrom(from))
                - Integer.bitCount(bytes[lastByte] & BYTE_MASK & ~maskBefore(to));
    }

    /// Returns the index of the first set (or clear) bit from `from` (inclusive) to `to` (exclusive), or -1 if
    /// there is none.
    public static long find(byte[] bytes, boolean isSet, long from, long to) {
        int lastByte = (int) ((to - 1) / Byte.SIZE);
        for (int byteIndex = (int) (from / Byte.SIZE); from < to && byteIndex <= lastByte; byteIndex++) {
            int matchingBits = (isSet ? bytes[byteIndex] : ~bytes[byteIndex]) & BYTE_MASK;
            matchingBits &= byteIndex == from / Byte.SIZE ? maskFrom(from) : BYTE_MASK;
            matchingBits &= byteIndex == lastByte ? maskBefore(to) : BYTE_MASK;
            if (matchingBits != 0) {
                // The byte is the lowest of the int's four bytes, so 24 of the leading zeros do not belong to it.
                return (long) byteIndex * Byte.SIZE
                        + Integer.numberOfLeadingZeros(matchingBits)
                        - (Integer.SIZE - Byte.SIZE);
            }
        }
        return -1;
    }

    /// Returns a byte mask that selects the given bit and all later bits of its byte.
    private static int maskFrom(long offset) {
        return BYTE_MASK >>> (offset % Byte.SIZE);
    }

    /// Returns a byte mask that selects the bits before the given bit. At a byte boundary, it selects the whole
    /// byte.
    private static int maskBefore(long offset) {
        int bitInByte = (int) (offset % Byte.SIZE);
        return bitInByte == 0 ? BYTE_MASK : BYTE_MASK & ~(BYTE_MASK >>> bitInByte);
    }
}
