package io.murmur.client.internal.routing;

/// Computes the slot of a key as Redis Cluster does: from the CRC16/XMODEM of the key, or of its hash tag.
final class Slots {

    static final int COUNT = 16_384;

    private static final int POLYNOMIAL = 0x1021;

    private Slots() {}

    static int of(byte[] key) {
        int openBrace = indexOf('{', key, 0);
        int closeBrace = indexOf('}', key, openBrace + 1);
        boolean hasTag = closeBrace < key.length && closeBrace > openBrace + 1;
        int crc = 0;
        for (int index = hasTag ? openBrace + 1 : 0; index < (hasTag ? closeBrace : key.length); index++) {
            crc ^= (key[index] & 0xFF) << Byte.SIZE;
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
        int index = from;
        while (index < key.length && key[index] != wanted) {
            index++;
        }
        return index;
    }
}
