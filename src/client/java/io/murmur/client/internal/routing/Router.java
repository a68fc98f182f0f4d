package io.murmur.client.internal.routing;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Chooses the node and the connection for each attempt of the [Dispatcher].
///
/// Every node serves every key, so any choice is correct. The best choice is the node that would do the work anyway:
/// the Raft leader, the Paxos proposer, or the nearest replica. Across regions, a near follower can be
/// [faster than the leader][Shortcuts]. A node that has recently been slow, or that the other nodes cannot reach, is
/// chosen last.
final class Router {

    // The penalties that make up a node's cost, from the largest to the smallest. The cheapest node is chosen.
    private static final long UNHEALTHY_PENALTY = 1L << 43;
    private static final long NOT_PREFERRED_PENALTY = 1L << 42;
    private static final long NOT_REPLICA_PENALTY = 1L << 41;
    private static final long OTHER_ZONE_PENALTY = 1L << 40;
    private static final long DISTANCE_PENALTY = 1L << 32;

    private static final int LEADERLESS_CONNECTION = 0;

    /// The number of leaderless calls in flight at which a node gains nothing from further batching. Additional
    /// calls go to the next replica.
    static final int BATCHED_MAX = 512;

    /// The maximum number of connections to a node for local sessions.
    static final int LOCAL_SESSION_CONNECTIONS = 64;

    /// The leaderless writes that any replica can execute. The partition's first replica executes all other
    /// leaderless writes.
    private static final Set<String> UNORDERED_WRITES = Set.of("SET", "KV.SET", "KV.DEL", "MSET", "MSETEX");

    private final RoutingSettings settings;
    private final Monitor monitor;
    private final OpenAttempts openAttempts;
    private final Shortcuts shortcuts;
    private final int favorite;
    private int roundRobinIndex;

    /// Creates a router.
    ///
    /// @param favorite a random number for each client, so that different clients prefer different nodes
    Router(RoutingSettings settings, Monitor monitor, OpenAttempts openAttempts, int favorite) {
        this.settings = settings;
        this.monitor = monitor;
        this.openAttempts = openAttempts;
        this.shortcuts = new Shortcuts(monitor);
        this.favorite = favorite;
    }

    /// Returns a connection to the best node that is up and that the call has not tried, or null if there is no
    /// such node.
    @Nullable
    Link choose(Call call, Topology topology, long nowNanos) {
        Request request = call.request();
        List<byte[]> keys = request.keys();
        Topology.Namespace namespace = keys.isEmpty() ? null : topology.namespaceOf(keys.get(0));
        int partition = keys.isEmpty() ? 0 : topology.partitionOf(keys.get(0));
        List<Integer> replicas = namespace == null
                ? List.of()
                : namespace.voters().isEmpty() ? topology.replicas().get(partition) : namespace.voters();
        int orderingNode = namespace == null ? -1 : orderingNode(request, namespace, partition, topology);
        call.isLocalRead = namespace != null && request.isLocalRead(namespace);
        int preferredNode = orderingNode;
        if (call.isLocalRead) {
            preferredNode = -1;
        } else if (namespace != null && !namespace.isLeaderless()) {
            preferredNode = shortcuts.fastestNode(call, topology, orderingNode, replicas, nowNanos);
        }
        Address best = null;
        long lowestCost = Long.MAX_VALUE;
        for (int index = 0; index < topology.nodes().size(); index++) {
            Topology.Node node = topology.nodes().get(index);
            Peer peer = monitor.peer(node.address());
            if (peer != null && peer.isUp && !call.triedAddresses.contains(peer.address)) {
                int rank = replicas.indexOf(index);
                if (rank >= 0 && namespace != null && namespace.isActive()) {
                    rank = rankInActive(index, peer, topology);
                } else if (rank >= 0 && call.isLocalRead) {
                    // Among equally near replicas, the leader has the newest data.
                    rank = index == orderingNode ? 0 : rank + 1;
                }
                long cost = (index == preferredNode ? 0 : NOT_PREFERRED_PENALTY) + costOf(node, peer, rank, nowNanos);
                best = cost < lowestCost ? peer.address : best;
                lowestCost = Math.min(cost, lowestCost);
            }
        }
        best = best != null ? best : anyUntriedAddress(call);
        return best == null ? null : new Link(best, connectionIdOf(call, best, namespace, partition));
    }

    /// Returns the index of the node that orders the command, or -1 if no particular node is preferred.
    private static int orderingNode(Request request, Topology.Namespace namespace, int partition, Topology topology) {
        List<Integer> leaders = namespace.leaders();
        if (!leaders.isEmpty()) {
            return leaders.get(partition % leaders.size());
        } else if (namespace.isLeaderless()
                && (request.isRead()
                        || UNORDERED_WRITES.contains(request.command().name()))) {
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

    /// Returns the rank of a replica in an `active` namespace. The same node is preferred for all keys, so that
    /// commands share system calls and frames. In a `passive` namespace the rank depends on the key instead, so
    /// that all clients read from the replica that they write to.
    private int rankInActive(int index, Peer peer, Topology topology) {
        int nodes = topology.nodes().size();
        int batches = openAttempts.countOn(new Link(peer.address, LEADERLESS_CONNECTION)) / BATCHED_MAX;
        // Each full batch in flight moves the node behind all others. Ties go to the nodes in order, starting at the
        // favorite.
        return batches * nodes + Math.floorMod(index - favorite, nodes);
    }

    /// Returns the cost of sending an attempt to a node. Lower is better.
    ///
    /// @param rank the node's rank among the key's replicas, which breaks ties, or -1 if the node is not a replica
    private long costOf(Topology.Node node, Peer peer, int rank, long nowNanos) {
        boolean isUnhealthy = !node.isReachable() || peer.isAvoidedAt(nowNanos);
        return (isUnhealthy ? UNHEALTHY_PENALTY : 0)
                + (rank < 0 ? NOT_REPLICA_PENALTY : rank)
                + (settings.zone().isEmpty() || settings.zone().equals(node.zone()) ? 0 : OTHER_ZONE_PENALTY)
                + peer.distance * DISTANCE_PENALTY;
    }

    /// Returns any untried address that is up, or null. This falls back to a seed when no member is left to try.
    private @Nullable Address anyUntriedAddress(Call call) {
        return monitor.peers().stream()
                .filter(peer -> peer.isUp && !call.triedAddresses.contains(peer.address))
                .map(peer -> peer.address)
                .findFirst()
                .orElse(null);
    }

    /// Returns the id of the connection to use for a call.
    ///
    /// A node preserves the order of the commands on a connection. It therefore executes Paxos writes and session
    /// commands one at a time, and it waits when the next command is for another Raft group. Spreading such
    /// commands over several connections lets them run concurrently.
    ///
    /// Id 0 is for leaderless commands, and the ids from 1 to `sharedConnections` are for spreading. The next id is
    /// for calls that cannot fail over, and the one after it for Paxos reads. Stale reads and local sessions have
    /// their own connections, so that they do not wait behind commands that travel to another region.
    private int connectionIdOf(Call call, Address address, Topology.@Nullable Namespace namespace, int partition) {
        Request request = call.request();
        if (request.connectionId() != Request.ANY_CONNECTION) {
            return request.connectionId();
        } else if (request.isInLocalSession()) {
            return leastBusy(address, Link.LOCAL_SESSION_FIRST, LOCAL_SESSION_CONNECTIONS);
        } else if (call.isLocalRead) {
            return leastBusy(address, Link.STALE_FIRST, settings.sharedConnections());
        } else if (namespace == null || (!namespace.isLeaderless() && !call.canFailOver())) {
            // This call keeps even a broken connection open until its timeout, so other calls must not queue behind
            // it.
            return 1 + settings.sharedConnections();
        } else if (namespace.isPaxos() && request.isRead() && request.session() == null) {
            // The node executes Paxos reads concurrently, so they can share one connection and its system calls.
            return 2 + settings.sharedConnections();
        } else if (namespace.isPaxos() || request.session() != null) {
            return 1 + Math.floorMod(roundRobinIndex++, settings.sharedConnections());
        } else if (namespace.isLeaderless()) {
            return LEADERLESS_CONNECTION;
        }
        // Commands for the same Raft group share a connection.
        int group = namespace.name().hashCode() + (namespace.leaders().size() > 1 ? partition : 0);
        return 1 + Math.floorMod(group, settings.sharedConnections());
    }

    /// Returns the lowest id with the fewest attempts in flight. So a further connection is opened only while all
    /// earlier ones are busy.
    private int leastBusy(Address address, int firstId, int count) {
        int best = firstId;
        int fewest = Integer.MAX_VALUE;
        for (int id = firstId; id < firstId + count && fewest > 0; id++) {
            int attempts = openAttempts.countOn(new Link(address, id));
            best = attempts < fewest ? id : best;
            fewest = Math.min(attempts, fewest);
        }
        return best;
    }
}
