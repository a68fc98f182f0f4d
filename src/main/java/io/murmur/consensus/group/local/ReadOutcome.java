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
    /// A key has a prepared change of a transaction across groups, or seems to have expired.
    UNSETTLED,
    /// The command needs a leader, for example to store a script, list keys or block. Or it has to keep its place among
    /// commands of its connection that go to the leader.
    COMMAND
}
