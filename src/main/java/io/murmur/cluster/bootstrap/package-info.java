/// The bootstrap protocol, with which nodes form a cluster and establish their identities in it.
///
/// Every node without a cluster polls all configured nodes in rounds. The node with the lowest name forms the
/// cluster, in three durable steps:
///
/// 1. It *proposes* a cluster once all other nodes have replied "blank" in one round.
/// 2. Each other data directory gives the proposal its only *vote*.
/// 3. Once all nodes have replied "voted" in one round, the proposer *forms* the cluster. This fixes the cluster id,
///    the members, the settings and the partition map.
///
/// The other nodes then see a cluster that contains them, and *join* it.
///
/// A second cluster cannot be formed while a data directory of the first still exists. A vote names one proposal, and
/// a data directory votes only once. Suppose that two proposals for the same list of nodes were completed. One
/// proposer's data directory, and so every vote for it, came before the other's. A data directory that voted for the
/// earlier proposal never votes for the later one. So each member of the later cluster has a data directory that was
/// created after its predecessor in the earlier cluster was gone.
///
/// This is the promise of Paxos (Lamport 1998), with all nodes as the quorum and without a second ballot. A node that
/// cannot be certain stops, and reports the conflict.
///
/// Invariants:
///
/// - A node reports only state that is durable.
/// - A reply counts only in the round of its request.
/// - A member does not poll in rounds.
///
/// Start with [BootstrapDecider]. Members check each other with
/// [io.murmur.cluster.bootstrap.heartbeat.HeartbeatCheck]. Later changes of the members are in `cluster.plan`.
@NullMarked
package io.murmur.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
