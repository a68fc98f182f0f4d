/// Anti-entropy: a replica finds out which of another replica's data it lacks, and fetches that data. The cost grows
/// with the size of the difference, not with the amount of data. The entry point is [ExchangeMachine].
///
/// Each node sends its peers, one after the other, a digest of the data that they share
/// ([io.murmur.leaderless.antientropy.message.SyncMessage.Announced]). A peer with a different digest starts an
/// [Exchange]. An exchange only *pulls* data: the other node runs its own exchange later. It therefore changes only
/// the replicas of its own node, and the responding node keeps no state ([io.murmur.leaderless.antientropy.answer]).
/// An exchange can stop at any point without losing the data that it has stored.
///
/// If the digests differ, an exchange takes these steps:
/// 1. [Comparison] finds the partitions that differ, with a sketch of each partition's clock and Merkle root.
/// 2. [ClockCatchUp] waits for writes in flight. It then fetches the missing events page by page, and finally adds
///    them to the clock.
/// 3. [KeyCatchUp] runs if the clocks are equal but the roots differ, or if the nodes have not agreed for a long
///    time. Two more sketches find the segments and the keys that differ. After a pause, it fetches the keys that
///    still differ.
///
/// Clocks explain nearly all differences: a node that was down for a day lacks one interval of events per partition
/// and writer. The Merkle trees find what clocks cannot show, such as a row that was lost after its event was
/// applied.
///
/// Invariants:
/// - An event is added to a clock only when its write, or a write that superseded it, is stored on this node.
/// - All fetched data is stored through a merge.
///
/// The use of clocks follows Gonçalves, Almeida, Baquero and Fonte, "DottedDB" (SRDS 2017). The use of trees follows
/// DeCandia et al., "Dynamo" (2007), section 4.7. Trees and sketches are in `leaderless.merkle`, and merging is in
/// `leaderless.replica`.
@NullMarked
package io.murmur.leaderless.antientropy;

import org.jspecify.annotations.NullMarked;
