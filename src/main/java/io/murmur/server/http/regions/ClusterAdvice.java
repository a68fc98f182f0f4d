package io.murmur.server.http.regions;

import io.murmur.machine.dialogue.Quorums;
import io.murmur.server.http.status.RegionFacts;
import io.murmur.server.http.status.RegionsDocument.Advice;
import io.murmur.server.http.status.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// Finds the problems that concern all namespaces. Each gain is that of the namespace that gains most.
final class ClusterAdvice {

    private final RegionFacts facts;
    private final NetworkTimes network;
    private final List<String> nodes;
    private final Map<String, String> zones = new TreeMap<>();
    private final List<Advice> advice = new ArrayList<>();

    private ClusterAdvice(RegionFacts facts, NetworkTimes network) {
        this.facts = facts;
        this.network = network;
        this.nodes = facts.availableNodes();
        facts.nodes().forEach(node -> zones.put(node.name(), node.zone()));
    }

    static List<Advice> of(RegionFacts facts, NetworkTimes network, boolean isOneSite) {
        ClusterAdvice result = new ClusterAdvice(facts, network);
        result.adviseUnavailableNodes();
        if (!isOneSite) {
            result.adviseUpgrade();
            result.adviseZones();
        }
        return result.advice;
    }

    private Gains largestGains(Function<RegionFacts.Namespace, Scenario> afterChange) {
        return facts.namespaces().stream()
                .map(namespace ->
                        Gains.between(Scenario.current(network, namespace), afterChange.apply(namespace), nodes))
                .filter(Gains::helps)
                .max(Comparator.comparingDouble(Gains::savedSeconds))
                .orElse(Gains.NONE);
    }

    private void adviseUnavailableNodes() {
        List<String> missing = zones.keySet().stream()
                .filter(node -> !network.isAvailable(node))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        NetworkTimes restored = NetworkTimes.withAllNodes(facts);
        advice.add(largestGains(namespace -> Scenario.agreed(restored, namespace))
                .advise(
                        "unavailable",
                        "Unavailable, as seen by " + facts.node() + ": " + Texts.joinWithAnd(missing)
                                + ". The figures count only the other nodes. Start or reconnect what is missing;"
                                + " leaders then return by themselves.",
                        List.of("bin/murmur status")));
    }

    private void adviseUpgrade() {
        if (facts.upgraded()) {
            return;
        }
        NetworkTimes upgraded = NetworkTimes.afterUpgrade(facts);
        advice.add(largestGains(namespace ->
                        Scenario.agreed(upgraded, namespace).ledBy(replicas -> upgraded.bestLeader(nodes, replicas)))
                .advise(
                        "upgrade",
                        "Not all nodes are known to run this version. The placement of leaders, the single round trip"
                                + " from every site, and local reads begin when they do. Finish the upgrade.",
                        List.of("bin/murmur status")));
    }

    /// Warns if one site has a majority of a group's replicas. Its low bound then hides that the site is not redundant.
    private void adviseZones() {
        List<String> crowdedZones = nodesWithMajority(this::isInSameZone).stream()
                .map(node -> zones.getOrDefault(node, ""))
                .distinct()
                .toList();
        String consequence = ". A write is acknowledged before it has left that site, so the lower bound does not"
                + " include surviving the loss of a site. ";
        if (!crowdedZones.isEmpty()) {
            advice.add(Gains.NONE.advise(
                    "zones",
                    "Most replicas of some keys are in one zone: " + String.join(", ", crowdedZones) + consequence
                            + "To survive it, have nodes in three zones, and give each node the zone of its site.",
                    PlanCommands.of("zone", "NODE", "ZONE")));
            return;
        }
        List<String> neighbours = nodesWithMajority(this::isNear);
        if (!neighbours.isEmpty()) {
            advice.add(Gains.NONE.advise(
                    "zones",
                    "Most replicas of some keys seem to be at one site, on " + Texts.joinWithAnd(neighbours)
                            + consequence + "To survive it, have nodes at three sites, and give each site one zone.",
                    PlanCommands.of("zone", "NODE", "ZONE")));
        }
    }

    private Predicate<String> isInSameZone(String node) {
        String zone = zones.getOrDefault(node, "");
        return other -> !zone.isEmpty() && zone.equals(zones.get(other));
    }

    private Predicate<String> isNear(String node) {
        return other -> network.roundTrip(node, other) < NetworkTimes.NEGLIGIBLE_SECONDS;
    }

    /// Returns the nodes that form a majority of some group with their neighbours. A single replica does not count.
    private List<String> nodesWithMajority(Function<String, Predicate<String>> isNeighbourOf) {
        return facts.namespaces().stream()
                .flatMap(namespace -> namespace.groups().stream())
                .map(RegionFacts.Groups::replicas)
                .distinct()
                .flatMap(replicas -> replicas.stream()
                        .filter(node -> replicas.stream()
                                        .filter(isNeighbourOf.apply(node))
                                        .count()
                                >= Math.max(2, Quorums.majorityOf(replicas.size()))))
                .distinct()
                .sorted()
                .toList();
    }
}
