package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.version.PartitionClock;

/// The clock of a replica, and the root of its Merkle tree at the same moment.
///
/// @param epoch the partition's epoch in the partition map
/// @param purgeEpoch a counter that rises with each purged key; 0 if this record only lists known dots
/// @param clock a copy of the clock, which never changes
public record ReplicaClock(int partition, long epoch, long root, long purgeEpoch, PartitionClock clock) {}
