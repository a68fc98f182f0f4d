package io.murmur.resp;

/// A property of a request that not all protocols support in the same way.
public enum CommandTrait {
    /// Only `raft` and `paxos` have the command.
    NEEDS_GROUP,

    /// It decides on a value that it has read, like `SET NX`.
    DECIDES,

    /// It chooses the W of a leaderless write.
    CHOOSES_QUORUM,
    SEVERAL_KEYS,

    /// Its keys, or those of its transaction, are in several slots.
    SEVERAL_SLOTS,
    IN_TRANSACTION
}
