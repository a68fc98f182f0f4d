package io.murmur.engine.hash;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Value;

/// What a hash stores for a field.
///
/// @param number says when the field was added, from 1
/// @param expiresAt wall milliseconds, or [Item#NEVER]
public record Field(long number, long expiresAt, Value value) {

    /// Comes before an expiry time. No number begins with this byte.
    private static final int EXPIRES = 0;

    static Field of(byte[] stored) {
        BytesReader in = new BytesReader(stored);
        long expiresAt = stored[0] == EXPIRES ? in.skip(1).i64() : Item.NEVER;
        return new Field(in.varint(), expiresAt, Value.ofOwned(in.raw(in.remaining())));
    }

    byte[] encoded() {
        BytesWriter out = new BytesWriter(Long.BYTES + value.length() + (expires() ? 1 + Long.BYTES : 0));
        if (expires()) {
            out.u8(EXPIRES).i64(expiresAt);
        }
        return out.varint(number).raw(value.bytes()).toByteArray();
    }

    public boolean expires() {
        return expiresAt != Item.NEVER;
    }
}
