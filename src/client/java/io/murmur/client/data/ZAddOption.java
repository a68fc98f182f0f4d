package io.murmur.client.data;

/// An option of `zadd`.
public enum ZAddOption {
    /// Only adds new members.
    NX,

    /// Only changes existing members.
    XX,

    /// Changes a score only if the new one is greater.
    GT,

    /// Changes a score only if the new one is less.
    LT,

    /// Counts the changed members as well as the new ones.
    CH
}
