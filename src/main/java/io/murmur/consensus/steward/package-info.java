/// Decides the epochs of a cluster, and spreads them (`src/docs/design-membership.md`).
///
/// Each epoch is a register ([io.murmur.consensus.register]) whose acceptors are the stewards that the epoch before
/// names. Any member may propose. Entry class: [EpochAgreement].
///
/// Invariants: all nodes that know an epoch know the same; a node has an epoch on its disk before it acts on it.
@NullMarked
package io.murmur.consensus.steward;

import org.jspecify.annotations.NullMarked;
