/// Hinted handoff: delivers the data that a node stores for partitions that it does not own. In a sloppy namespace,
/// such a fallback node accepts writes for replicas that are unreachable (`src/docs/internals/replication.md`, "Sloppy
/// quorums"). The entry point is [HandoffMachine]. Fallback nodes are chosen in `cluster.ring` and
/// `leaderless.operation.quorum`.
///
/// After pushing all keys, the fallback node tells the replicas that none of its events are missing. A majority must
/// receive this notice, not counting a leaving replica. The notice excludes events whose rows the fallback node has
/// already dropped, because the replica may lack them. After a restart, the fallback node does not know which events
/// these are, and relies on the replica that knows the most events.
@NullMarked
package io.murmur.leaderless.handoff;

import org.jspecify.annotations.NullMarked;
