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
    private long reportedNanos;

    /// Records whether the problem currently exists, and returns what to log.
    ///
    /// @param nanos the current monotonic time
    public synchronized Report note(boolean isPresent, long nanos) {
        long since = nanos - reportedNanos;
        // A change during the pause is not recorded. A later call reports it if it still holds.
        boolean hasChanged = isPresent != isReportedAsPresent && (!hasReported || since >= PAUSE_NANOS);
        if (!hasChanged && !(isPresent && isReportedAsPresent && since >= REMINDER_NANOS)) {
            return Report.NONE;
        }
        isReportedAsPresent = isPresent;
        hasReported = true;
        reportedNanos = nanos;
        return !hasChanged ? Report.LASTS : isPresent ? Report.BEGAN : Report.ENDED;
    }
}
