/// Runs the replicas of consensus groups, many of them on one thread, with one log and one table of rows.
///
/// Entry class: [Shard], which has three parts:
/// - [BatchLoop] handles all that arrives together as one [Batch]: one frame to each node, one log record, one sync.
/// - [ShardFiles] has the log and the rows. Changed rows stay in memory until the [Checkpointer] writes them. A start
///   reads the last checkpoint and replays the log behind it.
/// - [GroupTable] has the groups. It knows a replica only as a [HostedGroup], and its protocol as a [GroupProtocol].
///
/// Invariants: nothing here decides what is committed or answered; a failed write to the disk stops the node. The
/// package `raft` below implements the two interfaces for Raft.
@NullMarked
package io.murmur.shard;

import org.jspecify.annotations.NullMarked;
