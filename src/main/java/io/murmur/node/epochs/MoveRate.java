package io.murmur.node.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.ring.Moves;

/// Measures how fast replicas move. The rate is the one that this process has observed in the running plan, or
/// otherwise in the last plan. Thread-safe.
final class MoveRate {

    private static final double NANOS_PER_SECOND = 1e9;

    private boolean isRunning;
    private int leftAtFirst;
    private long firstNanos;
    private double movesPerSecond;
    private double bytesPerSecond;

    /// Updates the rate with the progress in a new epoch.
    ///
    /// @param replicaBytes the approximate number of bytes that one move copies
    synchronized void update(FormedCluster formed, long replicaBytes, long nanos) {
        Planning.Plan plan = formed.planning().plan();
        if (plan == null || plan.isPaused()) {
            isRunning = false;
            return;
        }
        int left = Moves.left(formed.partitionMap(), plan.target());
        // Start a new measurement when the plan starts or resumes, or when it has gained moves.
        if (!isRunning || left > leftAtFirst) {
            isRunning = true;
            leftAtFirst = left;
            firstNanos = nanos;
        } else if (left < leftAtFirst && left > 0) {
            movesPerSecond = (leftAtFirst - left) * NANOS_PER_SECOND / Math.max(1, nanos - firstNanos);
            bytesPerSecond = movesPerSecond * replicaBytes;
        }
    }

    /// Returns the completed moves per second, or 0 if no move has been observed yet.
    synchronized double movesPerSecond() {
        return movesPerSecond;
    }

    /// Returns the copied bytes per second, or 0 if no move has been observed yet.
    synchronized double bytesPerSecond() {
        return bytesPerSecond;
    }
}
