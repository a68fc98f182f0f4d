package io.murmur.server.redis.cluster;

import io.murmur.machine.NodeId;

/// A node as clients see it.
///
/// @param name its configured name
/// @param host name or address for clients
/// @param port of its Redis server; 0 while unknown, which makes it unusable
/// @param self whether it is this node
/// @param reachable whether it was heard of recently, and has not lost data
public record ClusterNode(NodeId id, String name, String host, int port, boolean self, boolean reachable) {

    private static final String PADDING = "0".repeat(24);

    public ClusterNode {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("the port of " + name + " is " + port);
        }
    }

    /// The node id of Redis Cluster with 40 hexadecimal digits: Murmur's node id, then zeros.
    public String shownId() {
        return id + PADDING;
    }

    /// Whether clients may be redirected to it.
    public boolean isUsable() {
        return reachable && port > 0;
    }
}
