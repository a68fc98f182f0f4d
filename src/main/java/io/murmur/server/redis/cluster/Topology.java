package io.murmur.server.redis.cluster;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.machine.NodeId;
import java.util.List;

/// What a client needs to send each command to the best node, as this node knows it at one moment. Immutable.
///
/// @param epoch of the partition map
/// @param features those that the whole cluster uses
/// @param members all of them in a fixed order, this node included
/// @param replicas for each partition its replicas, in the order in which clients should contact them
/// @param namespaces the default one first
public record Topology(
        String clusterId,
        long epoch,
        List<Feature> features,
        List<Member> members,
        List<List<NodeId>> replicas,
        List<Groups> namespaces) {

    /// A member.
    ///
    /// @param plainPort 0 if it is unknown, or if the node has none
    /// @param zone empty if it has none
    /// @param isServing whether it was ready, not stopping and not cut off when it was last heard
    public record Member(ClusterNode node, int plainPort, String zone, boolean isServing) {

        /// Whether clients of the plain port may be sent to it.
        public boolean isEligible() {
            return node.reachable() && plainPort > 0 && isServing;
        }

        /// Whether both have the same address for clients of the plain port.
        public boolean isAt(Member other) {
            return plainPort == other.plainPort && node.host().equals(other.node.host());
        }
    }

    /// A namespace with its Raft groups.
    ///
    /// @param candidates for each group the nodes that may lead it: the known leader first, then the voters in the
    ///     order in which they stand for election. Empty for other protocols
    public record Groups(Namespace namespace, List<List<NodeId>> candidates) {}
}
