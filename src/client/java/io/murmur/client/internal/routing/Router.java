package io.murmur.client.internal.routing;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Chooses the connection for an attempt.
///
/// Every node serves every key, so any choice is correct. The best one is the node that would do the work anyway:
/// the leader, the Paxos proposer, or the nearest replica. A node that has recently been slow, or that the others do
/// not reach, comes last.
final class Router {

    // What counts against a node, from the most important to the least.
    private static final long TROUBLED = 1L << 43;
    private static final long NOT_IN_CHARGE = 1L << 42;
    private static final long NO_REPLICA = 1L << 41;
    private static final long OTHER_ZONE = 1L << 40;
    private static final long FARTHER = 1L << 32;

    private static final int LEADERLESS_LANE = 0;

    /// With so many leaderless calls in flight, a node gains no more from batching, so the next replica gets some.
    static final int BATCHED_MAX = 512;

    /// Round trips below this count as equal. Above it, each doubling is one step farther.
    private static final long NEAR_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /// Any replica executes these leaderless writes. For others, the first replica does.
    private static final Set<String> UNORDERED = Set.of("SET", "KV.SET", "KV.DEL", "MSET");

    private final RoutingSettings settings;
    private final Monitor monitor;
    private final OpenAttempts openAttempts;
    private final int favorite;
    private int turn;

    /// @param favorite random for each client, so that clients prefer different nodes
    Router(RoutingSettings settings, Monitor monitor, OpenAttempts openAttempts, int favorite) {
        this.settings = settings;
        this.monitor = monitor;
        this.openAttempts = openAttempts;
        this.favorite = favorite;
    }

    /// The best node that is up and that the call has not tried; null if there is none.
    @Nullable
    Link choose(Call call, Topology topology, long nowNanos) {
        Request request = call.request();
        List<byte[]> keys = request.keys();
        Topology.Namespace namespace = keys.isEmpty() ? null : topology.namespaceOf(keys.get(0));
        int partition = keys.isEmpty() ? 0 : topology.partitionOf(keys.get(0));
        List<Integer> replicas =
                keys.isEmpty() ? List.of() : topology.replicas().get(partition);
        int inCharge = namespace == null ? -1 : inCharge(request, namespace, partition, topology);
        Address best = null;
        long lowest = Long.MAX_VALUE;
        for (int index = 0; index < topology.nodes().size(); index++) {
            Topology.Node node = topology.nodes().get(index);
            Peer peer = monitor.peer(node.address());
            if (peer != null && peer.isUp && !call.tried.contains(peer.address)) {
                int place = replicas.indexOf(index);
                if (place >= 0 && namespace != null && namespace.isActive()) {
                    place = placeInActive(index, peer, topology);
                }
                long cost = (index == inCharge ? 0 : NOT_IN_CHARGE) + costOf(node, peer, place, nowNanos);
                best = cost < lowest ? peer.address : best;
                lowest = Math.min(cost, lowest);
            }
        }
        best = best != null ? best : anyOther(call);
        return best == null ? null : new Link(best, laneOf(call, namespace, partition));
    }

    /// The node that orders the command; -1 if any replica will do.
    private static int inCharge(Request request, Topology.Namespace namespace, int partition, Topology topology) {
        List<Integer> leaders = namespace.leaders();
        if (!leaders.isEmpty()) {
            return leaders.get(partition % leaders.size());
        } else if (namespace.isLeaderless()
                && (request.isRead() || UNORDERED.contains(request.command().name()))) {
            return -1;
        }
        for (int replica : topology.replicas().get(partition)) {
            if (replica >= 0
                    && replica < topology.nodes().size()
                    && topology.nodes().get(replica).isReachable()) {
                return replica;
            }
        }
        return -1;
    }

    /// In `active`, the same node is preferred for all keys, so that commands share system calls and frames. In
    /// `passive` it depends on the key, so that all clients read from the replica that they write to.
    private int placeInActive(int index, Peer peer, Topology topology) {
        int nodes = topology.nodes().size();
        int batches = openAttempts.countOn(new Link(peer.address, LEADERLESS_LANE)) / BATCHED_MAX;
        return batches * nodes + Math.floorMod(index - favorite, nodes);
    }

    /// @param place decides between equal replicas of the key; -1 if the node is none
    private long costOf(Topology.Node node, Peer peer, int place, long nowNanos) {
        boolean isTroubled = !node.isReachable() || nowNanos - peer.avoidedUntilNanos < 0;
        int doublings = Long.SIZE - Long.numberOfLeadingZeros(peer.roundTripNanos / NEAR_NANOS);
        return (isTroubled ? TROUBLED : 0)
                + (place < 0 ? NO_REPLICA : place)
                + (settings.zone().isEmpty() || settings.zone().equals(node.zone()) ? 0 : OTHER_ZONE)
                + doublings * FARTHER;
    }

    /// A seed, if no member is left to try.
    private @Nullable Address anyOther(Call call) {
        return monitor.peers().stream()
                .filter(peer -> peer.isUp && !call.tried.contains(peer.address))
                .map(peer -> peer.address)
                .findFirst()
                .orElse(null);
    }

    /// A node keeps the order of a connection. It therefore executes Paxos writes and commands in sessions one at a
    /// time, and waits when the next command is for another Raft group.
    private int laneOf(Call call, Topology.@Nullable Namespace namespace, int partition) {
        Request request = call.request();
        if (request.lane() != Request.ANY_LANE) {
            return request.lane();
        } else if (namespace == null || (!namespace.isLeaderless() && !call.canFailOver())) {
            // Its connection stays open until its timeout, even if it is broken. Other calls must not wait behind it.
            return 1 + settings.lanes();
        } else if (namespace.isPaxos() && request.isRead() && request.session() == null) {
            // The node executes these together, and they share system calls on one connection.
            return 2 + settings.lanes();
        } else if (namespace.isPaxos() || request.session() != null) {
            return 1 + Math.floorMod(turn++, settings.lanes());
        } else if (namespace.isLeaderless()) {
            return LEADERLESS_LANE;
        }
        int group = namespace.name().hashCode() + (namespace.leaders().size() > 1 ? partition : 0);
        return 1 + Math.floorMod(group, settings.lanes());
    }
}
