/// The data structures with which two replicas are compared without listing their keys. A [MerkleTree] summarises all
/// data of a replica. A [Sketch] finds the difference of two sets, at a cost that grows with the difference and not
/// with the sets. `leaderless.antientropy` uses both to compare and repair replicas.
///
/// ```
///                root                     sum of all items below, 64 bits
///        /     |      ...    \
///   segment 0  1     ...   1023           sum of the items of the keys whose hash begins with these 10 bits
///    / | \                    \
///  item item item             item        mixed from the key's hash and the digest of its object
/// ```
///
/// A node of the tree is the *sum* of its items (modulo 2^64), not a hash of its children. A write therefore updates
/// one segment and the root with two additions, whatever the size of the replica, and the order of events does not
/// affect the sums. Two levels are enough, because children are not compared one by one. A sketch needs about 17
/// bytes for each child that differs, whether the parent has ten children or ten thousand.
///
/// Invariants:
/// - A tree depends only on the data of the replica, not on the order in which the data arrived.
/// - An absent key has no item.
///
/// The hashes protect against accidental collisions, not against attackers. A client cannot choose the digest of an
/// object, because the digest covers the dot and the timestamp of the write. Murmur does not tolerate malicious
/// nodes.
///
/// Sources:
/// - The tree: Merkle, "A Digital Signature Based on a Conventional Encryption Function" (1987).
/// - Sums instead of nested hashes: Bellare and Micciancio, "A New Paradigm for Collision-Free Hashing:
///   Incrementality at Reduced Cost" (1997).
/// - The sketch: Yang, Gilad and Alizadeh, "Practical Rateless Set Reconciliation" (SIGCOMM 2024).
@NullMarked
package io.murmur.leaderless.merkle;

import org.jspecify.annotations.NullMarked;
