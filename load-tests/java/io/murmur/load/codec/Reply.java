package io.murmur.load.codec;

/// The result of decoding the bytes that have arrived.
public enum Reply {
    /// The reply is not complete yet.
    PENDING,
    /// The write was acknowledged, or the read returned a value.
    DONE,
    /// The read found no value.
    MISSING,
    /// The store replied with an error.
    REFUSED
}
