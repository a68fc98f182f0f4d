/// Replicates the keys of one group of a `paxos` namespace. Each key is a *register* whose value a majority decides
/// without a leader (Rystsov, CASPaxos, 2018). `src/docs/internals/paxos.md` explains the protocol.
///
/// [PaxosCaller] sends the commands of a node's clients to a [PaxosReplica]. That replica's [Proposer] executes the
/// commands, and has the [Acceptor] of each replica accept the result. In the background, a [Sweep] fills or repairs
/// a replica, [Cleanup] purges deleted keys, and the [Evictor] keeps size limits.
///
/// Invariants:
/// - Each chosen value of a register is computed from the previous chosen value.
/// - A promise never decreases, not even across a restart or a purge.
/// - Only chosen values are copied between replicas.
/// - A command that is retried takes effect only once.
@NullMarked
package io.murmur.consensus.paxos;

import org.jspecify.annotations.NullMarked;
