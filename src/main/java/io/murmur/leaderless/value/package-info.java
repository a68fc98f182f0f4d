/// The state of a key: a lattice (CRDT). States of different replicas are combined by its merge only.
///
/// The state is a dotted version vector set: a causal context and the siblings that are still alive. Source: Almeida
/// et al., "Scalable and Accurate Causality Tracking for Eventually Consistent Stores", 2014. The entry class is
/// [StoredObject]; [ObjectMerge] merges and [ObjectCodec] encodes. The changes that clients make are in
/// `leaderless.value.change`, and the rules of each data type in `leaderless.value.type`.
///
/// Invariants: a context covers the dot of each of its siblings; the merge is commutative, associative and idempotent.
/// `leaderless.replica` decides whether a write is accepted.
@NullMarked
package io.murmur.leaderless.value;

import org.jspecify.annotations.NullMarked;
