package io.murmur.leaderless.operation;

import io.murmur.machine.Now;

/// Decides whether a program waits for the rest of a write that has reached the local replica in part.
///
/// Each round pulls rows from all reachable replicas. The program waits, up to its timeout, as long as one of them
/// has rows that the local replica lacks. It does not wait for a silent replica, because the rest of the write may
/// be on a node that has failed.
final class WholeWriteWait {
    private int runningPulls;
    private boolean needsRound = true;
    private long deadlineNanos;

    /// Returns whether the program must still wait if it finds a part of a write.
    boolean continues(Now now) {
        return needsRound || (isPulling() && !now.hasReached(deadlineNanos));
    }

    /// Returns whether the caller must start the pulls of another round.
    boolean beginRound(int pulls, int remainingMillis, Now now) {
        if (!needsRound) {
            return false;
        }
        deadlineNanos = now.nanosAfterMillis(Math.min(RowSync.CATCH_UP_MILLIS_MAX, remainingMillis / 2));
        runningPulls = pulls;
        needsRound = false;
        return true;
    }

    void end() {
        needsRound = false;
    }

    /// Records that a pull has found a replica with rows that the local replica lacks.
    void onRowsFound() {
        needsRound = true;
    }

    void onPulled() {
        runningPulls--;
    }

    boolean isPulling() {
        return runningPulls > 0;
    }
}
