package io.murmur.consensus.raft;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;

/// The environment of a [RaftReplica] during one step, that is, while it handles one input. It provides the time and
/// the reachability of nodes, and accepts the replica's records and messages. An instance is valid only for that
/// step.
public interface RaftStep {

    Now now();

    /// Returns whether this node has recently received a message from `node`. The result affects when elections
    /// start, but safety never depends on it.
    boolean isReachable(NodeId node);

    /// Returns whether replies from `node` are late because that node or this one is busy with a long command.
    default boolean isBusy(NodeId node) {
        return false;
    }

    /// Adds a record to the node's log. The record is durable only after [RaftReplica#synced] has been called for it.
    void write(RaftRecord record);

    /// Sends a message without waiting for the log to be synced.
    void send(NodeId to, Message message);

    /// Reports that the replica has taken a new role. The replica does no I/O, so it cannot write a log line itself.
    default void roleChanged(RaftRole role, long term) {}

    /// Returns the measured round trip time of the link to `node`, without queueing. It is 0 for this node, and while
    /// there is no measurement. It affects only timing, and safety never depends on it.
    default long roundTripNanos(NodeId node) {
        return 0;
    }

    /// Returns the time that is added to a timeout for a reply from `node`. It is twice the round trip time, which
    /// leaves room for jitter.
    default long allowanceNanos(NodeId node) {
        return 2 * roundTripNanos(node);
    }

    /// Asks for permission to begin a handover now. The node limits their rate, because each one delays some clients.
    default boolean mayHandOver() {
        return true;
    }

    /// Returns whether leaders may move back to `node`. They wait while it joins or leaves the Pekko cluster. Elections
    /// never depend on this.
    default boolean mayReceiveLeaders(NodeId node) {
        return true;
    }
}
