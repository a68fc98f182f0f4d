package io.murmur.server.redis.cluster;

import io.murmur.machine.NodeId;
import java.util.List;

/// Describes the cluster for clients that choose nodes themselves, with `KV.TOPOLOGY` or `SENTINEL`. The node
/// implements it. All methods are thread-safe and read only from memory.
public interface TopologyView {

    Topology topology();

    /// Returns all members, starting with the best one for the default namespace. Nodes that know the same leader
    /// return the same order.
    List<Topology.Member> membersByPreference();

    /// Returns the sentinel port of another member, or 0 if it has none or has not announced it.
    int sentinelPortOf(NodeId node);

    /// Returns whether this node reaches too few other nodes to serve the default namespace. Clients should then use
    /// another node.
    boolean isCutOff();

    /// Returns whether a client has asked any node of the cluster for the Sentinel master.
    boolean hasSentinelClients();

    /// Records that a client has asked this node for the Sentinel master.
    void recordSentinelClient();

    /// Returns whether this node suspects a member that is still reachable. It may be about to find itself cut off.
    default boolean isInDoubt() {
        return false;
    }
}
