package io.murmur.cluster.load;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Cuts the counters of this process into [Interval]s. Not thread-safe.
///
/// An interval ends when the cluster's time reaches a multiple of ten seconds, so that all nodes measure the same
/// periods. Its length is measured on the monotonic clock. A period that a start, a pause or a jump of the time has
/// made much shorter or longer is dropped.
final class IntervalRecorder {

    /// @param number the cluster's time divided by the usual length of an interval
    private record Reading(long millis, long number, RequestCounts counts) {}

    private @Nullable Reading last;

    /// Returns the interval that has just ended, if any. The counters are read only between two intervals.
    @Nullable
    Interval record(long nowMillis, long wallMillis, int members, Supplier<RequestCounts> counters) {
        Reading start = last;
        long number = Math.floorDiv(wallMillis, Interval.MILLIS);
        if (start != null && start.number() == number) {
            return null;
        }
        RequestCounts counts = counters.get();
        last = new Reading(nowMillis, number, counts);
        if (start == null || !Interval.isUsable(nowMillis - start.millis())) {
            return null;
        }
        return Interval.of(nowMillis, (int) (nowMillis - start.millis()), members, counts.minus(start.counts()));
    }
}
