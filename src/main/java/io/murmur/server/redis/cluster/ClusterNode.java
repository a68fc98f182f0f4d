package io.murmur.server.redis.cluster;

import io.murmur.machine.NodeId;

/// A node of the cluster as Redis clients see it.
///
/// @param name the node's configured name
/// @param host the host name or address that clients connect to
/// @param port the port of the node's Redis server; 0 while it is unknown, which makes the node unusable
/// @param self whether it is the local node
/// @param reachable whether the node has sent a heartbeat recently and has not lost data
public record ClusterNode(NodeId id, String name, String host, int port, boolean self, boolean reachable) {

    private static final String PADDING = "0".repeat(24);

    public ClusterNode {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("the port of " + name + " is " + port);
        }
    }

    /// Returns the node id in the format of Redis Cluster, which has 40 hexadecimal digits. It is Murmur's node id,
    /// padded with zeros.
    public String redisNodeId() {
        return id + PADDING;
    }

    /// Returns whether clients may be redirected to this node.
    public boolean isUsable() {
        return reachable && port > 0;
    }
}
