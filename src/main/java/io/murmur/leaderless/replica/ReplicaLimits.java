package io.murmur.leaderless.replica;

/// The limits of a replica.
///
/// @param leaseSize the number of event counters that a replica reserves at a time. A crash skips at most this number
///     of counters
/// @param windowSize the number of operation ids that are remembered per partition
/// @param siblingsMax the maximum number of siblings of a key. A write that would exceed it is refused
/// @param clockGuardMillis how far a received timestamp may be ahead of the local clock and still advance the hybrid
///     clock
/// @param elementsMax the maximum number of elements of a collection. A write that would exceed it is refused
public record ReplicaLimits(long leaseSize, int windowSize, int siblingsMax, long clockGuardMillis, int elementsMax) {

    public static final ReplicaLimits DEFAULT = new ReplicaLimits(10_000, 256, 100, 500, 10_000);
}
