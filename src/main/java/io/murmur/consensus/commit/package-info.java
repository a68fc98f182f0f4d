/// Coordinates transactions whose keys are in several Raft groups. It implements two-phase commit (with presumed
/// abort) and three-phase commit (the quorum form of Keidar and Dolev). `src/docs/internals/transactions.md` explains
/// the design.
///
/// The entry class is [Coordinator], and each node has one. The participants are the leaders of the groups, and are
/// implemented in `consensus.group`. The participant with the lowest number is the transaction's *home group*, which
/// ends the transaction first and remembers its outcome.
///
/// Invariants:
/// - All participants of a transaction end it in the same way.
/// - A transaction commits only if all participants have voted to commit.
/// - A transaction that was reported to a client as committed does commit.
@NullMarked
package io.murmur.consensus.commit;

import org.jspecify.annotations.NullMarked;
