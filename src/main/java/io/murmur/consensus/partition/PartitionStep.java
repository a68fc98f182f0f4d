package io.murmur.consensus.partition;

import io.murmur.consensus.raft.RaftStep;

/// What a [PartitionReplica] sees and does in one step with commands.
public interface PartitionStep extends RaftStep {

    /// Has rows read from disk; [PartitionReplica#loaded] says when they are there.
    void load(WantedRows wanted);

    /// Sends a message to all nodes, this one included.
    void announce(PartitionMessage.Announced announced);

    /// A command has added about so much to the open batch.
    default void grew(long bytes) {}

    /// Whether the rate at which this node copies partitions allows another page of rows.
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
