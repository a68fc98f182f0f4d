package io.murmur.transport.wire;

import java.util.Arrays;

/// The bytes of a frame, which is a batch of messages from one node to another. Immutable and thread-safe.
/// [FrameDecoder] checks whether the bytes are valid.
public final class Frame {

    private final byte[] bytes;

    private Frame(byte[] bytes) {
        this.bytes = bytes;
    }

    /// Uses `bytes` without a copy. The caller must not change them afterwards.
    public static Frame ofOwned(byte[] bytes) {
        return new Frame(bytes);
    }

    /// Returns the bytes without a copy. The caller must not change them.
    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Frame that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "Frame of " + bytes.length + " bytes";
    }
}
