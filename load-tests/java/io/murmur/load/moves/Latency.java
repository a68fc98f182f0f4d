package io.murmur.load.moves;

import io.murmur.load.history.Event;
import java.util.List;
import java.util.Locale;

/// How long the operations of some time took. Those without an answer count until their client gave up.
record Latency(int operations, double medianMillis, double p99Millis, double longestMillis) {

    private static final double NANOS_PER_MILLI = 1e6;

    /// Of the operations that were under way at any moment of that time.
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

    /// Whether p99 is at most `ratio` times that of `before`; false if either has no operations.
    boolean isWithin(double ratio, Latency before) {
        return p99Millis <= ratio * before.p99Millis;
    }

    /// The figures for a report.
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
