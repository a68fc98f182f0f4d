package io.murmur.server.redis.cluster;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.machine.NodeId;
import java.util.List;

/// The information that a client needs to send each command to the best node, as this node knows it at one moment.
/// Immutable.
///
/// @param epoch the epoch of the partition map
/// @param features the features that the whole cluster uses
/// @param members all members in a fixed order, including this node
/// @param replicas the replicas of each partition, in the order in which clients should contact them
/// @param namespaces all namespaces, starting with the default namespace
/// @param linkTimes the round trip times between the members
public record Topology(
        String clusterId,
        long epoch,
        List<Feature> features,
        List<Member> members,
        List<List<NodeId>> replicas,
        List<Groups> namespaces,
        LinkTimes linkTimes) {

    /// A member of the cluster.
    ///
    /// @param plainPort the member's plain port; 0 if it is unknown or the member has none
    /// @param zone the member's zone; empty if it has none
    /// @param isServing whether, at its last heartbeat, the member was ready, not stopping, and not cut off from
    ///     the cluster
    public record Member(ClusterNode node, int plainPort, String zone, boolean isServing) {

        /// Returns whether clients of the plain port may be directed to this member.
        public boolean isEligible() {
            return node.reachable() && plainPort > 0 && isServing;
        }

        /// Returns whether both members have the same host and plain port.
        public boolean hasSameAddressAs(Member other) {
            return plainPort == other.plainPort && node.host().equals(other.node.host());
        }
    }

    /// A namespace with its Raft or Paxos groups.
    ///
    /// @param candidates for each group, the nodes that may be its leader or proposer. The known leader comes
    ///     first, followed by the voters in order of preference. The list is empty for leaderless protocols
    public record Groups(Namespace namespace, List<List<NodeId>> candidates) {}
}
