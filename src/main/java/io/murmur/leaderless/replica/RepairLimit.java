package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// The sizes up to which writes and merges may grow an object. A `passive` write is acknowledged from one disk, and
/// only repair copies it. Each replica may fill the whole limit, so merges need a limit too. An `active` write must
/// stay within that limit, because the replica that executes it keeps it even if all others refuse to merge it.
///
/// Removals ignore both limits, so a key that is already too large can shrink.
///
/// @param bytesMax the size up to which a `passive` write may fill an object
/// @param mergedBytesMax the size up to which a merge may grow an object of any namespace
public record RepairLimit(long bytesMax, long mergedBytesMax) {

    public static final RepairLimit NONE = new RepairLimit(Long.MAX_VALUE, Long.MAX_VALUE);

    /// The room in a message for the key, the causal context, and the page of smaller objects before the last one.
    private static final long RESERVED_BYTES = 2 << 20;

    /// An upper bound for the encoding of a sibling without its content.
    private static final long SIBLING_BYTES = 128;

    /// Returns the limit for nodes that send and accept messages up to the given size. That is a sixth of the heap.
    /// While a node stores and serves an object, it holds up to five copies.
    public static RepairLimit forMessages(long messageBytesMax) {
        return new RepairLimit(messageBytesMax - RESERVED_BYTES, messageBytesMax);
    }

    /// Returns whether a merge must be refused, because the node has too little memory to store its result.
    boolean refusesMerge(StoredObject before, StoredObject after) {
        return after.encodedBytesMin() > mergedBytesMax && after.valueBytes() > before.valueBytes();
    }

    /// Returns whether a write that adds data must be refused, because the resulting object `after` is too large.
    boolean refuses(Namespace namespace, StoredObject before, StoredObject after, Safeguards safeguards) {
        return after.valueBytes() + SIBLING_BYTES * after.siblings().size() > bytesMax
                && (namespace.protocol() == ReplicationProtocol.PASSIVE || outgrowsMerges(before, after))
                && safeguards.has(Safeguard.REFUSE_UNREPAIRABLE_WRITE);
    }

    /// Repair compares the length of the encoding. The lower bound avoids encoding an object that is far too large.
    private boolean outgrowsMerges(StoredObject before, StoredObject after) {
        return after.valueBytes() > before.valueBytes()
                && (after.encodedBytesMin() > mergedBytesMax || after.encodedBytes() > mergedBytesMax);
    }
}
