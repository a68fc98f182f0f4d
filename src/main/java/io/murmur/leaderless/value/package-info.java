/// The state of one key on a leaderless replica. The state is a CRDT: the states of different replicas are combined
/// only by a merge, which gives the same result in any order.
///
/// Each write creates an *event* with a unique id, its *dot*. The state of a key is a dotted version vector set,
/// which has two parts. The *siblings* are the events that no later event has superseded. The *context* says which
/// events the replica has seen. The source is Almeida et al., "Scalable and Accurate Causality Tracking for
/// Eventually Consistent Stores" (2014).
///
/// Start with [StoredObject]. [ObjectMerge] merges objects, and [ObjectCodec] encodes them. The changes that clients
/// make are in `leaderless.value.change`, and the rules of each data type are in `leaderless.value.type`.
/// `leaderless.replica` decides whether a write is accepted.
///
/// Invariants:
///
/// - The context of an object covers the dot of each of its siblings.
/// - The merge is commutative, associative and idempotent.
/// - Merges and digests never depend on the current time. Only readers and writers use [Deadlines].
@NullMarked
package io.murmur.leaderless.value;

import org.jspecify.annotations.NullMarked;
