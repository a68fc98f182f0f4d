package io.murmur.leaderless.operation.message;

/// Whether a write may be sent more than once. If an earlier attempt may exist, replicas are asked for it before the
/// write is executed.
public enum AttemptCount {
    /// Once only: nobody keeps the operation id for a retry.
    ONLY,
    /// The first attempt; retries may follow.
    FIRST,
    /// Possibly a retry.
    AGAIN
}
