package io.murmur.engine.hash;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.Varints;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Value;
import java.nio.ByteBuffer;

/// The stored form of one hash field, without its name.
///
/// @param number the position of the field in insertion order, starting at 1
/// @param expiresAt the expiry time in wall-clock milliseconds, or [Item#NEVER]
public record Field(long number, long expiresAt, Value value) {

    /// The marker byte that precedes an expiry time. It is unambiguous, because no encoded `number` begins with 0.
    private static final int EXPIRY_MARKER = 0;

    public static Field decode(byte[] stored) {
        BytesReader in = new BytesReader(stored);
        long expiresAt = stored[0] == EXPIRY_MARKER ? in.skip(1).i64() : Item.NEVER;
        return new Field(in.varint(), expiresAt, Value.ofOwned(in.raw(in.remaining())));
    }

    byte[] encode() {
        int numberOffset = expires() ? 1 + Long.BYTES : 0;
        byte[] stored = new byte[numberOffset + Varints.sizeOf(number) + value.length()];
        if (expires()) {
            ByteBuffer.wrap(stored).put((byte) EXPIRY_MARKER).putLong(expiresAt);
        }
        System.arraycopy(value.bytes(), 0, stored, Varints.write(stored, numberOffset, number), value.length());
        return stored;
    }

    public boolean expires() {
        return expiresAt != Item.NEVER;
    }
}
