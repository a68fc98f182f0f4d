package io.murmur.server.http;

import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.machine.NodeId;
import io.murmur.server.http.status.ClusterHealth;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.NodeWarnings;
import io.murmur.server.http.status.RefusalWarnings;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.server.http.status.SizeWarning;
import io.murmur.server.http.status.Texts;
import io.murmur.server.http.status.TuneTexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Assesses the health of the cluster as one node sees it, and summarizes it as a [ClusterHealth] for the dashboard.
final class HealthReport {

    private static final String HEALTHY = "healthy";
    private static final String WARNING = "warning";
    private static final String FAILING = "failing";

    private final NodeStatus status;
    private final NodeStatus.Cluster cluster;
    private final List<String> warnings;
    private final int availableNodes;
    /// The smallest number of available replicas that any partition has.
    private final int minAvailableReplicas;

    private HealthReport(
            NodeStatus status,
            NodeStatus.Cluster cluster,
            PartitionMap map,
            Set<NodeId> available,
            List<String> warnings) {
        this.warnings = List.copyOf(warnings);
        this.status = status;
        this.cluster = cluster;
        this.availableNodes = available.size();
        this.minAvailableReplicas = map.replicaSets().stream()
                .mapToInt(replicaSet -> countAvailable(replicaSet, available))
                .min()
                .orElseThrow();
    }

    /// Returns the number of available replicas in a set. While a replica moves to another node, there is a joint
    /// stage in which a request needs a quorum of both the old and the new replicas. In that stage, the worse of
    /// the two counts.
    private static int countAvailable(PartitionMap.ReplicaSet replicaSet, Set<NodeId> available) {
        int missing = countUnavailable(replicaSet.nodes(), available);
        return replicaSet.nodes().size()
                - (replicaSet.isInStage(Move.Stage.JOINT)
                        ? Math.max(missing, countUnavailable(replicaSet.nodesAfterMove(), available))
                        : missing);
    }

    private static int countUnavailable(List<NodeId> nodes, Set<NodeId> available) {
        return (int) nodes.stream().filter(node -> !available.contains(node)).count();
    }

    static ClusterHealth of(NodeView view, NodeStatus status) {
        NodeStatus.Self node = status.node();
        NodeStatus.Cluster cluster = status.cluster();
        NodeView.Agreement agreement = view.agreement();
        String stuckReason = view.stuckReason();
        List<String> warnings = warningsOf(view, status);
        if (stuckReason != null) {
            return new ClusterHealth(FAILING, "Stuck: restart " + node.name() + ".", stuckReason, warnings);
        }
        if (!node.isReady() || cluster == null || agreement == null) {
            String summary = "Not ready: " + node.name() + " is " + node.state() + ".";
            return new ClusterHealth(FAILING, summary, node.detail(), warnings);
        }
        return new HealthReport(status, cluster, agreement.partitionMap(), StatusReport.availableNodes(view), warnings)
                .assessWithSelfRepair();
    }

    private ClusterHealth assessWithSelfRepair() {
        ClusterHealth health = assess();
        SelfRepair repair = status.selfRepair();
        if (repair == null || !repair.isIn(SelfRepairStatus.State.NEEDS_OPERATOR)) {
            return health;
        }
        String advice = ("Self-repair waits: " + repair.message() + ". " + health.advice()).strip();
        if (health.level().equals(HEALTHY)) {
            String sentence = "Needs attention: self-repair needs an operator; " + describeFaultTolerance() + ".";
            return new ClusterHealth(WARNING, sentence, advice, health.warnings());
        }
        return new ClusterHealth(
                health.level(), health.sentence() + " Self-repair needs an operator.", advice, health.warnings());
    }

    private ClusterHealth assess() {
        // Zero further failures: these namespaces lack a quorum already.
        if (!namespacesFailingAfter(0).isEmpty()) {
            return new ClusterHealth(
                    FAILING,
                    "Unavailable: " + nodeName() + " has too few replicas, so its requests can fail in "
                            + namespaceList(namespacesFailingAfter(0)) + ".",
                    advice() + " The other nodes may still serve clients.",
                    warnings);
        }
        // `owners` is the replication factor.
        if (availableNodes < status.members().size() || minAvailableReplicas < cluster.owners() || isFetching()) {
            return new ClusterHealth(
                    WARNING,
                    "Degraded: " + describeCause() + "; " + describeFaultTolerance() + ".",
                    advice(),
                    warnings);
        }
        return warnings.isEmpty()
                ? new ClusterHealth(HEALTHY, "Healthy: " + describeFaultTolerance() + ".", "", warnings)
                : new ClusterHealth(
                        WARNING, "Needs attention: see the warnings; " + describeFaultTolerance() + ".", "", warnings);
    }

    private String nodeName() {
        return status.node().name();
    }

    private boolean isFetching() {
        NodeStatus.ConsensusPartitions consensus = status.led();
        return consensus != null && consensus.fetching() > 0;
    }

    private List<String> memberNames(Predicate<NodeStatus.Member> filter) {
        return status.members().stream()
                .filter(filter)
                .map(NodeStatus.Member::name)
                .toList();
    }

    private List<String> unreachableNodes() {
        return memberNames(member -> !member.reachable());
    }

    /// Returns the reachable nodes whose replicas do not serve requests yet, for example after the loss of a disk.
    private List<String> rebuildingNodes() {
        return memberNames(member -> member.reachable() && (!member.answers() || (member.self() && isFetching())));
    }

    private boolean areAllStopsPlanned() {
        return !unreachableNodes().isEmpty() && unreachableNodes().stream().allMatch(status::knowsPlannedStopOf);
    }

    private String describeCause() {
        if (areAllStopsPlanned()) {
            return Texts.joinWithAnd(unreachableNodes()) + " stopped as planned";
        }
        if (!unreachableNodes().isEmpty()) {
            return nodeName() + " cannot reach " + Texts.joinWithAnd(unreachableNodes());
        }
        return rebuildingNodes().isEmpty()
                ? "some partitions lack a replica"
                : "the replicas on " + Texts.joinWithAnd(rebuildingNodes()) + " are catching up";
    }

    private String advice() {
        if (areAllStopsPlanned()) {
            return "Start " + Texts.joinWithAnd(unreachableNodes())
                    + " again before you stop another node. bin/murmur status --can-restart shows when that is safe.";
        }
        if (!unreachableNodes().isEmpty()) {
            return "Check whether " + Texts.joinWithAnd(unreachableNodes())
                    + (unreachableNodes().size() == 1 ? " is" : " are") + " running, and the network from " + nodeName()
                    + ". bin/murmur status asks all nodes.";
        }
        return rebuildingNodes().isEmpty()
                ? "Run bin/murmur plan to see what the missing replicas wait for."
                : "Restart no node until they have caught up. bin/murmur status shows what they wait for.";
    }

    /// Describes how many more nodes can fail before requests start to fail.
    private String describeFaultTolerance() {
        int toleratedFailures = 0;
        while (namespacesFailingAfter(toleratedFailures + 1).isEmpty()) {
            toleratedFailures++;
        }
        return switch (toleratedFailures) {
            case 0 ->
                "if one " + (availableNodes < status.members().size() ? "more " : "") + "node fails, requests fail in "
                        + namespaceList(namespacesFailingAfter(1));
            case 1 -> "the cluster can lose one node";
            default -> "the cluster can lose " + toleratedFailures + " nodes";
        };
    }

    /// Returns the namespaces in which reads or writes can fail if `failures` more nodes fail.
    private List<String> namespacesFailingAfter(int failures) {
        return cluster.namespaces().stream()
                .filter(namespace ->
                        namespace.lacksQuorumWith(availableReplicasOf(namespace) - failures, availableNodes - failures))
                .map(NodeStatus.Namespace::name)
                .toList();
    }

    /// A `raft` or `paxos` replica on this node does not count while it is fetching rows.
    private int availableReplicasOf(NodeStatus.Namespace namespace) {
        boolean isLed = List.of("raft", "paxos").contains(namespace.protocol());
        return isLed && isFetching() ? minAvailableReplicas - 1 : minAvailableReplicas;
    }

    private static String namespaceList(List<String> namespaces) {
        return (namespaces.size() == 1 ? "namespace " : "namespaces ") + Texts.joinWithAnd(namespaces);
    }

    private static List<String> warningsOf(NodeView view, NodeStatus status) {
        List<String> warnings = new ArrayList<>();
        if (status.blockedTransactions() != null) {
            status.blockedTransactions().forEach(blocked -> warnings.add(NodeWarnings.of(blocked)));
        }
        warnings.addAll(NodeWarnings.of(List.of(status)));
        warnings.addAll(NodeWarnings.ofLastRepair(status.selfRepair()));
        warnings.addAll(NodeWarnings.ofBackups(status.backups()));
        warnings.addAll(NodeWarnings.ofSetAside(List.of(status)));
        if (status.sizes() != null) {
            SizeWarning.ofLimits(status.sizes()).forEach(warning -> warnings.add(warning.text()));
        }
        NodeStatus.Cluster cluster = status.cluster();
        if (cluster != null && cluster.overruled() != null) {
            warnings.addAll(cluster.overruled());
        }
        warnings.addAll(
                RefusalWarnings.of(Stream.concat(view.refusedCommands().stream(), view.refusedAtOtherNodes().stream())
                        .map(NodeStatus.Refused::of)
                        .toList()));
        Map<String, List<TunedSetting>> tuned = new TreeMap<>(view.tunedAtOtherNodes());
        tuned.put(status.node().name(), view.tuned());
        warnings.addAll(TuneTexts.warningsOf(tuned));
        return warnings;
    }
}
