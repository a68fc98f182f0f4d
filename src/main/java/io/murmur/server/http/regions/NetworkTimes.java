package io.murmur.server.http.regions;

import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.QuorumCost;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.server.http.status.RegionFacts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Computes the network time of one command in one group, in seconds. Immutable.
///
/// A result is NaN if it depends on a link that is not measured, or if too few replicas are available.
final class NetworkTimes {

    /// A shorter round trip is within one site, and a smaller difference is not worth a change.
    static final double NEGLIGIBLE_SECONDS = 0.002;

    private static final double MICROS_PER_SECOND = 1e6;
    /// [QuorumCost] assumes that all voters reply. So an unavailable voter is given as a node that is this far away.
    private static final long UNAVAILABLE_MICROS = 3_600_000_000L;

    private static final NodeId UNAVAILABLE = new NodeId(0);

    /// The available nodes, with ids that have a meaning only in this object.
    private final Map<String, NodeId> ids = new TreeMap<>();

    private final LinkTimes times;
    private final boolean hasShortcuts;

    private NetworkTimes(List<RegionFacts.Link> links, Set<String> available, boolean hasShortcuts) {
        this.hasShortcuts = hasShortcuts;
        LinkTimes.Builder builder = LinkTimes.builder();
        for (String node : available) {
            NodeId id = new NodeId(ids.size() + 1L);
            ids.put(node, id);
            builder.put(id, UNAVAILABLE, UNAVAILABLE_MICROS);
        }
        for (RegionFacts.Link link : links) {
            if (isAvailable(link.from()) && isAvailable(link.to())) {
                long micros = Math.round(link.roundTripSeconds() * MICROS_PER_SECOND);
                builder.put(idOf(link.from()), idOf(link.to()), micros);
            }
        }
        this.times = builder.build();
    }

    /// Returns the times in the cluster as it is.
    static NetworkTimes of(RegionFacts facts) {
        return new NetworkTimes(facts.links(), new TreeSet<>(facts.availableNodes()), facts.upgraded());
    }

    /// Returns the times once all nodes are available.
    static NetworkTimes withAllNodes(RegionFacts facts) {
        List<String> all = facts.nodes().stream().map(RegionFacts.Node::name).toList();
        return new NetworkTimes(facts.links(), new TreeSet<>(all), facts.upgraded());
    }

    /// Returns the times once all nodes are upgraded.
    static NetworkTimes afterUpgrade(RegionFacts facts) {
        return new NetworkTimes(facts.links(), new TreeSet<>(facts.availableNodes()), true);
    }

    boolean isAvailable(String node) {
        return ids.containsKey(node);
    }

    List<String> availableOf(List<String> nodes) {
        return nodes.stream().filter(this::isAvailable).toList();
    }

    private NodeId idOf(String node) {
        return Objects.requireNonNullElse(ids.get(node), UNAVAILABLE);
    }

    private List<NodeId> idsOf(List<String> nodes) {
        return nodes.stream().map(this::idOf).toList();
    }

    private static double toSeconds(long micros) {
        return micros >= UNAVAILABLE_MICROS ? Double.NaN : micros / MICROS_PER_SECOND;
    }

    /// Returns whether a node is available, and its links to all available replicas are measured.
    private boolean isMeasured(String node, List<String> replicas) {
        return isAvailable(node) && replicas.stream().allMatch(other -> times.isKnown(idOf(node), idOf(other)));
    }

    double roundTrip(String from, String to) {
        return isMeasured(from, List.of(to)) ? toSeconds(times.roundTripMicros(idOf(from), idOf(to))) : Double.NaN;
    }

    /// Returns the candidate with the shortest link to `node`. The list must not be empty.
    String nearest(String node, List<String> candidates) {
        // NaN is ordered last.
        return candidates.stream()
                .min(Comparator.comparingDouble(candidate -> roundTrip(node, candidate)))
                .orElseThrow();
    }

    double lowerBound(String client, List<String> replicas) {
        return isMeasured(client, replicas)
                ? toSeconds(QuorumCost.lowerBoundMicros(times, idOf(client), idsOf(replicas)))
                : Double.NaN;
    }

    /// Returns the time of a linearizable command in a `raft` or `paxos` group.
    double throughLeader(String client, String leader, List<String> replicas) {
        boolean hasMajority = availableOf(replicas).size() >= Quorums.majorityOf(replicas.size());
        if (!hasMajority || !isMeasured(client, List.of(leader)) || !isMeasured(leader, replicas)) {
            return Double.NaN;
        }
        return hasShortcuts
                ? toSeconds(QuorumCost.waitMicros(times, idOf(client), idOf(leader), idsOf(replicas)))
                : roundTrip(client, leader)
                        + toSeconds(QuorumCost.majorityMicros(times, idOf(leader), idsOf(replicas)));
    }

    /// Returns the time of a leaderless command. A node without a replica forwards it to the nearest replica.
    double throughQuorum(String client, List<String> replicas, int quorum) {
        String coordinator = replicas.contains(client) ? client : nearest(client, replicas);
        if (!isMeasured(coordinator, replicas)) {
            return Double.NaN;
        }
        double[] roundTrips = replicas.stream()
                .mapToDouble(replica -> roundTrip(coordinator, replica))
                .sorted()
                .toArray();
        return roundTrip(client, coordinator) + roundTrips[Math.min(quorum, roundTrips.length) - 1];
    }

    /// Returns the available replica that gives these clients the least total time as their leader. The earlier
    /// replica wins a tie.
    String bestLeader(List<String> clients, List<String> replicas) {
        return replicas.stream()
                .min(Comparator.comparingDouble(leader -> clients.stream()
                        .mapToDouble(client -> throughLeader(client, leader, replicas))
                        .sum()))
                .orElseThrow();
    }
}
