/// Watches whether this node's Raft and Paxos replicas can serve.
///
/// [DiskWatch] pauses the replicas while the disk is full, [DamageRepair] replaces corrupt files, and [CatchUp]
/// reports when the replicas are up to date after a start.
@NullMarked
package io.murmur.shard.health;

import org.jspecify.annotations.NullMarked;
