package io.murmur.consensus.raft;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;

/// What a replica sees and does in one step. Valid for that step only.
public interface RaftStep {

    Now now();

    /// Whether a node was heard from lately. It decides when to elect, never what is safe.
    boolean isReachable(NodeId node);

    /// Whether replies of a node are late because it, or this node, is busy with a long command.
    default boolean isBusy(NodeId node) {
        return false;
    }

    /// Adds a record to the node's log. It is on disk when [RaftReplica#synced] is told.
    void write(RaftRecord record);

    /// Sends at once, also while the disk syncs.
    void send(NodeId to, Message message);

    /// The replica has taken a role. It cannot log that itself.
    default void roleChanged(RaftRole role, long term) {}
}
