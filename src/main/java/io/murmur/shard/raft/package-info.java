/// Runs Raft on the shard. It connects `consensus.group` and `consensus.raft` to the log, the rows and the network of
/// a node.
///
/// The entry class is [RaftProtocol]. [HostedRaftGroup] runs one replica. [RaftObserver] and [ReplicaObserver] observe
/// the replicas for logs and metrics, and never influence them.
@NullMarked
package io.murmur.shard.raft;

import org.jspecify.annotations.NullMarked;
