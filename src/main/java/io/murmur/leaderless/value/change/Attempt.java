package io.murmur.leaderless.value.change;

/// Which event of an operation a replica is asked to create.
public enum Attempt {
    /// The first event. The replica refuses it as a duplicate if it remembers the operation.
    FIRST,
    /// The first event of an attempt that was forwarded to this node without looking up the operation first. The
    /// replica also refuses it if another attempt has been looked up here, since that attempt may have been carried
    /// out elsewhere.
    HANDED_OVER,
    /// The second event of the same attempt. It supersedes the first event and everything that the acknowledging
    /// replicas held.
    SUPERSEDE,
    /// The second event of the same attempt. It reverts the first event, because the key turned out to be of another
    /// type. Only for elements and HyperLogLogs.
    TAKE_BACK;

    /// Whether this is the first event of its attempt.
    public boolean isFirst() {
        return this == FIRST || this == HANDED_OVER;
    }
}
