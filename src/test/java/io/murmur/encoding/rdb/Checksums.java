package io.murmur.encoding.rdb;

import java.nio.ByteBuffer;

/// Recomputes the checksum of a payload that a test has changed.
public final class Checksums {
    private Checksums() {}

    public static void sign(byte[] dump) {
        int end = dump.length - Long.BYTES;
        ByteBuffer.wrap(dump).putLong(end, Long.reverseBytes(Crc64.of(dump, end)));
    }
}
