package io.murmur.shard.raft;

import io.murmur.machine.Now;

/// Limits the rate at which the leaders on one node begin handovers. Used only on the shard's thread.
///
/// Each handover pauses its group for a few round trips. If all groups paused at once, every client would wait, and
/// the elections would delay each other. At this pace, the 256 groups of a namespace move in under two seconds.
final class HandoverPace {

    private static final int HANDOVERS_PER_PERIOD = 16;
    private static final int PERIOD_MILLIS = 100;

    private int begunCount;
    private long periodEndNanos;

    /// Returns whether another handover may begin now, and counts it if so.
    boolean tryBegin(Now now) {
        if (begunCount == 0 || now.hasReached(periodEndNanos)) {
            begunCount = 0;
            periodEndNanos = now.nanosAfterMillis(PERIOD_MILLIS);
        }
        return ++begunCount <= HANDOVERS_PER_PERIOD;
    }
}
