/// Decides the epochs of a cluster, and distributes them to the members. See `src/docs/internals/membership.md`.
///
/// Each epoch is decided by one Paxos register ([io.murmur.consensus.register]). Its acceptors are the *stewards*
/// that the previous epoch names. Any member may propose an epoch. The entry class is [EpochAgreement].
///
/// Invariants:
/// - All nodes that know an epoch agree on its content.
/// - A node stores an epoch on disk before it acts on it.
@NullMarked
package io.murmur.consensus.steward;

import org.jspecify.annotations.NullMarked;
