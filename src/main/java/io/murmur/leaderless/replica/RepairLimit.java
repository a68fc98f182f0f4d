package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// The size up to which a write may fill an object of a `passive` namespace. Such a write is acknowledged from one
/// disk, and only repair copies it. Repair sends the whole object in one message, so a larger object would stay there.
///
/// Merges and removals ignore the limit, so a key that is already too large can shrink.
public record RepairLimit(long bytesMax) {

    public static final RepairLimit NONE = new RepairLimit(Long.MAX_VALUE);

    /// The room in a message for the key, the causal context, and the page of smaller objects before the last one.
    private static final long RESERVED_BYTES = 2 << 20;

    /// An upper bound for the encoding of a sibling without its content.
    private static final long SIBLING_BYTES = 128;

    /// Returns the limit for nodes that send and accept messages up to the given size.
    public static RepairLimit forMessages(long messageBytesMax) {
        return new RepairLimit(messageBytesMax - RESERVED_BYTES);
    }

    /// Returns whether a write that adds data must be refused, because the resulting object `after` is too large.
    boolean refuses(Namespace namespace, StoredObject after, Safeguards safeguards) {
        return namespace.protocol() == ReplicationProtocol.PASSIVE
                && after.valueBytes() + SIBLING_BYTES * after.siblings().size() > bytesMax
                && safeguards.has(Safeguard.REFUSE_UNREPAIRABLE_WRITE);
    }
}
