package io.murmur.client.internal.routing;

/// Computes the slot of a key as Redis Cluster does: from the CRC16/XMODEM of the key, or of its hash tag.
final class Slots {

    static final int COUNT = 16_384;

    private static final int POLYNOMIAL = 0x1021;

    private Slots() {}

    static int of(byte[] key) {
        int open = indexOf('{', key, 0);
        int close = indexOf('}', key, open + 1);
        boolean hasTag = close < key.length && close > open + 1;
        int crc = 0;
        for (int at = hasTag ? open + 1 : 0; at < (hasTag ? close : key.length); at++) {
            crc ^= (key[at] & 0xFF) << Byte.SIZE;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                // The negation turns the top bit into a mask, so the polynomial is applied only if that bit is set.
                crc = (crc << 1) ^ (-((crc >> 15) & 1) & POLYNOMIAL);
            }
        }
        return crc & (COUNT - 1);
    }

    /// Returns the index of the first `wanted` at or after `from`. If there is none, the result is at least the
    /// key's length.
    private static int indexOf(char wanted, byte[] key, int from) {
        int at = from;
        while (at < key.length && key[at] != wanted) {
            at++;
        }
        return at;
    }
}
