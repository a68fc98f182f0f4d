/// HyperLogLogs as values that merge.
///
/// The union of two sketches takes the greater value of each register. This is commutative, associative and
/// idempotent, so the events of a key can be merged in any order. Entry class:
/// [io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd]. The sketch itself is in `encoding.hyperloglog`.
@NullMarked
package io.murmur.leaderless.value.type.hyperloglog;

import org.jspecify.annotations.NullMarked;
