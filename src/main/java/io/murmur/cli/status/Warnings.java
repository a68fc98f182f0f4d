package io.murmur.cli.status;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.NodeWarnings;
import io.murmur.server.http.status.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/// Builds the warnings of `murmur status`, with the most serious problems first.
final class Warnings {

    private final ClusterPicture picture;
    private final List<String> found = new ArrayList<>();

    private Warnings(ClusterPicture picture) {
        this.picture = picture;
    }

    static List<String> of(ClusterPicture picture) {
        Warnings warnings = new Warnings(picture);
        warnings.look();
        return List.copyOf(warnings.found);
    }

    private void look() {
        for (ClusterPicture.Row row : picture.rows()) {
            if (row.status() == null) {
                String where =
                        row.address().isEmpty() || row.address().equals(row.name()) ? "" : " at " + row.address();
                found.add(row.name() + (row.isThere() ? " returned no status" : " does not answer") + where + ": "
                        + row.silence());
            } else if (!row.isReady()) {
                NodeStatus.Self node = row.status().node();
                found.add(row.name() + " is not ready, it is " + node.state() + ": " + node.detail());
            } else if (row.status().members().stream().anyMatch(member -> member.self() && !member.answers())) {
                found.add(row.name() + " applies writes, but neither acknowledges them nor answers reads from its own"
                        + " disk: " + row.status().node().detail());
            }
        }
        if (picture.partitionsWithLostReplica() > 0) {
            found.add(picture.partitionsWithLostReplica()
                    + " partitions lack the replica of a lost node; until it is rebuilt,"
                    + " they tolerate fewer failures. murmur plan shows what the rebuild is waiting for");
        }
        disagreement("the cluster they belong to", NodeStatus.Cluster::id);
        disagreement("the epoch of the partition map", cluster -> String.valueOf(cluster.placementEpoch()));

        picture.answered().forEach(this::overruled);
        picture.answered().forEach(this::partitions);
        for (NodeStatus viewer : picture.answered()) {
            picture.rows().forEach(seen -> blindness(viewer, seen));
        }
        blockedTransactions();
        found.addAll(NodeWarnings.of(picture.answered()));
    }

    /// Warns about blocked transactions. Every node knows all of them, so the reports of the nodes are merged and
    /// not added up.
    private void blockedTransactions() {
        Map<List<String>, NodeStatus.BlockedTransactions> merged = new LinkedHashMap<>();
        picture.answered().stream()
                .map(NodeStatus::blockedTransactions)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .forEach(one -> merged.merge(List.of(one.coordinator(), one.namespace()), one, Warnings::worst));
        merged.values().forEach(blocked -> found.add(NodeWarnings.of(blocked)));
    }

    private static NodeStatus.BlockedTransactions worst(
            NodeStatus.BlockedTransactions one, NodeStatus.BlockedTransactions other) {
        return new NodeStatus.BlockedTransactions(
                one.coordinator(),
                one.namespace(),
                Math.max(one.count(), other.count()),
                Math.max(one.oldestSeconds(), other.oldestSeconds()));
    }

    /// Warns if nodes report different values for a property of the cluster. Nodes with the same value are listed
    /// together.
    private void disagreement(String what, Function<NodeStatus.Cluster, String> value) {
        Map<String, List<String>> saying = new TreeMap<>();
        for (NodeStatus status : picture.answered()) {
            if (status.cluster() != null) {
                saying.computeIfAbsent(value.apply(status.cluster()), _ -> new ArrayList<>())
                        .add(status.node().name());
            }
        }
        if (saying.size() > 1) {
            List<String> sides = new ArrayList<>();
            saying.forEach(
                    (said, names) -> sides.add(Texts.and(names) + (names.size() == 1 ? " says " : " say ") + said));
            found.add("the nodes disagree about " + what + ": " + String.join(", ", sides));
        }
    }

    private void overruled(NodeStatus status) {
        NodeStatus.Cluster cluster = status.cluster();
        if (cluster != null && cluster.overruled() != null) {
            cluster.overruled().forEach(sentence -> found.add(status.node().name() + ": " + sentence));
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
        for (NodeStatus.Namespace namespace : cluster.namespaces()) {
            String what = namespace.sloppy() ? "need fallback nodes instead of replicas at " : "fail at ";
            String where = " of " + cluster.partitions() + " partitions " + what
                    + status.node().name() + " in namespace " + namespace.name() + ": it reaches fewer than ";
            int unwritable = partitions.withFewerThan(namespace.writeOwners());
            if (unwritable > 0) {
                found.add("writes to " + unwritable + where + "W=" + namespace.writeOwners() + " replicas");
            }
            int unreadable = partitions.withFewerThan(namespace.readOwners());
            if (unreadable > 0) {
                found.add("reads from " + unreadable + where + "R=" + namespace.readOwners() + " replicas");
            }
        }
    }

    /// Warns if `viewer` cannot reach the node `seen`. Skips a node that did not reply, because that node has its
    /// own warning.
    private void blindness(NodeStatus viewer, ClusterPicture.Row seen) {
        NodeStatus.Member sight = ClusterPicture.sight(viewer, seen);
        String name = viewer.node().name();
        if (seen.status() == null || (sight != null && (sight.self() || sight.reachable()))) {
            return;
        }
        found.add(
                sight == null
                        ? name + " does not know " + seen.name()
                        : name + " has not reached " + seen.name() + " for " + Texts.span(sight.forSeconds()));
    }
}
