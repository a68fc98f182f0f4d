package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.version.PartitionClock;

/// The clock of a replica, and the root of its Merkle tree at the same moment.
///
/// @param epoch of the partition in the partition map
/// @param purgeEpoch rises with each purged key; 0 if this is only a list of known dots
/// @param clock a copy that never changes
public record ReplicaClock(int partition, long epoch, long root, long purgeEpoch, PartitionClock clock) {}
