package io.murmur.consensus.group.local;

/// Tells whether the local replica has answered a read that it was allowed to answer, or why the leader had to.
public enum ReadOutcome {
    /// The local replica has answered.
    LOCAL,
    /// This node has no replica of the group, or the replica's rows are incomplete.
    NO_REPLICA,
    /// The replica has not applied the session's index, or that index is unknown.
    BEHIND,
    /// The node cannot show that its replica is within the bound.
    TOO_OLD,
    /// A transaction across groups has prepared a change of a key.
    PREPARED,
    /// A key seems to have expired.
    EXPIRED,
    /// The read had to keep its place among commands of its connection that went to the leader.
    ORDER,
    /// The command does something that needs a leader. For example, it stores a script, lists keys or blocks.
    COMMAND
}
