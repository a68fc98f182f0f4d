/// Version metadata: dots, version vectors, partition clocks and the hybrid logical clock. All types are values unless
/// their comment says otherwise.
///
/// A dot identifies one write event and is never reused. A version vector is the causal context of a key. A partition
/// clock contains the dots that a replica has durably applied.
///
/// Sources: Almeida, Baquero, Gonçalves, Preguiça, Fonte, "Scalable and Accurate Causality Tracking for Eventually
/// Consistent Stores" (DVVSet); Gonçalves et al., "DottedDB" (node-wide clocks); Kulkarni et al., "Logical Physical
/// Clocks" (2014).
@NullMarked
package io.murmur.leaderless.version;

import org.jspecify.annotations.NullMarked;
