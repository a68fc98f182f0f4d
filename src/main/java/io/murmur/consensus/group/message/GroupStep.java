package io.murmur.consensus.group.message;

import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.raft.RaftStep;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.machine.NodeId;
import org.jspecify.annotations.Nullable;

/// The environment of a `GroupReplica` during one step, that is, while it handles one input. It extends [RaftStep]
/// with background reads, clocks for latency measurements, and the limits of the shard's batch.
public interface GroupStep extends RaftStep {

    /// The largest value of [#stepRows].
    int STEP_ROWS_MAX = 1_000;

    /// Starts to read rows from disk in the background. `GroupReplica.onRowsLoaded` follows when they are loaded.
    void load(WantedRows wanted);

    /// Returns whether a [#load] of these rows is still in progress.
    default boolean isLoading(WantedRows wanted) {
        return false;
    }

    /// Returns the time at which the message that is being handled reached this node.
    default long arrivedNanos() {
        return now().nanos();
    }

    /// Returns how long the last sync of the log blocked the thread. Messages that waited unread during that sync count
    /// as having arrived before it.
    default long lastSyncNanos() {
        return 0;
    }

    /// Sends the notices of a committed entry to all nodes, including this one.
    void announce(GroupMessage.Announced announced);

    /// Reports that a command has added about this number of bytes to the open batch.
    default void addBatchBytes(long bytes) {}

    /// Returns whether the log has space for an entry that no command has asked for, such as one of expiry.
    default boolean mayWrite() {
        return true;
    }

    /// Returns whether this node's rate limit for copying groups allows another snapshot page.
    default boolean mayCopy() {
        return true;
    }

    /// Returns whether that limit also applies to a replica that has fallen behind or lost its rows.
    default boolean limitsRepairs() {
        return false;
    }

    /// Returns whether wrong rows may be replaced now, because a copy of them has been kept.
    default boolean mayReplaceWrongRows() {
        return true;
    }

    /// Returns the monotonic time. Unlike [#now], it advances during the step, for example while a long command runs.
    default long runningNanos() {
        return now().nanos();
    }

    /// Returns whether the shard's batch has capacity for another command before the log is written.
    default boolean hasBatchCapacity() {
        return true;
    }

    /// Reports for how long the leader has been executing the held commands of one connection. After a long time,
    /// [#hasBatchCapacity] returns false until other connections have had their turn.
    default void recordHeldTurn(long nanos) {}

    /// Delivers a reply to the caller on this node, as if it had come from `leader`.
    default void deliverAs(NodeId leader, GroupMessage.Answered answered) {
        send(answered.attemptId().caller().node(), answered);
    }

    /// Returns the number of rows that one step of a mass expiry or a flush should handle. Other clients wait while a
    /// step runs, so it must be short.
    default int stepRows() {
        return STEP_ROWS_MAX;
    }

    /// Returns the pages of collections that commands leave to later commands, or null if none are kept. All groups of
    /// a shard share them, so that their memory has one limit.
    default @Nullable OpenTrees openTrees() {
        return null;
    }

    /// Returns whether the last search for expired keys has probably left some of them.
    default boolean hasManyExpired() {
        return false;
    }
}
