package io.murmur.shard;

import io.murmur.machine.NodeId;

/// The way to the other nodes. What is sent may be lost, late, or come twice.
public interface ShardLinks {

    /// Sends a frame, which the shard of that node takes with [Shard#receive].
    void send(NodeId to, byte[] frame);

    /// Whether a node was heard from lately. This node is reachable if it may take part at all.
    boolean isReachable(NodeId node);
}
