package io.murmur.cluster.selfrepair;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.plan.Repairs;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.machine.NodeId;
import org.jspecify.annotations.Nullable;

/// A repair of one member, which is valid only as the successor of one epoch.
///
/// @param replacement the empty node that takes the member's place; null if the other members take its replicas
public record AdvisedRepair(
        long epoch, NodeId subject, @Nullable NodeId replacement) {

    /// Returns the epoch that begins this repair.
    ///
    /// @throws io.murmur.cluster.plan.PlanRefused if an operator's plan would be refused too
    FormedCluster epochAfter(FormedCluster formed, Viewpoint viewpoint) {
        // The reports decide whether the subject is absent. The view of this node can change at any moment.
        Viewpoint withoutSubject = new Viewpoint(
                viewpoint.isReachable().and(node -> !node.equals(subject)),
                viewpoint.isVacant(),
                viewpoint.addresses(),
                viewpoint.wallMillis());
        return replacement == null
                ? Repairs.rebuild(formed, withoutSubject, subject)
                : Repairs.replace(formed, withoutSubject, subject, replacement);
    }
}
