package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.version.PartitionClock;

/// The clock of a replica, and the root of its Merkle tree at the same moment.
///
/// @param epoch the partition's epoch in the partition map
/// @param purgeEpoch a counter that rises with each purged key; 0 if this record only lists known dots
/// @param clock a copy of the clock, which never changes
public record ReplicaClock(int partition, long epoch, long root, long purgeEpoch, PartitionClock clock) {

    /// A purge epoch that no replica has. With it, a replica rejects fetched objects that it has seen purged.
    public static final long OUTDATED_PURGE_EPOCH = -2;

    public ReplicaClock withOutdatedPurgeEpoch() {
        return new ReplicaClock(partition, epoch, root, OUTDATED_PURGE_EPOCH, clock);
    }
}
