package io.murmur.shard.context;

import io.murmur.machine.NodeId;

/// The network between the shards of different nodes. A frame may be lost, delayed or duplicated.
public interface ShardLinks {

    /// Sends a frame. The shard of the other node receives it in `Shard.receive`.
    void send(NodeId to, byte[] frame);

    /// Returns whether a node has been heard from recently. This node itself is reachable if it is allowed to take
    /// part in the cluster.
    boolean isReachable(NodeId node);

    /// Returns the measured round trip time of the link to `node`, without queueing. It is 0 for this node, and while
    /// there is no measurement. It affects only timing, and safety never depends on it.
    default long roundTripNanos(NodeId node) {
        return 0;
    }

    /// Returns whether leaders may move back to `node`. They wait while it joins or leaves the Pekko cluster. Elections
    /// never depend on this.
    default boolean mayReceiveLeaders(NodeId node) {
        return true;
    }
}
