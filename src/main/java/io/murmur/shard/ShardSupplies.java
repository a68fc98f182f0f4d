package io.murmur.shard;

import io.murmur.consensus.raft.Replicas;
import io.murmur.machine.NodeId;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// What a shard works with.
///
/// @param groups the replicas of each group at the start. This node need not have one
/// @param disk a node that has lost data takes part again when it has fetched all rows
/// @param loop the thread of the shard
/// @param background writes rows to RocksDB
/// @param readers read rows from disk
/// @param wallMillis the time of most clocks of the cluster
/// @param fatal ends the node with a message, since its disk cannot be relied on
/// @param rolledBack ends the node with a message, since its disk lacks entries that it has acknowledged
public record ShardSupplies(
        NodeId self,
        SortedMap<Integer, Replicas> partitions,
        NodeDisk disk,
        ShardLinks links,
        ShardClients clients,
        ShardContext context,
        ScheduledExecutorService loop,
        Executor background,
        Executor readers,
        LongSupplier wallMillis,
        Consumer<String> fatal,
        Consumer<String> rolledBack) {}
