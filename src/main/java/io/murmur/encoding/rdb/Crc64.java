package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;

/// The checksum of Redis: CRC-64 with the Jones polynomial. It processes eight bytes at a time (Kounavis and Berry, "A
/// Systematic Approach to Building High Performance Software-based CRC Generators").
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
                long before = tables[table - 1][value];
                tables[table][value] = (before >>> Byte.SIZE) ^ tables[0][(int) before & 0xFF];
            }
        }
        return tables;
    }

    /// The checksum of the first `length` bytes.
    static long of(byte[] bytes, int length) {
        BytesReader in = new BytesReader(bytes, 0, length);
        long crc = 0;
        while (in.remaining() >= Long.BYTES) {
            long mixed = crc ^ Long.reverseBytes(in.i64());
            crc = 0;
            for (int at = 0; at < Long.BYTES; at++) {
                crc ^= TABLES[Long.BYTES - 1 - at][(int) (mixed >>> (at * Byte.SIZE)) & 0xFF];
            }
        }
        while (!in.isAtEnd()) {
            crc = (crc >>> Byte.SIZE) ^ TABLES[0][((int) crc ^ in.u8()) & 0xFF];
        }
        return crc;
    }
}
