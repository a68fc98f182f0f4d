package io.murmur.storage.failure;

import java.util.concurrent.TimeUnit;

/// Limits the log messages about a problem that may last. The problem is logged when it begins, once an hour while it
/// lasts, and when it ends. Thread-safe.
public final class ProblemLogLimiter {

    private static final long REMINDER_NANOS = TimeUnit.HOURS.toNanos(1);
    /// The minimum time between two messages about a problem that comes and goes.
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// The change to log, if any.
    public enum Report {
        NONE,
        BEGAN,
        LASTS,
        ENDED
    }

    private boolean isReportedAsPresent;
    private boolean hasReported;
    private long lastReportNanos;

    /// Records whether the problem currently exists, and returns what to log.
    ///
    /// @param nowNanos the current monotonic time
    public synchronized Report update(boolean isPresent, long nowNanos) {
        long nanosSinceReport = nowNanos - lastReportNanos;
        // A change during the pause is not recorded. A later call reports it if it still holds.
        boolean shouldReportChange =
                isPresent != isReportedAsPresent && (!hasReported || nanosSinceReport >= PAUSE_NANOS);
        if (!shouldReportChange && !(isPresent && isReportedAsPresent && nanosSinceReport >= REMINDER_NANOS)) {
            return Report.NONE;
        }
        isReportedAsPresent = isPresent;
        hasReported = true;
        lastReportNanos = nowNanos;
        return !shouldReportChange ? Report.LASTS : isPresent ? Report.BEGAN : Report.ENDED;
    }
}
