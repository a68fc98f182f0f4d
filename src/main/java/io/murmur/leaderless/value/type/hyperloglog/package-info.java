/// HyperLogLogs that replicas can merge.
///
/// The union of two sketches takes the greater value of each register. This operation is commutative, associative and
/// idempotent, so the events of a key can be merged in any order. Start with
/// [io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd]. The sketch itself is implemented in
/// `encoding.hyperloglog`.
@NullMarked
package io.murmur.leaderless.value.type.hyperloglog;

import org.jspecify.annotations.NullMarked;
