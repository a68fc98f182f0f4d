package io.murmur.load.codec;

/// The operation of a request on one key.
public enum Operation {
    SET,
    /// Reads with the default consistency of the store.
    GET,
    /// Reads from a single server, which may return an old value.
    GET_FROM_ONE
}
