/// The keys of one group of a `paxos` namespace. Each key is a register that a majority decides without a leader
/// (Rystsov, CASPaxos, 2018). `src/docs/design-paxos.md` explains the rules.
///
/// Entry classes: [PaxosCaller] sends the commands of a node's clients to a [PaxosReplica]. There a [Proposer] decides
/// them with the [Acceptor] of each replica. A [Sweep] fills or repairs a replica, and [Cleanup] purges deleted keys.
///
/// Invariants: each chosen value of a register follows from the previous one; a promise never falls, also across a
/// restart or a purge; only chosen values are copied; a command that is sent again takes effect once.
@NullMarked
package io.murmur.consensus.paxos;

import org.jspecify.annotations.NullMarked;
