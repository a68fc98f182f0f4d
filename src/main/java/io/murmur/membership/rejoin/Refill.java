package io.murmur.membership.rejoin;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides how long the replacement of a lost node is not ready.
///
/// Until it is filled, some partitions lack a replica, and stopping a second node would stop them. Rolling updates and
/// disruption budgets see only readiness, so the replacement must look like the node that is still missing. Other
/// members that take over lost replicas are ready as usual. Otherwise no node would be ready after all have restarted.
public final class Refill {

    private Refill() {}

    /// Returns what the member `self` still has to fetch in place of a lost node, or null if there is nothing. The
    /// text continues a sentence whose subject is the node.
    public static @Nullable String describe(FormedCluster formed, NodeId self) {
        Planning.Plan plan = formed.planning().plan();
        String name = formed.nameOf(self);
        if (plan == null || name == null) {
            return null;
        }
        List<NodeId> predecessors = formed.lost().stream()
                .filter(lost ->
                        lost.replacement().equals(name) || lost.member().name().equals(name))
                .map(lost -> lost.member().node())
                .toList();
        PartitionMap map = formed.partitionMap();
        long missing = plan.target().partitionsOf(self).stream()
                .map(map::replicasOf)
                .filter(replicas -> !replicas.contains(self) && !Collections.disjoint(replicas, predecessors))
                .count();
        return missing == 0
                ? null
                : "fetches " + missing + (missing == 1 ? " replica" : " replicas") + " of the node that it replaces"
                        + (plan.isPaused() ? "; murmur plan resume continues the paused plan" : "");
    }
}
