package io.murmur.storage.failure;

import java.util.concurrent.TimeUnit;

/// Limits the log messages about a problem that may last. The problem is logged when it begins, once an hour while it
/// lasts, and when it ends. Thread-safe.
public final class LastingTrouble {

    private static final long REMINDER_NANOS = TimeUnit.HOURS.toNanos(1);
    /// The minimum time between two messages about a problem that comes and goes.
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// The change to log, if any.
    public enum News {
        NONE,
        BEGAN,
        LASTS,
        ENDED
    }

    private boolean isKnown;
    private boolean hasTold;
    private long toldNanos;

    /// Records whether the problem currently exists, and returns what to log.
    ///
    /// @param nanos the current monotonic time
    public synchronized News note(boolean isThere, long nanos) {
        long since = nanos - toldNanos;
        boolean isNews = isThere != isKnown && (!hasTold || since >= PAUSE_NANOS);
        if (!isNews && !(isThere && isKnown && since >= REMINDER_NANOS)) {
            return News.NONE;
        }
        isKnown = isThere;
        hasTold = true;
        toldNanos = nanos;
        return !isNews ? News.LASTS : isThere ? News.BEGAN : News.ENDED;
    }
}
