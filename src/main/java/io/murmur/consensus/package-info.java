/// The protocols in which a majority of replicas agrees on each change. They serve the `raft` and `paxos` namespaces,
/// and decide the epochs of the cluster. The other replication model is in `io.murmur.leaderless`.
///
/// | package | purpose | start reading at |
/// |---|---|---|
/// | `raft` | the Raft log: elections and replication | `RaftReplica` |
/// | `group` | Redis commands, retries, locks and snapshots on top of that log | `GroupCaller`, `LeaderTerm` |
/// | `commit` | the coordinator of transactions across Raft groups | `Coordinator` |
/// | `paxos` | one Paxos register for each key, without a leader | `PaxosCaller`, `PaxosReplica` |
/// | `audit` | comparing the replicas of a group while clients write | `ReplicaComparison` |
/// | `register` | single-decree Paxos, which decides one value once | `Proposer`, `Acceptor` |
/// | `steward` | deciding each epoch of the cluster with such a register | `EpochAgreement` |
///
/// To see how a `SET` is replicated, start with the comment of [io.murmur.consensus.group].
///
/// All protocols here are pure state machines. They take an input and the time, and produce messages, log records and
/// replies. They start no threads and do no I/O. In a node, `io.murmur.shard` runs the Raft and Paxos groups on one
/// thread, and an actor runs the stewards' protocol. In tests, simulators run the same classes under faults.
///
/// The design is explained in `src/docs/internals/consensus.md`, `src/docs/internals/transactions.md`,
/// `src/docs/internals/paxos.md` and `src/docs/internals/membership.md`.
@NullMarked
package io.murmur.consensus;

import org.jspecify.annotations.NullMarked;
