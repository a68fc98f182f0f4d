package io.murmur.server.redis.cluster;

/// Tells clients that choose nodes by themselves about the cluster. Implemented by the node. Thread-safe, and answered
/// from memory.
public interface TopologyView {

    Topology topology();
}
