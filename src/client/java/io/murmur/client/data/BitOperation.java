package io.murmur.client.data;

/// An operation of `bitop`.
public enum BitOperation {
    /// Sets the bits that are set in all sources.
    AND,

    /// Sets the bits that are set in any source.
    OR,

    /// Sets the bits that are set in an odd number of sources.
    XOR,

    /// Inverts a single source.
    NOT
}
