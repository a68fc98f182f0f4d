package io.murmur.leaderless.replica;

import io.murmur.leaderless.rows.RowLimits;
/// The limits of a replica.
///
/// @param leaseSize the number of event counters that a replica reserves at a time. A crash skips at most this number
///     of counters
/// @param windowSize the number of operation ids that are remembered per partition
/// @param siblingsMax the maximum number of siblings of a key. A write that would exceed it is refused
/// @param clockGuardMillis how far a received timestamp may be ahead of the local clock and still advance the hybrid
///     clock
/// @param elementsMax the maximum number of elements of a collection without rows
/// @param repair depends on the heap, so it is set by the node instead of the configuration

public record ReplicaLimits(
        long leaseSize,
        int windowSize,
        int siblingsMax,
        long clockGuardMillis,
        int elementsMax,
        RowLimits rows,
        RepairLimit repair) {

    public static final ReplicaLimits DEFAULT = new ReplicaLimits(10_000, 256, 100, 500, 10_000, RowLimits.DEFAULT);

    public ReplicaLimits(
            long leaseSize, int windowSize, int siblingsMax, long clockGuardMillis, int elementsMax, RowLimits rows) {
        this(leaseSize, windowSize, siblingsMax, clockGuardMillis, elementsMax, rows, RepairLimit.NONE);
    }

    /// Creates the limits of a replica that makes no collection large.
    public ReplicaLimits(long leaseSize, int windowSize, int siblingsMax, long clockGuardMillis, int elementsMax) {
        this(leaseSize, windowSize, siblingsMax, clockGuardMillis, elementsMax, RowLimits.above(0));
    }

    public ReplicaLimits with(RepairLimit other) {
        return new ReplicaLimits(leaseSize, windowSize, siblingsMax, clockGuardMillis, elementsMax, rows, other);
    }
}
