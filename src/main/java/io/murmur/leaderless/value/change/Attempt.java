package io.murmur.leaderless.value.change;

/// Says which event of a write a replica is asked to create. A write has one event, and in some cases a second one.
public enum Attempt {
    /// The first event. The replica does not create it if it remembers the operation, because the request is then a
    /// retry.
    FIRST,
    /// The first event of a write that was forwarded to this node and was not looked up. In addition to the check for
    /// [#FIRST], the replica refuses it if another attempt has been looked up here. That attempt may have been
    /// executed on another node.
    FORWARDED,
    /// The second event of the same attempt. It supersedes the first event and all siblings that the acknowledging
    /// replicas held.
    SUPERSEDE,
    /// The second event of the same attempt. It reverts the first event, because the key turned out to have another
    /// type. This applies to elements and HyperLogLogs. For an expiry time, it reverts only the extension of values
    /// that turned out to have expired.
    REVERT;

    /// Returns whether this is the first event of its attempt.
    public boolean isFirst() {
        return this == FIRST || this == FORWARDED;
    }
}
