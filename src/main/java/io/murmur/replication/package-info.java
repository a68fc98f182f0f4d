/// Runs the replicas of all protocols on a node, behind one interface ([ReplicationModel]). [LeaderlessModel] runs the
/// actors of `active` and `passive` namespaces, and [ConsensusModel] runs the shard of `raft` and `paxos` namespaces.
@NullMarked
package io.murmur.replication;

import org.jspecify.annotations.NullMarked;
