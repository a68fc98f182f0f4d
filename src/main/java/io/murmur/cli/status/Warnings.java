package io.murmur.cli.status;

import io.murmur.cluster.load.TunedSetting;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.NodeWarnings;
import io.murmur.server.http.status.RefusalWarnings;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.server.http.status.SizeWarning;
import io.murmur.server.http.status.Sizes;
import io.murmur.server.http.status.Texts;
import io.murmur.server.http.status.TuneTexts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Builds the warnings of `murmur status`, with the most serious problems first.
final class Warnings {

    /// A quorum that a node cannot reach. Namespaces with the same one share a warning.
    private record Shortage(boolean isWrite, int quorum, boolean isSloppy) {}

    private final ClusterOverview overview;
    private final List<String> messages = new ArrayList<>();

    private Warnings(ClusterOverview overview) {
        this.overview = overview;
    }

    static List<String> of(ClusterOverview overview) {
        List<String> all = new ArrayList<>(ofNodes(overview));
        Sizes sizes = overview.sizes();
        if (sizes != null) {
            SizeWarning.ofLimits(sizes).forEach(warning -> all.add(warning.text()));
        }
        all.addAll(NodeWarnings.ofLastRepair(overview.selfRepair()));
        all.addAll(NodeWarnings.ofBackups(overview.backups()));
        all.addAll(NodeWarnings.ofSetAside(overview.statuses()));
        all.addAll(RefusalWarnings.of(overview.statuses().stream()
                .map(NodeStatus::refusedCommands)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .toList()));
        Map<String, List<TunedSetting>> tuned = new TreeMap<>();
        for (NodeStatus status : overview.statuses()) {
            tuned.put(status.node().name(), Objects.requireNonNullElse(status.tuned(), List.of()));
        }
        all.addAll(TuneTexts.warningsOf(tuned));
        return all;
    }

    /// Returns all warnings except those about size limits, the last repair, backups, old data, refused commands and
    /// tuned settings. They do not mean that a node is unwell.
    static List<String> ofNodes(ClusterOverview overview) {
        Warnings warnings = new Warnings(overview);
        warnings.collect();
        return List.copyOf(warnings.messages);
    }

    private void collect() {
        SelfRepair selfRepair = overview.selfRepair();
        if (selfRepair != null && overview.needsOperator()) {
            messages.add("self-repair needs an operator: " + selfRepair.message());
        }
        List<NodeStatus> unreplaceable = checkEmptyNodes();
        for (ClusterOverview.Row row : overview.rows()) {
            if (row.status() == null) {
                String where =
                        row.address().isEmpty() || row.address().equals(row.name()) ? "" : " at " + row.address();
                messages.add(row.name() + (row.isThere() ? " returned no status" : " does not answer") + where + ": "
                        + row.silence() + (overview.hasStoppedAsPlanned(row) ? "; it stopped as planned" : ""));
            } else if (!row.isReady() && !unreplaceable.contains(row.status())) {
                NodeStatus.Self node = row.status().node();
                messages.add(row.name() + " is not ready, it is " + node.state() + ": " + node.detail());
            } else if (row.isReady()
                    && row.status().members().stream().anyMatch(member -> member.self() && !member.answers())) {
                messages.add(
                        row.name() + " applies writes, but neither acknowledges them nor answers reads from its own"
                                + " disk: " + row.status().node().detail());
            }
        }
        if (overview.partitionsWithLostReplica() > 0) {
            messages.add(overview.partitionsWithLostReplica()
                    + " partitions lack the replica of a lost node; until it is rebuilt,"
                    + " they tolerate fewer failures. murmur plan shows what the rebuild is waiting for");
        }
        checkAgreement("the cluster they belong to", NodeStatus.Cluster::id);
        checkAgreement("the epoch of the partition map", cluster -> String.valueOf(cluster.placementEpoch()));

        overview.statuses().forEach(this::addOverruledSettings);
        overview.statuses().forEach(this::partitions);
        for (NodeStatus viewer : overview.statuses()) {
            overview.rows().forEach(subject -> checkReachability(viewer, subject));
        }
        checkBlockedTransactions();
        messages.addAll(NodeWarnings.of(overview.statuses()));
    }

    /// Warns about the nodes that run without their data directories, if too few replicas remain to replace them.
    /// Their own messages advise a replacement, because they cannot know that.
    ///
    /// @return the nodes that the warning names
    private List<NodeStatus> checkEmptyNodes() {
        List<NodeStatus> empty =
                overview.statuses().stream().filter(overview::lacksItsDirectory).toList();
        if (empty.isEmpty() || overview.statuses().stream().anyMatch(Warnings::reachesAllMajorities)) {
            return List.of();
        }
        List<String> names = empty.stream().map(status -> status.node().name()).toList();
        messages.add(Texts.joinWithAnd(names) + (names.size() == 1 ? " runs" : " run")
                + " without the data that the cluster expects there, and too few replicas are available for a"
                + " replacement. Check the mounts, and start all nodes with their data directories. If those are"
                + " lost, name the nodes that are left in murmur recover");
        return empty;
    }

    private static boolean reachesAllMajorities(NodeStatus status) {
        NodeStatus.Cluster cluster = status.cluster();
        NodeStatus.Partitions partitions = status.partitions();
        return cluster != null
                && partitions != null
                && partitions.withFewerThan(Quorums.majorityOf(cluster.owners())) == 0;
    }

    /// Warns about blocked transactions. Every node knows all of them, so the reports of the nodes are merged and
    /// not added up.
    private void checkBlockedTransactions() {
        Map<List<String>, NodeStatus.BlockedTransactions> merged = new LinkedHashMap<>();
        overview.statuses().stream()
                .map(NodeStatus::blockedTransactions)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .forEach(one -> merged.merge(List.of(one.coordinator(), one.namespace()), one, Warnings::mergeReports));
        merged.values().forEach(blocked -> messages.add(NodeWarnings.of(blocked)));
    }

    private static NodeStatus.BlockedTransactions mergeReports(
            NodeStatus.BlockedTransactions one, NodeStatus.BlockedTransactions other) {
        return new NodeStatus.BlockedTransactions(
                one.coordinator(),
                one.namespace(),
                Math.max(one.count(), other.count()),
                Math.max(one.oldestSeconds(), other.oldestSeconds()));
    }

    /// Warns if nodes report different values for a property of the cluster. Nodes with the same value are listed
    /// together.
    private void checkAgreement(String what, Function<NodeStatus.Cluster, String> value) {
        Map<String, List<String>> nodesByValue = new TreeMap<>();
        for (NodeStatus status : overview.statuses()) {
            if (status.cluster() != null) {
                nodesByValue
                        .computeIfAbsent(value.apply(status.cluster()), _ -> new ArrayList<>())
                        .add(status.node().name());
            }
        }
        if (nodesByValue.size() > 1) {
            List<String> opinions = new ArrayList<>();
            nodesByValue.forEach((reportedValue, names) ->
                    opinions.add(Texts.joinWithAnd(names) + (names.size() == 1 ? " says " : " say ") + reportedValue));
            messages.add("the nodes disagree about " + what + ": " + String.join(", ", opinions));
        }
    }

    private void addOverruledSettings(NodeStatus status) {
        NodeStatus.Cluster cluster = status.cluster();
        if (cluster != null && cluster.overruled() != null) {
            cluster.overruled().forEach(message -> messages.add(status.node().name() + ": " + message));
        }
    }

    /// Warns about partitions for which the node reaches too few replicas. Skips a node that is not ready, because
    /// that node has its own warning.
    private void partitions(NodeStatus status) {
        NodeStatus.Cluster cluster = status.cluster();
        NodeStatus.Partitions partitions = status.partitions();
        if (cluster == null || partitions == null || !status.node().isReady()) {
            return;
        }
        Map<Shortage, List<String>> namespaces = new LinkedHashMap<>();
        for (NodeStatus.Namespace namespace : cluster.namespaces()) {
            Stream.of(
                            new Shortage(true, namespace.writeOwners(), namespace.sloppy()),
                            new Shortage(false, namespace.readOwners(), namespace.sloppy()))
                    .filter(shortage -> partitions.withFewerThan(shortage.quorum()) > 0)
                    .forEach(shortage -> namespaces
                            .computeIfAbsent(shortage, _ -> new ArrayList<>())
                            .add(namespace.name()));
        }
        namespaces.forEach((shortage, names) -> messages.add((shortage.isWrite() ? "writes to " : "reads from ")
                + partitions.withFewerThan(shortage.quorum()) + " of " + cluster.partitions() + " partitions "
                + (shortage.isSloppy() ? "need fallback nodes instead of replicas at " : "fail at ")
                + status.node().name() + (names.size() == 1 ? " in namespace " : " in namespaces ")
                + Texts.joinWithAnd(names) + ": it reaches fewer than " + (shortage.isWrite() ? "W=" : "R=")
                + shortage.quorum() + " replicas"));
    }

    /// Warns if `viewer` cannot reach the node `subject`. Skips a node that did not reply or lacks its data
    /// directory, because that node has its own warning.
    private void checkReachability(NodeStatus viewer, ClusterOverview.Row subject) {
        NodeStatus.Member memberView = ClusterOverview.memberSeenBy(viewer, subject);
        String name = viewer.node().name();
        if (subject.status() == null
                || overview.lacksItsDirectory(subject.status())
                || overview.lacksItsDirectory(viewer)
                || (memberView != null && (memberView.self() || memberView.reachable()))) {
            return;
        }
        messages.add(
                memberView == null
                        ? name + " does not know " + subject.name()
                        : name + " has not reached " + subject.name() + " for "
                                + Texts.duration(memberView.forSeconds()));
    }
}
