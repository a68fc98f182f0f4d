package io.murmur.shard;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupId;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// What a shard works with.
///
/// @param groups the replicas of each group at the start. This node need not have one
/// @param protocols creates the protocols that run the groups
/// @param disk a node that has lost data takes part again when it has fetched all rows
/// @param background writes rows to the disk
/// @param readers read rows from the disk
/// @param wallMillis the time of most clocks of the cluster
/// @param fatal stops the node with a message, since its disk cannot be relied on
/// @param rolledBack stops the node with a message, since its disk lacks entries that it has acknowledged
public record ShardSupplies(
        NodeId self,
        SortedMap<GroupId, Replicas> groups,
        Function<ShardView, List<GroupProtocol>> protocols,
        NodeDisk disk,
        ShardLinks links,
        ShardClients clients,
        ShardContext context,
        ShardLoop loop,
        Executor background,
        Executor readers,
        LongSupplier wallMillis,
        SyncMeter syncs,
        Consumer<String> fatal,
        Consumer<String> rolledBack) {

    /// Measures the syncs of the log.
    @FunctionalInterface
    public interface SyncMeter {

        /// One record with the changes of some groups was written and synced.
        void synced(int groups, long bytes, long nanos);
    }
}
