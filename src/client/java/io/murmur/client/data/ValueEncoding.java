package io.murmur.client.data;

/// Converts the values of commands to bytes and back.
///
/// @param <V> the type of the values
public interface ValueEncoding<V> {
    /// Returns the bytes that commands send for a value.
    byte[] encodeValue(V value);

    /// Returns the value that commands return for stored bytes.
    V decodeValue(byte[] bytes);
}
