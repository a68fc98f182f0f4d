package io.murmur.engine.keyspace;

import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import org.jspecify.annotations.Nullable;

/// Gives commands information about their partition and the cluster, such as which keys belong to the partition and
/// which features all nodes support.
public interface CommandEnvironment {
    /// An environment in which one partition holds all keys, and there are no subscribers.
    CommandEnvironment STANDALONE = new CommandEnvironment() {};

    /// Returns whether a key belongs to this partition. The engine must check this, because scripts and `SORT` can
    /// name keys that the server has not routed.
    default boolean ownsKey(Key key) {
        return true;
    }

    /// Returns whether the namespace of this partition supports cross-group transactions.
    default boolean commitsAcrossGroups() {
        return false;
    }

    /// Returns whether a key is in the namespace of this partition, and that namespace supports cross-group
    /// transactions. Used for error messages.
    default boolean canCommitAcrossGroupsWith(Key key) {
        return false;
    }

    /// Returns whether a key that commands cannot use aborts a script, even if the script catches the error.
    default boolean abortsForForeignKey() {
        return false;
    }

    /// Returns whether commands can use all keys of their slot, namespace and database. Used for error messages.
    default boolean mayUseKeysOfSlot() {
        return false;
    }

    /// Returns the error for a command of a script that this namespace cannot execute, or else null.
    default @Nullable Reply refusalOf(Request command) {
        return null;
    }

    /// Returns the error if a command would change a read-only namespace, or else null.
    default Reply.@Nullable Failure readOnlyError(Request command) {
        return null;
    }

    /// Reports that a command has failed because it may not use one of its keys here.
    default void onForeignKey(Request command) {}

    /// Reports to the node that a leaderless namespace has refused a command that `protocol = raft` would execute.
    ///
    /// @param key a key of that namespace
    /// @param command the name under which operators see the command
    /// @param needsOneGroup whether all keys would also have to be in one Raft group
    default void onRefused(Key key, String command, boolean needsOneGroup) {}

    /// Returns by how much a relative expiry is extended, because the nodes' clocks differ.
    default long clockLeadMillis() {
        return 0;
    }

    /// Returns whether a key is temporarily unavailable, because its namespace is being added or is changing its
    /// protocol.
    default boolean isReserved(Key key) {
        return false;
    }

    /// Returns the name of a key's namespace, for error messages.
    default String namespaceOf(Key key) {
        return "default";
    }

    /// Returns whether this partition holds all keys of one namespace whose names begin with `prefix`.
    default boolean ownsAllKeysWithPrefix(Key prefix) {
        return true;
    }

    /// Returns whether the cluster has other namespaces than the namespace of this partition.
    default boolean hasOtherNamespaces() {
        return false;
    }

    /// Returns the number of usable databases. It is 1 until numbered databases are enabled.
    default int databases() {
        return Key.DATABASES;
    }

    /// Returns whether a class of keyspace events is enabled.
    default boolean wantsEvents(char eventClass) {
        return false;
    }

    /// Reports that a row has changed, so that clients drop the key from their caches.
    ///
    /// @param writerId the [Client#writerId] that was the only cause of the change, or 0
    default void onKeyChanged(Key key, long writerId) {}

    /// Returns whether a client in `MONITOR` watches this node.
    default boolean isMonitored() {
        return false;
    }

    /// Reports a command that a script or function has executed, for `MONITOR`.
    default void onScriptCommand(int database, Request command) {}

    /// Returns whether the lookups of a command count as keyspace hits and misses.
    default boolean countsLookups(Request command) {
        return false;
    }

    /// Records the [Lookups] of a completed command, transaction or script.
    default void recordLookups(int hits, int misses, int expired) {}

    /// Returns whether the partition may set its time back. The time normally only moves forward, so it stays too
    /// high after the nodes' clocks were ahead and have been corrected.
    default boolean mayTurnTimeBack() {
        return false;
    }

    /// Returns whether all nodes can read a string that is split into chunks.
    default boolean maySplitStrings() {
        return false;
    }

    /// Returns whether all nodes can read inner pages that hold elements.
    default boolean mayBufferElements() {
        return false;
    }

    /// Returns whether all nodes can read collection pages that contain count corrections.
    default boolean mayCorrectCounts() {
        return false;
    }

    /// Returns whether all nodes can read log entries that contain patches of rows.
    default boolean mayPatchRows() {
        return false;
    }

    /// Returns whether all nodes check the rows on which an entry is based, and repair rows that a majority outvotes.
    default boolean mayCheckRows() {
        return false;
    }

    /// Returns whether all nodes can tell a follower their read index.
    default boolean hasReadIndex() {
        return false;
    }

    /// Records that a replica has applied or skipped a patch of a row.
    default void recordPatch(boolean isApplied) {}

    /// Returns whether replies to other nodes may report how long their commands were queued at the leader.
    default boolean reportsQueueTime() {
        return false;
    }

    /// Returns whether all nodes know the messages with which the replica on a client's node confirms reads and
    /// completes writes.
    default boolean hasQuorumShortcuts() {
        return true;
    }

    /// Returns whether replies to other nodes may name the log index that they reflect.
    default boolean reportsLogIndex() {
        return true;
    }

    /// Returns whether all nodes support locks and fencing tokens.
    default boolean hasLocks() {
        return true;
    }

    /// Returns the fencing token that all new tokens exceed, because other groups may have issued it for the same
    /// keys.
    default long tokenFloor() {
        return 0;
    }

    /// Returns whether all nodes have the conditional commands and stream deletions of Redis 8 and Valkey.
    default boolean hasConditionalCommands() {
        return true;
    }

    /// Returns whether all nodes can list and flush more than 2,000 loaded scripts.
    default boolean mayLoadManyScripts() {
        return true;
    }

    /// Returns whether all nodes can read a row with the mark [Item#isPlain].
    default boolean mayMarkPlainStrings() {
        return false;
    }

    /// Returns whether all nodes can read a hash whose fields expire.
    default boolean mayExpireFields() {
        return true;
    }

    /// Returns whether the group may have rows of cross-group transactions, even if its namespace allows no new
    /// ones.
    default boolean mayShareTransactions() {
        return false;
    }

    /// Returns whether all nodes support the steps that give a cross-group transaction a single time, and the steps
    /// of a flush.
    default boolean hasTransactionTime() {
        return true;
    }

    /// Returns whether all nodes can read the rows and messages that size limits need.
    default boolean hasSizeLimits() {
        return false;
    }

    /// Returns the number under which this partition reports its size. For a group, that is its home partition.
    default int partition() {
        return 0;
    }

    /// Returns the settings of the change feed, or null if it is off or suspended.
    default @Nullable FeedSettings feed() {
        return null;
    }

    /// Returns the settings of the change feed if it is suspended, and otherwise null.
    default @Nullable FeedSettings suspendedFeed() {
        return null;
    }

    /// Returns the limits and sizes of this partition's namespace.
    default NamespaceCapacity capacity() {
        return NamespaceCapacity.UNLIMITED;
    }

    /// Records a use of a key that the client's request does not name, so that it is evicted later.
    default void recordUse(Key key) {
        capacity().recordRead(key);
    }

    /// Returns which writes the disks of this partition's replicas have room for. It is never `EVICTION_BEHIND`.
    default Room diskRoom() {
        return Room.FREE;
    }

    /// Returns the reply of this node to an `INFO` command in a script.
    default String describeNode(Request info, int database) {
        return "";
    }

    /// Returns the number of subscribers that would receive a message on a channel.
    default long countSubscribers(byte[] channel, boolean isSharded) {
        return 0;
    }
}
