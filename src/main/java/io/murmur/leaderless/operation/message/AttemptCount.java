package io.murmur.leaderless.operation.message;

/// Says whether a client may send a write more than once. If an earlier attempt may exist, the coordinator asks the
/// replicas for it before executing the write.
public enum AttemptCount {
    /// The write is sent only once. The client does not keep an operation id for a retry.
    ONLY,
    /// This is the first attempt, and retries may follow.
    FIRST,
    /// This attempt may be a retry.
    AGAIN
}
