/// Coordinates transactions whose keys are in several Raft groups, with two-phase commit (presumed abort) or
/// three-phase commit (the quorum form of Keidar and Dolev). `src/docs/design-transactions.md` explains the design.
///
/// Entry class: [Coordinator], one for each node. The participants are in `consensus.group`.
///
/// Invariants: all participants of a transaction end it in the same way; it commits only if all have voted for that; a
/// transaction that a client was told of as committed does commit.
@NullMarked
package io.murmur.consensus.commit;

import org.jspecify.annotations.NullMarked;
