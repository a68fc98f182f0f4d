package io.murmur.leaderless.operation;

import io.murmur.machine.Now;

/// Limits how long a program waits for the rest of a write that has reached the local replica in part. The rest may be
/// on a node that has failed.
///
/// Each round pulls from all reachable replicas. Another round may follow one that has brought rows, because a part of
/// the next write can arrive meanwhile.
final class WholeWriteWait {

    private static final int ROUNDS_MAX = 3;

    private int rounds;
    private int runningPulls;
    private boolean hasProgressed;
    private long deadlineNanos;

    /// Returns whether the program must still wait if it finds a part of a write.
    boolean continues(Now now) {
        return rounds == 0
                || (!now.hasReached(deadlineNanos) && (isPulling() || (hasProgressed && rounds < ROUNDS_MAX)));
    }

    /// Returns whether the caller must start the pulls of another round.
    boolean beginRound(int pulls, int remainingMillis, Now now) {
        if (!continues(now)) {
            return false;
        }
        if (rounds == 0) {
            deadlineNanos = now.nanosAfterMillis(Math.min(RowSync.CATCH_UP_MILLIS_MAX, remainingMillis / 2));
        }
        rounds++;
        runningPulls = pulls;
        hasProgressed = false;
        return true;
    }

    void end() {
        rounds = ROUNDS_MAX;
    }

    void onPulled(boolean hasTransferred) {
        runningPulls--;
        hasProgressed |= hasTransferred;
    }

    boolean isPulling() {
        return runningPulls > 0;
    }
}
