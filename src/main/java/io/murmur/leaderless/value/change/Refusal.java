package io.murmur.leaderless.value.change;

/// The reason why a replica refused a request. Every refusal guarantees that the request was not executed.
public enum Refusal {
    /// The queue of the replica is full.
    OVERLOADED,
    /// The node is not a replica of the partition.
    NOT_AN_OWNER,
    /// The node's data cannot be trusted yet. Either the node has lost data and has not caught up, or no other node
    /// has confirmed its start. This is unrelated to forming a cluster (`cluster.bootstrap`).
    BOOTSTRAPPING,
    /// The key would have more siblings than allowed.
    TOO_MANY_SIBLINGS,
    /// The disk has no space for a write.
    DISK_FULL,
    /// The node's clock differs from the clocks of its peers by more than the allowed offset. The clock may be ahead
    /// or behind. Both cases share this constant, because nodes of older versions know no other.
    CLOCK_AHEAD,
    /// The causal context of the write contains events of this replica that the replica never created.
    FOREIGN_CONTEXT,
    /// The stored object is corrupt: its checksum does not match. Also refuses a merge whose result is too large.
    ROTTEN,
    /// The replica once held an event that it was asked to merge, but has dropped it. Either the event was deleted
    /// and purged, or it was lost. An anti-entropy exchange finds out which.
    SEEN_BEFORE,
    /// The message contains only a delta, and the replica lacks the state on which the delta is based. The replica
    /// needs the whole object.
    BEHIND,
    /// The write was forwarded without a lookup, and another attempt of the same operation has been looked up here.
    /// This attempt must also be looked up.
    LOOKED_UP,
    /// An expiry was requested for a key that has no visible value.
    NO_SUCH_KEY,
    /// An increment was requested for a value that is not a number.
    NOT_A_NUMBER,
    /// The result of an increment does not fit into 64 bits.
    OUT_OF_RANGE,
    /// The command does not apply to the type of the key.
    WRONG_TYPE,
    /// The collection would have more elements than allowed, or the write or its object would be too large.
    TOO_MANY_ELEMENTS
}
