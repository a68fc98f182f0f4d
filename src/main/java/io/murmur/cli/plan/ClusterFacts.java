package io.murmur.cli.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.Feature;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.Sizes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of a cluster, as one of its nodes reports it.
///
/// @param rules the rules in effect. If the node runs an earlier release, they have only the number of replicas, and
///     the name, `protocol` and `together` of each namespace.
/// @param hasDatabases whether the numbered databases are switched on
/// @param sizes null if the node runs an earlier release
record ClusterFacts(
        PlanDocument plan,
        FormedCluster.Rules rules,
        int partitions,
        boolean hasDatabases,
        @Nullable Sizes sizes,
        List<LinkStatus> links) {

    /// Returns whether the node runs a release that can neither report all settings nor execute `apply`.
    boolean isEarlierRelease() {
        return plan.settings() == null;
    }

    /// Returns whether all members support a feature of level 20 or later.
    boolean has(Feature feature) {
        Integer level = plan.featureLevel();
        return level != null && feature.isAvailableAt(level);
    }

    /// Returns the nodes of the plan, except those that were declared lost.
    List<PlanDocument.Node> members() {
        return plan.nodes().stream()
                .filter(node -> !node.state().equals("lost"))
                .toList();
    }
}
