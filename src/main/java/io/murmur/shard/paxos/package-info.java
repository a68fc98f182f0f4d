/// Runs Paxos on the shard. It connects `consensus.paxos` to the log, the rows and the network of a node.
///
/// The entry class is [PaxosProtocol]. [HostedPaxosGroup] runs one replica.
@NullMarked
package io.murmur.shard.paxos;

import org.jspecify.annotations.NullMarked;
