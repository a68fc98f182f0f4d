package io.murmur.server.redis.cluster;

import java.util.List;

/// Tells clients that choose nodes by themselves about the cluster. Implemented by the node. Thread-safe, and answered
/// from memory.
public interface TopologyView {

    Topology topology();

    /// All members, the best for the default namespace first. Nodes that know the same leader have the same order.
    List<Topology.Member> membersByPreference();

    /// Whether this node reaches too few others to serve the default namespace, so that clients should use others.
    boolean isCutOff();

    /// Whether a client has asked any node of the cluster for the Sentinel master.
    boolean hasSentinelClients();

    /// A client has asked this node for it.
    void noteSentinelClient();
}
