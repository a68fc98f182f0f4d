/// Paxos on the shard: connects `consensus.paxos` to the log, the rows and the network of a node.
///
/// Entry class: [PaxosProtocol].
@NullMarked
package io.murmur.shard.paxos;

import org.jspecify.annotations.NullMarked;
