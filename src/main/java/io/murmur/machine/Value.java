package io.murmur.machine;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// The bytes of a value that a user stored. Immutable and thread-safe.
public final class Value implements Comparable<Value> {

    public static final Value EMPTY = new Value(new byte[0]);

    private final byte[] bytes;

    private Value(byte[] bytes) {
        this.bytes = bytes;
    }

    /// Uses `bytes` without a copy. The caller must not change them afterwards.
    public static Value ofOwned(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new Value(bytes);
    }

    public static Value of(String text) {
        return ofOwned(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns the bytes without a copy. The caller must not change them.
    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    @Override
    public int compareTo(Value other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
