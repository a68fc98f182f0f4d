package io.murmur.backup.move;

import java.util.concurrent.TimeUnit;

/// Decides when each key of a copy is due. A pure state machine, whose times are monotonic nanoseconds.
///
/// The lowest rate is an average since it was set. A copy that is ahead of it may thus almost stop, and one that has
/// lost time makes up for it.
final class CopySchedule {

    /// How far the copy may run ahead of its rate, or catch up with it.
    static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final double NANOS_PER_SECOND = 1e9;

    private long dueNanos;
    private long latestNanos;
    private long intervalNanosMax;

    CopySchedule(long nowNanos) {
        dueNanos = nowNanos;
        latestNanos = nowNanos;
    }

    /// Returns when the next key is due. Even a large key waits at most a second, because a Raft leader gives up a cut
    /// that is not read.
    ///
    /// @param seconds the time that the key takes at the rate that suits the clients
    long next(long nowNanos, double seconds, double keysPerSecondMin) {
        long interval = (long) (NANOS_PER_SECOND / Math.max(1, keysPerSecondMin));
        latestNanos = (interval == intervalNanosMax ? latestNanos : nowNanos) + interval;
        intervalNanosMax = interval;
        long waitNanos = Math.max(dueNanos - nowNanos, -SLACK_NANOS) + (long) (Math.min(1, seconds) * NANOS_PER_SECOND);
        dueNanos = nowNanos + Math.min(waitNanos, latestNanos - nowNanos);
        return dueNanos;
    }
}
