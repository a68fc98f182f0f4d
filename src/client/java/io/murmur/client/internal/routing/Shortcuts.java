package io.murmur.client.internal.routing;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides whether a `raft` or `paxos` command is faster through a near replica than directly at its leader. For
/// `paxos`, the proposer takes the place of the leader.
///
/// The client waits for its round trip to the node, and then for each round of the protocol:
///
/// | node | one round takes |
/// |---|---|
/// | the leader | the round trip to its nearest follower |
/// | a follower, if the two are a majority | the round trip to the leader, because the follower is the confirmation |
///
/// Any other node needs both round trips, so it only adds a hop.
final class Shortcuts {

    private static final String FEATURE = "quorum-shortcuts";

    /// The largest group in which two replicas are a majority.
    private static final int REPLICAS_MAX = 3;

    private final Monitor monitor;

    Shortcuts(Monitor monitor) {
        this.monitor = monitor;
    }

    /// Returns the index of a follower that is clearly faster than the leader, or else the index of the leader.
    ///
    /// @param leader the index of the leader, or -1 if it is unknown
    int fastestNode(Call call, Topology topology, int leader, List<Integer> replicas, long nowNanos) {
        Peer leaderPeer = peerAt(leader, topology);
        // No node can be clearly nearer than a near leader. Within one data centre, this is the only check.
        if (leaderPeer == null
                || leaderPeer.roundTrip.nanos() < RoundTrip.MARGIN_NANOS
                || replicas.size() > REPLICAS_MAX
                || !topology.features().contains(FEATURE)) {
            return leader;
        }
        int rounds = roundsOf(call.request(), topology);
        long nearestFollowerNanos = Long.MAX_VALUE;
        int best = leader;
        long bestNanos = Long.MAX_VALUE;
        for (int replica : replicas) {
            Peer peer = peerAt(replica, topology);
            if (replica == leader
                    || peer == null
                    || !topology.nodes().get(replica).isReachable()) {
                continue;
            }
            Long linkNanos =
                    leaderPeer.linkNanos.get(topology.nodes().get(replica).name());
            if (linkNanos == null) {
                return leader;
            }
            nearestFollowerNanos = Math.min(nearestFollowerNanos, linkNanos);
            long waitNanos = peer.roundTrip.nanos() + rounds * linkNanos;
            // Over a short link, the leader can only appear to be far away because it is busy.
            if (waitNanos < bestNanos && linkNanos >= RoundTrip.MARGIN_NANOS && isUsable(peer, call, nowNanos)) {
                best = replica;
                bestNanos = waitNanos;
            }
        }
        if (best == leader) {
            return leader;
        }
        long directNanos = leaderPeer.roundTrip.nanos() + rounds * nearestFollowerNanos;
        return bestNanos + RoundTrip.MARGIN_NANOS <= directNanos ? best : leader;
    }

    private @Nullable Peer peerAt(int index, Topology topology) {
        return index < 0 || index >= topology.nodes().size()
                ? null
                : monitor.peer(topology.nodes().get(index).address());
    }

    private static boolean isUsable(Peer peer, Call call, long nowNanos) {
        return peer.isUp && !peer.isAvoidedAt(nowNanos) && !call.triedAddresses.contains(peer.address);
    }

    /// Returns the number of rounds that the client waits for. A request for several Raft groups takes two, except
    /// for a write with `commit = two-phase`.
    private static int roundsOf(Request request, Topology topology) {
        List<byte[]> keys = request.keys();
        Topology.Namespace namespace = topology.namespaceOf(keys.get(0));
        if (keys.size() == 1 || !namespace.isRaft() || namespace.leaders().size() == 1) {
            return 1;
        }
        int partition = topology.partitionOf(keys.get(0));
        boolean spansGroups = keys.stream().anyMatch(key -> topology.partitionOf(key) != partition);
        return spansGroups && (request.isRead() || !namespace.isTwoPhase()) ? 2 : 1;
    }
}
