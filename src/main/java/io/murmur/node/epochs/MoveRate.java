package io.murmur.node.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.ring.Moves;

/// Measures how fast replicas move. The rate is the one that this process has observed in the running plan, or
/// otherwise in the last plan. Thread-safe.
final class MoveRate {

    private static final double NANOS_PER_SECOND = 1e9;

    private boolean isRunning;
    private int remainingAtStart;
    private long startNanos;
    private double movesPerSecond;
    private double bytesPerSecond;

    /// Updates the rate with the progress in a new epoch.
    ///
    /// @param replicaBytes the approximate number of bytes that one move copies
    synchronized void update(FormedCluster formed, long replicaBytes, long nowNanos) {
        Planning.Plan plan = formed.planning().plan();
        if (plan == null || plan.isPaused()) {
            isRunning = false;
            return;
        }
        int remaining = Moves.remainingMoves(formed.partitionMap(), plan.target());
        // Start a new measurement when the plan starts or resumes, or when it has gained moves.
        if (!isRunning || remaining > remainingAtStart) {
            isRunning = true;
            remainingAtStart = remaining;
            startNanos = nowNanos;
        } else if (remaining < remainingAtStart && remaining > 0) {
            movesPerSecond = (remainingAtStart - remaining) * NANOS_PER_SECOND / Math.max(1, nowNanos - startNanos);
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
