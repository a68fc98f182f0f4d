package io.murmur.membership.epochs;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Notices that the moves to this node take long, and says what they wait for. Not thread-safe.
public final class MoveWatch {
    private static final long REPORT_SECONDS = 30;

    private Map<Integer, Long> unfinished = Map.of();
    /// Whether the last check found nothing to wait for. No check runs between two plans, so the timer must restart
    /// after such a check.
    private boolean wasIdle = true;

    private long sinceNanos;
    private long reports;

    /// Returns a line for the log whenever another 30 s have passed without the end of a stage, and otherwise null.
    ///
    /// @param moving the epoch of each partition in which this node must catch up
    /// @param done those of them in which all protocols have caught up
    /// @param leaderless what the leaderless keys wait for, or null if they have arrived
    @Nullable
    public String check(Map<Integer, Long> moving, Set<Integer> done, @Nullable String leaderless, long nanos) {
        Map<Integer, Long> left = new TreeMap<>(moving);
        left.keySet().removeAll(done);
        boolean isIdle = left.isEmpty() && leaderless == null;
        if (wasIdle || isIdle || !left.equals(unfinished)) {
            unfinished = left;
            sinceNanos = nanos;
            reports = 0;
        }
        wasIdle = isIdle;
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos - sinceNanos);
        if (seconds / REPORT_SECONDS <= reports) {
            return null;
        }
        reports = seconds / REPORT_SECONDS;
        return "No move to this node has finished a stage for " + seconds + " s: "
                + (leaderless != null
                        ? leaderless
                        : "partition " + left.keySet().iterator().next()
                                + " waits for rows from the leaders of its groups");
    }
}
