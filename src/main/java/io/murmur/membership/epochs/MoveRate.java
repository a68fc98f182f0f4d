package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.Moves;
import java.util.List;
import java.util.stream.Stream;

/// Measures how fast replicas move. The rate is the one that this process has observed in the running plan, or
/// otherwise in the last plan. Thread-safe.
final class MoveRate {

    private static final double NANOS_PER_SECOND = 1e9;

    // A move is long if it has been the oldest for this time, and for this multiple of the time of an average move.
    private static final double LONG_SECONDS = 15;
    private static final double LONG_FACTOR = 2;

    private boolean isRunning;
    private int remainingAtStart;
    private long startNanos;
    private int lastRemaining;
    private long oldestMoveEpoch;
    private long oldestSinceNanos;
    private int concurrentMoves;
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
            List<Long> startEpochs = formed.partitionMap().replicaSets().stream()
                    .flatMap(replicaSet -> Stream.ofNullable(replicaSet.move()))
                    .map(Move::startEpoch)
                    .toList();
            watchMoves(startEpochs, nowNanos);
        }
    }

    synchronized void update(int remaining, long replicaBytes, long nowNanos) {
        if (isRunning && remaining == lastRemaining) {
            return;
        }
        lastRemaining = remaining;
        // Start a new measurement when the plan starts or resumes, or when it has gained moves.
        if (!isRunning || remaining > remainingAtStart) {
            isRunning = true;
            remainingAtStart = remaining;
            startNanos = nowNanos;
            oldestSinceNanos = nowNanos;
            concurrentMoves = 0;
        } else if (remaining < remainingAtStart) {
            movesPerSecond = (remainingAtStart - remaining) * NANOS_PER_SECOND / Math.max(1, nowNanos - startNanos);
            bytesPerSecond = movesPerSecond * replicaBytes;
        }
    }

    /// Records the moves that are under way, by the epochs in which they began.
    synchronized void watchMoves(List<Long> startEpochs, long nowNanos) {
        long oldest = startEpochs.stream().min(Long::compare).orElse(0L);
        oldestSinceNanos = oldest == oldestMoveEpoch ? oldestSinceNanos : nowNanos;
        oldestMoveEpoch = oldest;
        concurrentMoves = Math.max(concurrentMoves, startEpochs.size());
    }

    /// Returns whether a move takes far longer than the others, so that the rate predicts nothing. A `raft` namespace
    /// with one group does that, because all its data belongs to a single move.
    synchronized boolean hasLongMove(long nowNanos) {
        double seconds = (nowNanos - oldestSinceNanos) / NANOS_PER_SECOND;
        // By Little's law, an average move lasts concurrentMoves / movesPerSecond.
        return isRunning
                && oldestMoveEpoch > 0
                && seconds > LONG_SECONDS
                && seconds * movesPerSecond > LONG_FACTOR * concurrentMoves;
    }

    /// Returns whether the rate describes the running plan. It does not before the first move has ended, or during a
    /// long move.
    synchronized boolean isRepresentative(long nowNanos) {
        return isRunning && lastRemaining < remainingAtStart && !hasLongMove(nowNanos);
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
