/// Hosts the groups of this node, and gives them a log, rows and a network.
///
/// - [GroupTable] holds the groups, and delivers messages to them. A group is a [HostedGroup] if this node has a
///   replica of it, and a [CalledGroup] if this node's clients can send commands to it.
/// - [GroupHost] is what a replica calls to write records and to send messages. [Batch] collects both until the batch
///   ends.
/// - [ShardFiles] owns the log and the row store, and [Checkpointer] moves changed rows to RocksDB.
@NullMarked
package io.murmur.shard.hosting;

import org.jspecify.annotations.NullMarked;
