package io.murmur.node.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.ring.Moves;

/// How fast replicas have moved, as this process has seen it in the running plan or else in the last one. Thread-safe.
final class MoveRate {

    private static final double NANOS_PER_SECOND = 1e9;

    private boolean isRunning;
    private int leftAtFirst;
    private long firstNanos;
    private double movesPerSecond;
    private double bytesPerSecond;

    /// Takes note of an epoch.
    ///
    /// @param replicaBytes about how much one move copies
    synchronized void note(FormedCluster formed, long replicaBytes, long nanos) {
        Planning.Plan plan = formed.planning().plan();
        if (plan == null || plan.isPaused()) {
            isRunning = false;
            return;
        }
        int left = Moves.left(formed.partitionMap(), plan.target());
        if (!isRunning || left > leftAtFirst) {
            isRunning = true;
            leftAtFirst = left;
            firstNanos = nanos;
        } else if (left < leftAtFirst && left > 0) {
            movesPerSecond = (leftAtFirst - left) * NANOS_PER_SECOND / Math.max(1, nanos - firstNanos);
            bytesPerSecond = movesPerSecond * replicaBytes;
        }
    }

    /// 0 if nothing has moved yet.
    synchronized double movesPerSecond() {
        return movesPerSecond;
    }

    /// 0 if nothing has moved yet.
    synchronized double bytesPerSecond() {
        return bytesPerSecond;
    }
}
