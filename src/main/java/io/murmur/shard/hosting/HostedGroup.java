package io.murmur.shard.hosting;

import io.murmur.capacity.Usage;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.local.LocalReplica;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.snapshot.RowSummaries;
import io.murmur.consensus.raft.Witness;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.storage.rows.StoredRows;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The replica of a group on this node, as the shard sees it. Each protocol implements this interface. The replica
/// reaches the log, its rows and the network through its [GroupHost].
///
/// In a batch, the shard calls [#receive] for each message, and then [#endBatch]. If the replica has written to the
/// log, [#appended] and [#synced] follow. All methods are called on the shard's thread.
public interface HostedGroup {

    // Batches.

    /// Handles a message of the replica's protocol, or a [GroupMessage] such as a client's command.
    void receive(NodeId from, Message message);

    /// See `CallerStep#sendSample`. May be called between batches, and must not write to the log.
    default void sendSample(NodeId proposer, GroupMessage.AttemptId attemptId, Key key) {}

    /// Writes the records and sends the messages that result from this batch.
    void endBatch();

    /// Notifies the replica that the records it has written so far are being appended to the log.
    void appended();

    /// Notifies the replica that its records up to the last call of [#appended] are on disk.
    void synced();

    /// Returns whether the replica is waiting for something, and therefore needs calls of [#tick]. An idle replica
    /// gets no ticks.
    boolean needsTicks();

    void tick();

    /// Runs one short step of background work: deletes some of the keys that have expired, or evicts some.
    void expire();

    /// Returns whether the replica is in a mass expiry or has to evict, and is ready for the next call of [#expire].
    default boolean continuesExpiry() {
        return false;
    }

    // Size limits.

    /// Reports the replica's sizes to its node, or withdraws them if it lacks rows. The shard calls it about once a
    /// second.
    ///
    /// @param estimates the estimated sizes of the databases that have keys, or null if they are not known yet
    default void reportSizes(@Nullable Map<Integer, Usage> estimates) {}

    /// Withdraws the reported sizes, because the replica has stopped following its group.
    default void withdrawSizes() {}

    /// Returns whether the replica's namespace is above a limit that evicts. The shard then asks even the idle replicas
    /// whether they need ticks.
    default boolean isEvicting() {
        return false;
    }

    // Local reads.

    /// Returns the view on which local reads run, or null if the protocol has none.
    default @Nullable LocalReplica localReplica() {
        return null;
    }

    /// Reads rows from disk in the background, and keeps them until the end of the batch that follows.
    default void load(WantedRows wanted) {}

    // Checkpoints.

    /// Returns whether the replica needs a checkpoint that is flushed immediately, for example after a snapshot
    /// transfer.
    boolean needsFlush();

    /// Drops applied log entries from memory without waiting for a checkpoint, and returns whether there were any.
    default boolean releaseEntries() {
        return false;
    }

    /// Begins a checkpoint, and returns the protocol state that matches the replica's current rows.
    StoredRows.State beginCheckpoint();

    /// Notifies the replica that the state and the rows of the checkpoint have been written.
    void endCheckpoint();

    /// Returns the first log record that the replica still needs once its last checkpoint is on disk.
    ///
    /// @param synced the last log record that is on disk
    long firstNeededRecord(long synced);

    /// Appends the log entries that the replica still needs to the log again, so that their old records can be
    /// released. Does nothing if the entries are larger than `bytesMax`.
    void rewrite(long bytesMax);

    // Moves and recovery.

    /// Applies a new partition map in which this node still has a replica of the group.
    void updateReplicas(Replicas replicas);

    /// Notifies the replica that the partition map has removed it from this node. The replica must abandon any work
    /// in progress.
    void leave();

    /// Returns whether the move of this group may advance to its next stage. If the replica does not know yet, it
    /// asks the other replicas.
    boolean hasCaughtUp();

    /// Returns whether the replica can vote, which means that it has recovered from any loss of data.
    boolean isVoter();

    /// Returns whether the replica has received what it missed while the node was down.
    boolean isUpToDate();

    /// Asks the other replicas for what this replica has missed. The shard calls it ten times a second while a
    /// majority is reachable, until the replica is up to date.
    ///
    /// @param ticks a counter that grows by one between two such calls
    /// @param stalledTicks the result of the previous call
    /// @return the number of consecutive calls for which the group has been unable to serve
    int catchUp(Replicas replicas, long ticks, int stalledTicks);

    /// Returns whether the replica was restored from a backup and is the only replica of its group.
    boolean isSoleAndRestored(Replicas replicas);

    /// Starts a recovery, in which an operator has declared the data of all nodes lost except that of the nodes in
    /// `survivors`.
    void recover(Set<NodeId> survivors);

    /// Notifies the replica that the recovery with the surviving nodes `survivors` has filled this node.
    void recovered(Set<NodeId> survivors);

    // Regular comparisons.

    /// Returns whether [RegularComparisons] covers this group.
    default boolean isComparedRegularly() {
        return false;
    }

    /// Returns whether this replica has become the leader or begun to send a snapshot since the last call.
    default boolean takeComparisonRequest() {
        return false;
    }

    /// Notifies the replica that its node has compared the group.
    ///
    /// @param hasLastingDifference whether the replicas differ, and no repair has changed that
    default void onCompared(boolean hasLastingDifference) {}

    // Reports for operators.

    /// Returns the replica's log position, condition and leader, which an audit compares with those of other
    /// replicas.
    GroupMessage.ReplicaStatus status();

    /// Returns the status for an audit with the scope [GroupMessage.Scope#SURVIVORS].
    default GroupMessage.ReplicaStatus statusAsSurvivor() {
        return status();
    }

    /// Returns the reply to [GroupMessage.AskLogEnd], or null if the protocol has no log.
    default GroupMessage.@Nullable LogEnd logEnd(long requestId, long generation) {
        return null;
    }

    /// Returns the decoder that a report uses to read the replica's rows.
    default RowSummaries.Contents contents(Rows rows) {
        return RowSummaries.plainContents(rows);
    }

    boolean isLeader();

    /// Returns a test of whether the commands that this replica has executed until now are committed. Only [Turns]
    /// uses it, and no guarantee depends on it. The test is true at once if the replica is not a leader, or if a
    /// majority is further away than `roundTripNanosMax`.
    default BooleanSupplier watchCommit(long roundTripNanosMax) {
        return () -> true;
    }

    /// See `CallerStep.executeLocally`.
    default boolean executeRun(ReadRun run) {
        return false;
    }

    /// See `CallerStep.mayCombineWrites`.
    default boolean mayCombineWrites() {
        return false;
    }

    /// See `CallerStep.witness`.
    default @Nullable Witness witness() {
        return null;
    }

    /// See `CallerStep.knownLeader`.
    default @Nullable NodeId knownLeader() {
        return null;
    }

    /// Returns the time of the replica's newest write, committed or not, or 0 if there is none.
    long newestMillis();
}
