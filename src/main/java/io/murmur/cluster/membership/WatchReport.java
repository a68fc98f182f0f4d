package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.Suspicion;
import io.murmur.machine.NodeId;
import java.util.List;

/// The details of failure detection on one node. Unlike a [MembershipView], they change often and route no request.
///
/// @param watched the members to which this node sends regular heartbeats, without those that it probes only once
/// @param suspicions the suspicions of this node, and those that reachable members have reported recently
/// @param ownDelayMillis how late this node has recently handled its input; see [LocalHealth]
public record WatchReport(List<NodeId> watched, List<Observed> suspicions, long ownDelayMillis)
        implements MembershipNotice {

    public static final WatchReport NONE = new WatchReport(List.of(), List.of(), 0);

    /// A suspicion, and the node that has it.
    public record Observed(NodeId observer, Suspicion suspicion) {}

    public WatchReport {
        watched = List.copyOf(watched);
        suspicions = List.copyOf(suspicions);
    }
}
