package io.murmur.cli.status;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.NodeWarnings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The result of `murmur status --can-restart`: whether the cluster has recovered, so that one node may be restarted.
///
/// @param obstacles the findings of Murmur's own checks, which no option skips
/// @param pekkoObstacles the members that Pekko Cluster does not list as up
/// @param failingNamespaces the namespaces that lack a quorum while any one node is down. No waiting changes that
record RestartCheck(
        boolean canRestart, List<String> obstacles, List<String> pekkoObstacles, List<String> failingNamespaces) {

    static RestartCheck of(ClusterOverview overview, boolean ignoresPekko, boolean allowsDowntime) {
        Set<String> obstacles = new LinkedHashSet<>();
        Map<String, String> inPekko = new TreeMap<>();
        if (!overview.isHealthy()) {
            obstacles.addAll(Warnings.ofNodes(overview));
        }
        for (NodeStatus status : overview.statuses()) {
            addObstacles(status, obstacles);
            status.members().stream()
                    .filter(member -> !member.pekko().equals("up"))
                    .forEach(member -> inPekko.putIfAbsent(
                            member.name(),
                            member.name() + " is not up in Pekko Cluster: "
                                    + status.node().name() + " sees it as "
                                    + (member.pekko().equals("none") ? "no member" : member.pekko())));
        }
        SuspicionTable.suspicions(overview).stream()
                .filter(suspicion -> !suspicion.unreachable())
                .forEach(suspicion -> obstacles.add(suspicion.observer() + " suspects " + suspicion.suspect()));
        if (overview.statuses().stream()
                        .map(NodeStatus::cluster)
                        .filter(Objects::nonNull)
                        .map(cluster -> cluster.id() + " " + cluster.placementEpoch())
                        .distinct()
                        .count()
                > 1) {
            obstacles.add("the nodes are not in the same epoch of one cluster");
        }
        List<String> failing = overview.statuses().stream()
                .flatMap(RestartCheck::failingWithoutOneNode)
                .distinct()
                .toList();
        return new RestartCheck(
                overview.isHealthy()
                        && obstacles.isEmpty()
                        && (ignoresPekko || inPekko.isEmpty())
                        && (allowsDowntime || failing.isEmpty()),
                List.copyOf(obstacles),
                List.copyOf(inPekko.values()),
                failing);
    }

    private static Stream<String> failingWithoutOneNode(NodeStatus status) {
        NodeStatus.Cluster cluster = status.cluster();
        return cluster == null
                ? Stream.empty()
                : cluster.namespaces().stream()
                        .filter(namespace -> namespace.lacksQuorumWith(
                                cluster.owners() - 1, status.members().size() - 1))
                        .map(NodeStatus.Namespace::name);
    }

    private static void addObstacles(NodeStatus status, Set<String> obstacles) {
        String name = status.node().name();
        for (NodeStatus.Member member : status.members()) {
            if (!member.reachable()) {
                obstacles.add(name + " does not reach " + member.name());
            } else if (!member.answers()) {
                obstacles.add("the replicas on " + member.name() + " are catching up");
            }
        }
        if (status.led() != null && status.led().fetching() > 0) {
            obstacles.add("the replicas on " + name + " are catching up");
        }
        NodeWarnings.ofPassiveLag(status).ifPresent(obstacles::add);
        if (!status.disk().hasRoom()) {
            obstacles.add("the disk of " + name + " is full");
        }
    }

    String text(boolean allowsDowntime) {
        String downtime = "While a node is down, requests fail in these namespaces, which then lack a quorum: "
                + String.join(", ", failingNamespaces) + ".\n";
        if (canRestart) {
            return "You may restart one node.\n" + (failingNamespaces.isEmpty() ? "" : downtime);
        } else if (obstacles.isEmpty() && !failingNamespaces.isEmpty() && !allowsDowntime) {
            return downtime + "To restart a node anyway, add --allow-downtime.\n";
        }
        StringBuilder text = new StringBuilder("Do not restart a node yet:\n");
        (obstacles.isEmpty() ? pekkoObstacles : obstacles)
                .forEach(obstacle -> text.append("! ").append(obstacle).append('\n'));
        return text
                + (obstacles.isEmpty() ? "Murmur's own checks have passed. If this lasts, add --ignore-pekko.\n" : "");
    }
}
