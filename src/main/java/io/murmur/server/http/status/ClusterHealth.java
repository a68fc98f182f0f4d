package io.murmur.server.http.status;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The health of a cluster in one sentence, as one node sees it. Immutable.
///
/// @param level healthy, warning or failing
/// @param advice what to do; empty if nothing is needed
/// @param warnings sentences about further problems
public record ClusterHealth(String level, String sentence, String advice, List<String> warnings) {

    private static final String HEALTHY = "healthy";
    private static final String WARNING = "warning";
    private static final String FAILING = "failing";

    public ClusterHealth {
        warnings = List.copyOf(warnings);
    }

    /// Judges the status of a node.
    public static ClusterHealth of(NodeStatus status) {
        NodeStatus.Self node = status.node();
        NodeStatus.Cluster cluster = status.cluster();
        NodeStatus.Partitions partitions = status.partitions();
        if (!node.isReady() || cluster == null || partitions == null) {
            return new ClusterHealth(
                    FAILING,
                    "Not ready: " + node.name() + " is " + node.state() + ".",
                    node.detail(),
                    warningsOf(status));
        }
        return ofServing(status, cluster, partitions);
    }

    private static ClusterHealth ofServing(
            NodeStatus status, NodeStatus.Cluster cluster, NodeStatus.Partitions partitions) {
        String self = status.node().name();
        List<String> warnings = warningsOf(status);
        List<String> missing = status.members().stream()
                .filter(member -> !member.reachable() || !member.answers())
                .map(NodeStatus.Member::name)
                .toList();
        int available = Collections.min(partitions.byOwnersAvailable().keySet());
        List<String> failing = needingMoreThan(available, cluster);
        if (!failing.isEmpty()) {
            return new ClusterHealth(
                    FAILING,
                    "Unavailable: " + self + " reaches too few replicas, so its requests can fail in "
                            + namespaces(failing) + ".",
                    adviceOn(missing, self) + " The other nodes may still serve clients.",
                    warnings);
        }
        NodeStatus.Led led = status.led();
        String margin = marginOf(led != null && led.fetching() > 0 ? available - 1 : available, cluster);
        if (!missing.isEmpty() || available < cluster.owners()) {
            String cause = missing.isEmpty()
                    ? "some partitions lack a replica"
                    : self + " gets no answers from " + Texts.and(missing);
            return new ClusterHealth(
                    WARNING, "Degraded: " + cause + "; " + margin + ".", adviceOn(missing, self), warnings);
        }
        return warnings.isEmpty()
                ? new ClusterHealth(HEALTHY, "Healthy: " + margin + ".", "", warnings)
                : new ClusterHealth(WARNING, "Needs attention: see the warnings; " + margin + ".", "", warnings);
    }

    private static String adviceOn(List<String> missing, String self) {
        return missing.isEmpty()
                ? "Run bin/murmur plan to see what the missing replicas wait for."
                : "Check whether " + Texts.and(missing) + (missing.size() == 1 ? " is" : " are")
                        + " running, and the network from " + self + ". bin/murmur status asks all nodes.";
    }

    /// How many nodes may fail before requests do.
    private static String marginOf(int available, NodeStatus.Cluster cluster) {
        int spare = 0;
        while (spare < available
                && needingMoreThan(available - spare - 1, cluster).isEmpty()) {
            spare++;
        }
        return switch (spare) {
            case 0 -> "if one more node fails, requests fail in " + namespaces(needingMoreThan(available - 1, cluster));
            case 1 -> "the cluster can lose one node";
            default -> "the cluster can lose " + spare + " nodes";
        };
    }

    /// The namespaces in which reads or writes fail with so many replicas. With sloppy quorums, other nodes stand in.
    private static List<String> needingMoreThan(int replicas, NodeStatus.Cluster cluster) {
        return cluster.namespaces().stream()
                .filter(one -> replicas < (one.sloppy() ? 1 : Math.max(one.writeOwners(), one.readOwners())))
                .map(NodeStatus.Namespace::name)
                .toList();
    }

    private static String namespaces(List<String> names) {
        return (names.size() == 1 ? "namespace " : "namespaces ") + Texts.and(names);
    }

    private static List<String> warningsOf(NodeStatus status) {
        List<String> warnings = new ArrayList<>();
        if (status.blockedTransactions() != null) {
            status.blockedTransactions().forEach(blocked -> warnings.add(NodeWarnings.of(blocked)));
        }
        warnings.addAll(NodeWarnings.of(List.of(status)));
        NodeStatus.Cluster cluster = status.cluster();
        if (cluster != null && cluster.overruled() != null) {
            warnings.addAll(cluster.overruled());
        }
        return warnings;
    }
}
