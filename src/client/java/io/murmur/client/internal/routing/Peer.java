package io.murmur.client.internal.routing;

import org.jspecify.annotations.Nullable;

/// The health and latency of one node address, as observed by the [Monitor]. Mutable.
final class Peer {

    final Address address;

    /// Whether the node has confirmed, since its last failure, that it belongs to the client's cluster.
    boolean isUp;

    /// The probe that is waiting for a reply, or null if there is none.
    @Nullable
    Attempt probe;

    boolean isAskedForTopology;
    /// The time at which the next probe is due.
    long nextProbeNanos;
    long lastReplyNanos;

    /// The estimated round-trip time. It stays close to the shortest recent sample, so that a busy node does not
    /// appear to be far away.
    long roundTripNanos;

    /// The time until which other nodes are preferred, because this node was slow or rejected a command.
    long avoidedUntilNanos;

    Peer(Address address, long nowNanos) {
        this.address = address;
        this.nextProbeNanos = nowNanos;
        this.lastReplyNanos = nowNanos;
        this.avoidedUntilNanos = nowNanos;
    }
}
