package io.murmur.resp;

import java.nio.ByteBuffer;

/// A growing buffer that receives encoded bytes. Not thread-safe.
public interface ByteSink {

    void put(int value);

    void put(byte[] bytes, int offset, int length);

    /// Appends the remaining bytes of `bytes`.
    default void put(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        put(copy, 0, copy.length);
    }
}
