package io.murmur.client.data;

/// The result of a pop from one of several keys.
///
/// @param <T> the type of the result
/// @param key the key that was not empty
/// @param value the data that was removed from it
public record Popped<T>(String key, T value) {}
