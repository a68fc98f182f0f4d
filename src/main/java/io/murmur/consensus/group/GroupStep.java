package io.murmur.consensus.group;

import io.murmur.consensus.raft.RaftStep;

/// What a [GroupReplica] sees and does in one step with commands.
public interface GroupStep extends RaftStep {

    /// Has rows read from disk; [GroupReplica#loaded] says when they are there.
    void load(WantedRows wanted);

    /// False if [#load] has ended for these rows.
    default boolean isLoading(WantedRows wanted) {
        return false;
    }

    /// When the message that is being handled reached this node.
    default long arrivedNanos() {
        return now().nanos();
    }

    /// How long the last sync of this node's log took. Messages that lay unread meanwhile count as having arrived
    /// before it.
    default long lastSyncNanos() {
        return 0;
    }

    /// Sends a message to all nodes, this one included.
    void announce(GroupMessage.Announced announced);

    /// A command has added about so much to the open batch.
    default void grew(long bytes) {}

    /// Whether the rate at which this node copies groups allows another page of rows.
    default boolean mayCopy() {
        return true;
    }

    /// The monotonic time. Unlike [#now] it goes on during the step, while a long command runs.
    default long runningNanos() {
        return now().nanos();
    }

    /// Whether another command may run before the log is written.
    default boolean hasRoom() {
        return true;
    }
}
