package io.murmur.client.internal.routing;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The health and latency of one node address, as observed by the [Monitor]. Mutable.
final class Peer {

    final Address address;

    /// Whether the node has confirmed, since its last failure, that it belongs to the client's cluster.
    boolean isUp;

    /// Whether the node reached a majority of the members when it last returned its topology.
    boolean reachesMajority;

    /// The address and the reason of its last failure, or an empty string if it has recovered or never failed.
    String lastFailure = "";

    /// The last failure of a connection for commands if the node refused its password, or an empty string. The
    /// connection for probes stays logged in after a password has changed, so probes do not clear this.
    String loginFailure = "";

    long loginFailedNanos;

    /// The probe that is waiting for a reply, or null if there is none.
    @Nullable
    Attempt probe;

    boolean isAskedForTopology;
    /// The time at which the next probe is due.
    long nextProbeNanos;
    long lastReplyNanos;

    /// The round-trip time between the client and this node.
    final RoundTrip roundTrip = new RoundTrip();

    /// The rank of the round-trip time among all nodes, starting at 0. Nodes that are about equally near share a rank.
    int distance;

    /// The round-trip times that this node has reported for its links to other nodes, by their names.
    Map<String, Long> linkNanos = Map.of();

    /// The time until which other nodes are preferred, because this node was slow or rejected a command.
    long avoidedUntilNanos;

    Peer(Address address, long nowNanos) {
        this.address = address;
        this.nextProbeNanos = nowNanos;
        this.lastReplyNanos = nowNanos;
        this.avoidedUntilNanos = nowNanos;
    }

    boolean isUsable() {
        return isUp && loginFailure.isEmpty();
    }

    boolean isAvoidedAt(long nowNanos) {
        return nowNanos - avoidedUntilNanos < 0;
    }
}
