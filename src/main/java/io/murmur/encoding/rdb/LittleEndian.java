package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;

/// Reads little-endian integers.
final class LittleEndian {

    private LittleEndian() {}

    /// Reads a signed integer of 1 to 8 bytes.
    static long read(BytesReader in, int bytes) {
        long number = 0;
        for (int byteIndex = 0; byteIndex < bytes; byteIndex++) {
            number |= (long) in.u8() << (byteIndex * Byte.SIZE);
        }
        int unusedBits = Long.SIZE - bytes * Byte.SIZE;
        // The two shifts extend the sign.
        return number << unusedBits >> unusedBits;
    }
}
