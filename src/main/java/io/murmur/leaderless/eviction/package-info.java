/// Size limits in `active` and `passive` namespaces: each lane counts the keys and bytes of its replicas, and chooses
/// the keys to evict (`src/docs/internals/size-limits.md`).
///
/// [ReplicaSizes] counts, and [LaneEvictor] chooses. Both run on the lane between two batches, when the table matches
/// the lane's state, and read the table through [LaneRows]. Their state is not persistent.
///
/// [VictimChecks] then asks the other replicas whether they know more about the chosen keys.
///
/// This package changes no key. The lane decides each eviction like any other request (`leaderless.replica`).
@NullMarked
package io.murmur.leaderless.eviction;

import org.jspecify.annotations.NullMarked;
