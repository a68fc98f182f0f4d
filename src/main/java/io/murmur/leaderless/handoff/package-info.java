/// Brings home what a node keeps of partitions it does not own: in a sloppy namespace it stood in for replicas that
/// could not be reached (`src/docs/design-replication.md`, "Sloppy quorums").
///
/// What is not here: who stands in, and when (`cluster.ring`, `leaderless.operation.quorum`).
@NullMarked
package io.murmur.leaderless.handoff;

import org.jspecify.annotations.NullMarked;
