package io.murmur.load.faults;

import io.murmur.load.history.Event;
import java.util.List;
import java.util.Locale;

/// The latencies of the operations in a time interval. An operation without a reply counts until its client stopped
/// waiting.
record Latency(int operations, double medianMillis, double p99Millis, double longestMillis) {

    private static final double NANOS_PER_MILLI = 1e6;

    /// Computes the latencies of the operations that were in flight at any moment of the interval.
    static Latency of(List<Event> events, long fromNanos, long untilNanos) {
        double[] millis = events.stream()
                .filter(event -> event.endNanos() >= fromNanos && event.beginNanos() <= untilNanos)
                .mapToDouble(event -> (event.endNanos() - event.beginNanos()) / NANOS_PER_MILLI)
                .sorted()
                .toArray();
        return new Latency(millis.length, percentile(millis, 50), percentile(millis, 99), percentile(millis, 100));
    }

    private static double percentile(double[] sorted, int percent) {
        return sorted.length == 0 ? Double.NaN : sorted[(int) Math.ceilDiv((long) sorted.length * percent, 100) - 1];
    }

    /// Returns whether p99 is at most `ratio` times the p99 of `before`. Returns false if either has no operations.
    boolean isWithin(double ratio, Latency before) {
        return p99Millis <= ratio * before.p99Millis;
    }

    /// Formats the figures for a report, compared with `before`.
    String beside(Latency before) {
        return String.format(
                Locale.ROOT,
                "%d operations, p50 %.1f ms, p99 %.1f ms (%.2f times that before), longest %.0f ms",
                operations,
                medianMillis,
                p99Millis,
                p99Millis / before.p99Millis,
                longestMillis);
    }
}
