/// First bootstrap of a cluster, and who a node is in it.
///
/// Every unformed node asks all declared nodes in rounds. The lowest declared name forms, in three durable
/// steps: it *proposes* once all others have answered "blank" in one round; each other data directory gives the
/// proposal its one *vote*; once all have answered "voted" in one round the proposer *forms*: it fixes cluster
/// id, members, settings and partition map. The others ask, see a cluster that has them, and *join*.
///
/// Why there are never two clusters while a data directory of the first is left: a vote names one proposal, and a data
/// directory votes once. If two proposals of one declared list were completed, the data directory of one proposer, and
/// so every vote for it, came before that of the other; a data directory that voted for the earlier one never votes for
/// the later, so for each name the later table has a data directory created after the one in the earlier table was
/// gone. (Paxos' promise, Lamport 1998, with a quorum of all and without a second ballot: whoever cannot be certain
/// stops and says what is in the way.)
///
/// Invariants: nothing is told that is not durable; an answer counts only in the round it answers; a formed
/// node asks nobody. Entry classes: [BootstrapDecider], and [io.murmur.cluster.bootstrap.heartbeat.HeartbeatCheck] for
/// formed nodes. What is not here: how members change later.
@NullMarked
package io.murmur.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
