package io.murmur.shard;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.RowSummaries;
import io.murmur.consensus.group.Rows;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.storage.rows.StoredRows;
import java.util.Set;

/// The replica of a group on this node, as the shard sees it. It acts through its [GroupHost]. For the thread of the
/// shard.
public interface HostedGroup {

    // Batches.

    /// Takes a message of its protocol, or a [GroupMessage] such as a client's command.
    void receive(NodeId from, Message message);

    /// Writes and sends what the messages of this batch have changed.
    void endBatch();

    /// The records that it has written so far are in the log.
    void appended();

    /// The records up to the last [#appended] are on the disk.
    void synced();

    /// Whether it is waiting for something, and so needs [#tick]. An idle group costs nothing.
    boolean needsTicks();

    void tick();

    /// Deletes keys that have expired.
    void expire();

    // Checkpoints.

    /// Whether it needs a checkpoint that is flushed at once, as after a snapshot transfer.
    boolean needsFlush();

    /// Returns the state that belongs to its rows as they are now.
    StoredRows.State beginCheckpoint();

    /// That state and those rows are written.
    void endCheckpoint();

    /// The first record of the log that it still needs when the last checkpoint is on the disk.
    ///
    /// @param synced the last record that is on the disk
    long neededFrom(long synced);

    /// Writes what it needs of the log again, if that fits into `bytesMax`, so that old records can be released.
    void rewrite(long bytesMax);

    // Moves and recovery.

    /// The partition map has changed, and this node still has a replica.
    void follow(Replicas replicas);

    /// This node has no replica any more. Work that is under way must not be finished.
    void leave();

    /// Whether a move may go to its next stage. If that is not known yet, it asks the other replicas.
    boolean hasCaughtUp();

    /// Whether it has recovered from any loss of data.
    boolean isVoter();

    /// Whether it has learned what it missed while the node was down.
    boolean isUpToDate();

    /// Asks for what it has missed. Called ten times a second while a majority is reachable, until it is up to date.
    ///
    /// @param ticks counts those calls
    /// @param stalled what the previous call has returned
    /// @return for how many calls the group has been unable to serve
    int catchUp(Replicas replicas, long ticks, int stalled);

    /// Whether it comes from a backup, and is the only replica of its group.
    boolean isSoleAndRestored(Replicas replicas);

    /// An operator has declared all data lost but that of these nodes.
    void recover(Set<NodeId> left);

    /// That recovery has filled this node.
    void recovered(Set<NodeId> left);

    // For operators.

    /// How far it is, for comparisons of replicas.
    GroupMessage.Standing standing();

    /// How its rows are read for a report.
    default RowSummaries.Contents contents(Rows rows) {
        return RowSummaries.plain(rows);
    }

    boolean isLeader();

    /// The time of its newest write, committed or not; 0 if there is none.
    long newestMillis();
}
