package io.murmur.node.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.Moves;

/// Measures how fast replicas move. The rate is the one that this process has observed in the running plan, or
/// otherwise in the last plan. Thread-safe.
final class MoveRate {

    private static final double NANOS_PER_SECOND = 1e9;

    // The rate is outdated if no move has ended for this time, and for the time of this number of average moves.
    private static final double OUTDATED_SECONDS = 15;
    private static final double OUTDATED_MOVES = 20;

    private boolean isRunning;
    private int remainingAtStart;
    private long startNanos;
    private int lastRemaining;
    private long lastMoveNanos;
    private double movesPerSecond;
    private double bytesPerSecond;

    /// Updates the rate with the progress in a new epoch.
    ///
    /// @param replicaBytes the approximate number of bytes that one move copies
    synchronized void update(FormedCluster formed, long replicaBytes, long nowNanos) {
        Planning.Plan plan = formed.planning().plan();
        if (plan == null && isRunning && formed.planning().outcome().startsWith(Steps.DONE)) {
            // The last move can end in the same epoch as the plan.
            update(0, replicaBytes, nowNanos);
        }
        if (plan == null || plan.isPaused()) {
            isRunning = false;
        } else {
            update(Moves.remainingMoves(formed.partitionMap(), plan.target()), replicaBytes, nowNanos);
        }
    }

    synchronized void update(int remaining, long replicaBytes, long nowNanos) {
        if (isRunning && remaining == lastRemaining) {
            return;
        }
        lastRemaining = remaining;
        lastMoveNanos = nowNanos;
        // Start a new measurement when the plan starts or resumes, or when it has gained moves.
        if (!isRunning || remaining > remainingAtStart) {
            isRunning = true;
            remainingAtStart = remaining;
            startNanos = nowNanos;
        } else if (remaining < remainingAtStart) {
            movesPerSecond = (remainingAtStart - remaining) * NANOS_PER_SECOND / Math.max(1, nowNanos - startNanos);
            bytesPerSecond = movesPerSecond * replicaBytes;
        }
    }

    /// Returns whether the running moves take far longer than the rate predicts. A `raft` namespace with one group
    /// does that, because all its data belongs to a single move.
    synchronized boolean isOutdated(long nowNanos) {
        double seconds = (nowNanos - lastMoveNanos) / NANOS_PER_SECOND;
        return isRunning
                && lastRemaining > 0
                && seconds > OUTDATED_SECONDS
                && seconds * movesPerSecond > OUTDATED_MOVES;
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
