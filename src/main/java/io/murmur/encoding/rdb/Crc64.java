package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;

/// Computes the checksum that Redis uses: CRC-64 with the Jones polynomial. It processes eight bytes at a time
/// (Kounavis and Berry, "A Systematic Approach to Building High Performance Software-based CRC Generators").
final class Crc64 {

    private static final long POLYNOMIAL = 0x95AC9329AC4BC9B5L;
    private static final int BYTE_VALUES = 256;
    private static final long[][] TABLES = tables();

    private Crc64() {}

    private static long[][] tables() {
        long[][] tables = new long[Long.BYTES][BYTE_VALUES];
        for (int value = 0; value < BYTE_VALUES; value++) {
            long crc = value;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL;
            }
            tables[0][value] = crc;
        }
        for (int table = 1; table < Long.BYTES; table++) {
            for (int value = 0; value < BYTE_VALUES; value++) {
                long previous = tables[table - 1][value];
                tables[table][value] = (previous >>> Byte.SIZE) ^ tables[0][(int) previous & 0xFF];
            }
        }
        return tables;
    }

    /// Returns the checksum of the first `length` bytes.
    static long of(byte[] bytes, int length) {
        return update(0, bytes, 0, length);
    }

    /// Computes the checksum of two concatenated parts from their own checksums. The first checksum is multiplied
    /// by x once for each bit of the second part.
    static long combine(long first, long second, long secondLength) {
        long shifted = first;
        // Bit 63 represents the polynomial 1, so this value is x to the power of 8.
        long power = Long.MIN_VALUE >>> Byte.SIZE;
        // Exponentiation by squaring over the bits of the length.
        for (long left = secondLength; left != 0; left >>>= 1) {
            shifted = (left & 1) == 0 ? shifted : product(shifted, power);
            power = product(power, power);
        }
        return shifted ^ second;
    }

    /// Multiplies two polynomials modulo the CRC polynomial.
    private static long product(long left, long right) {
        long product = 0;
        long term = right;
        for (long bits = left; bits != 0; bits <<= 1) {
            product ^= bits < 0 ? term : 0;
            term = (term & 1) == 0 ? term >>> 1 : (term >>> 1) ^ POLYNOMIAL;
        }
        return product;
    }

    /// Extends the checksum `previous` of earlier bytes with more bytes.
    static long update(long previous, byte[] bytes, int offset, int length) {
        BytesReader in = new BytesReader(bytes, offset, length);
        long crc = previous;
        while (in.remaining() >= Long.BYTES) {
            long mixed = crc ^ Long.reverseBytes(in.i64());
            crc = 0;
            for (int byteIndex = 0; byteIndex < Long.BYTES; byteIndex++) {
                crc ^= TABLES[Long.BYTES - 1 - byteIndex][(int) (mixed >>> (byteIndex * Byte.SIZE)) & 0xFF];
            }
        }
        while (!in.isAtEnd()) {
            crc = (crc >>> Byte.SIZE) ^ TABLES[0][((int) crc ^ in.u8()) & 0xFF];
        }
        return crc;
    }
}
