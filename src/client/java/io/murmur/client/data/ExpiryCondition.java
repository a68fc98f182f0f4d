package io.murmur.client.data;

/// The condition under which an expiry time is set. A key or field without one counts as expiring last.
public enum ExpiryCondition {
    /// Only if there is no expiry time yet.
    NX,

    /// Only if there is an expiry time already.
    XX,

    /// Only if the new time is later.
    GT,

    /// Only if the new time is earlier.
    LT
}
