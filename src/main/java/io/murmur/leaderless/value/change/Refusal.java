package io.murmur.leaderless.value.change;

/// Why a replica refused a request. Every refusal guarantees that the request was not executed.
public enum Refusal {
    /// The queue of the replica is full.
    OVERLOADED,
    /// The node is not a replica of the partition.
    NOT_AN_OWNER,
    /// The node may not answer for what it holds: it lost data and has not caught up, or no other node has confirmed
    /// its start yet. Has nothing to do with forming a cluster (`cluster.bootstrap`).
    BOOTSTRAPPING,
    /// The key would have more siblings than allowed.
    TOO_MANY_SIBLINGS,
    /// The disk has no space for a write.
    DISK_FULL,
    /// The node's clock differs from the clocks of its peers by more than the allowed offset, in either direction.
    /// There is one name for both, because nodes of earlier versions know no other.
    CLOCK_AHEAD,
    /// The causal context of the write names events that this replica's actor never created.
    FOREIGN_CONTEXT,
    /// The stored object is corrupt: its checksum does not match.
    ROTTEN,
    /// The replica once held the event it was asked to merge and no longer does. Either the event was deleted and
    /// purged, or it was lost; an anti-entropy exchange finds out which.
    SEEN_BEFORE,
    /// The message holds only the changes of an object, and the replica lacks the state they are based on. It needs
    /// the whole object.
    BEHIND,
    /// The write was forwarded without a look-up, and another attempt of the same operation has been looked up here.
    /// This attempt must be looked up, too.
    LOOKED_UP,
    /// An expiry was requested for a key that has no visible value.
    NO_SUCH_KEY,
    /// An increment was requested for a value that is not a number.
    NOT_A_NUMBER,
    /// The result of an increment does not fit into 64 bits.
    OUT_OF_RANGE,
    /// The command is for another type than that of the key.
    WRONG_TYPE,
    /// The collection would have more elements than allowed.
    TOO_MANY_ELEMENTS
}
