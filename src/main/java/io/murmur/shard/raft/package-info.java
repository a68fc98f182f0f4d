/// Raft on the shard: connects `consensus.group` and `consensus.raft` to the log, the rows and the network of a node.
///
/// Entry class: [RaftProtocol]. [HostedRaftGroup] runs one replica. [RaftWatch] and [ReplicaWatch] observe the replicas
/// for logs and metrics, and decide nothing.
@NullMarked
package io.murmur.shard.raft;

import org.jspecify.annotations.NullMarked;
