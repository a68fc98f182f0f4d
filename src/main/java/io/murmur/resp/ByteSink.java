package io.murmur.resp;

import java.nio.ByteBuffer;

/// Where encoded bytes go: a buffer that grows. Not thread-safe.
public interface ByteSink {

    void put(int value);

    void put(byte[] bytes, int offset, int length);

    /// Takes what remains of `bytes`.
    default void put(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        put(copy, 0, copy.length);
    }
}
