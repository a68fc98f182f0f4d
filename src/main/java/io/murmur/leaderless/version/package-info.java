/// The version metadata of the leaderless protocols. All types are immutable values unless their comment says
/// otherwise.
///
/// - A [Dot] identifies one write event, and is never reused. It consists of a writer ([ActorId]) and a counter.
/// - A [VersionVector] is the causal context of a key, which says which events of that key have been seen.
/// - A [PartitionClock] contains the dots that a replica has durably applied.
/// - [HybridTime] provides the timestamps that order concurrent events.
///
/// Sources: Almeida, Baquero, Gonçalves, Preguiça, Fonte, "Scalable and Accurate Causality Tracking for Eventually
/// Consistent Stores" (DVVSet); Gonçalves et al., "DottedDB" (node-wide clocks); Kulkarni et al., "Logical Physical
/// Clocks" (2014).
@NullMarked
package io.murmur.leaderless.version;

import org.jspecify.annotations.NullMarked;
