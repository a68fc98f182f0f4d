package io.murmur.client.internal.routing;

import org.jspecify.annotations.Nullable;

/// What the client has observed of one address. Mutable.
final class Peer {

    final Address address;

    /// Whether it has shown that it belongs to the cluster since its last failure.
    boolean isUp;

    /// The check that it has not answered; null if there is none.
    @Nullable
    Attempt probe;

    boolean isAskedForTopology;
    long probeNanos;
    long heardNanos;

    /// Close to the shortest recent round trip, so that load does not make a node look far away.
    long roundTripNanos;

    /// Until then, other nodes are preferred. It was slow, or has refused a command.
    long avoidedUntilNanos;

    Peer(Address address, long nowNanos) {
        this.address = address;
        this.probeNanos = nowNanos;
        this.heardNanos = nowNanos;
        this.avoidedUntilNanos = nowNanos;
    }
}
