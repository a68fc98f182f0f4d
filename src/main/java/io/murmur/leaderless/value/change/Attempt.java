package io.murmur.leaderless.value.change;

/// Says on which route a replica executes a write (`src/docs/internals/replication.md`, "Two routes").
public enum Attempt {
    /// The fast route. The replica creates no event if it remembers the operation, because the request is then a retry.
    FIRST,
    /// The fast route of a write that was forwarded to this node and was not looked up. In addition to the check for
    /// [#FIRST], the replica refuses it if another attempt has been looked up here. That attempt may have been
    /// executed on another node.
    FORWARDED,
    /// The general route. The replica has merged what a quorum knows about the key.
    GENERAL
}
