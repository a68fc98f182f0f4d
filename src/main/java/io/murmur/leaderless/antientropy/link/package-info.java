/// Carries leaderless writes between linked clusters. The entry point is [LinkMachine], and the design is in
/// `src/docs/internals/links.md`.
///
/// In each cluster, a partition's first reachable replica is its *gateway*.
///
/// ```
/// gateway                                    gateway of the other cluster
///   a write of this cluster is durable
///   Unpushed(number, partitions) ---------->  reads its clocks of these partitions
///          <-------------------- SendDeltas   requests the events beyond them
///   DeltasSent ---------------------------->  stores them, then adds them to its clocks
///          <------------- PullEnded(number)   and lets its local replicas fetch them
/// ```
///
/// A gateway queues only partition numbers, not writes. If two nodes both act as the gateway, the only effect is
/// that some writes are sent twice.
@NullMarked
package io.murmur.leaderless.antientropy.link;

import org.jspecify.annotations.NullMarked;
