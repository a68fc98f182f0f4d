package io.murmur.shard.hosting;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.shard.context.LogWriter;
import io.murmur.shard.context.NodeDisk;
import io.murmur.shard.context.ShardClients;
import io.murmur.shard.context.ShardContext;
import io.murmur.shard.context.ShardLinks;
import io.murmur.shard.context.ShardLoop;
import io.murmur.shard.context.ShardView;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// The dependencies of a `Shard`, which the node or the simulator provides.
///
/// @param groups the replicas of each group at startup, including groups without a replica on this node
/// @param protocols creates the protocols that run the groups
/// @param disk the history of the data directory. A node that has lost data takes part again when it has fetched all
///     rows
/// @param background the executor that writes rows to disk
/// @param readers the executor that reads rows from disk
/// @param logWriter runs the writes and syncs of the log
/// @param wallMillis the wall time that most clocks of the cluster agree on
/// @param fatal stops the node with a message, because its disk is no longer reliable
/// @param rolledBack stops the node with a message, because its disk lacks entries that the node has acknowledged
public record ShardDependencies(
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
        LogWriter logWriter,
        LongSupplier wallMillis,
        SyncMeter syncs,
        Consumer<String> fatal,
        Consumer<String> rolledBack) {

    /// Measures the syncs of the log.
    @FunctionalInterface
    public interface SyncMeter {

        /// Records that one log record, with the changes of `groups` groups, was written and synced.
        void synced(int groups, long bytes, long nanos);
    }
}
