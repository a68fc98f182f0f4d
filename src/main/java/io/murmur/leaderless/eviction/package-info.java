/// Size limits in `active` and `passive` namespaces: each lane counts the keys and bytes of its replicas, and chooses
/// the keys to evict (`src/docs/internals/size-limits.md`).
///
/// [ReplicaSizes] counts, and [LaneEvictor] chooses. Both run on the lane between two batches, when the table matches
/// the lane's state, and read the table through [LaneRows]. Their state is not persistent.
///
/// [VictimChecks] then asks the other replicas whether they know more about the chosen keys.
///
/// - The deletes of other nodes arrive late, so a lane stops when its partitions fit into their share of the limit.
///   It evicts the rest of the excess too if no evictions of other nodes arrive for 750 ms, or if the excess is
///   small and writes are waiting.
/// - A lane with a long queue evicts few `active` keys in each step. Otherwise the nodes would flood each other with
///   deletes after a limit was lowered.
/// - A node that may not create events does not evict. A full disk allows evictions as it allows deletes.
/// - The index mixes all leaderless namespaces. A small cache beside many other keys reads more rows for each eviction.
/// - All evictions of a node share one operation id, so they do not displace the ids by which replicas detect
///   retries.
///
/// This package changes no key. The lane decides each eviction like any other request (`leaderless.replica`).
@NullMarked
package io.murmur.leaderless.eviction;

import org.jspecify.annotations.NullMarked;
