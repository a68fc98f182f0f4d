package io.murmur.load.latency;

import java.util.ArrayList;
import java.util.List;

/// The requests of a [SmallClient]. Thread-safe.
final class Samples {

    /// The latencies of the requests that were due in some periods, including those that failed.
    ///
    /// @param error the first error or wrong reply; empty if there was none
    record Seen(int requests, double p50Millis, double p99Millis, double maxMillis, String error) {

        boolean isValid() {
            return requests > 0 && error.isEmpty();
        }

        /// Returns the verdict for a table.
        String verdict(double limitMillis) {
            if (!isValid()) {
                return "NO RESULT " + error;
            }
            return isWithin(limitMillis) ? "reached" : "MISSED";
        }

        boolean isWithin(double limitMillis) {
            return isValid() && p99Millis <= limitMillis;
        }
    }

    private record Sample(long dueNanos, long latencyNanos, String error) {}

    private final List<Sample> samples = new ArrayList<>();

    synchronized void add(long dueNanos, long doneNanos, String error) {
        samples.add(new Sample(dueNanos, doneNanos - dueNanos, error));
    }

    /// A request belongs to the period in which it was due, however late its reply was.
    synchronized Seen in(List<Window> windows) {
        List<Sample> chosen = dueIn(windows);
        long[] sorted = chosen.stream().mapToLong(Sample::latencyNanos).sorted().toArray();
        String error = chosen.stream()
                .map(Sample::error)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        return new Seen(sorted.length, millis(sorted, 50), millis(sorted, 99), millis(sorted, 100), error);
    }

    synchronized long countFasterThan(double millis, List<Window> windows) {
        return dueIn(windows).stream()
                .filter(sample -> sample.latencyNanos() < millis * 1e6)
                .count();
    }

    private List<Sample> dueIn(List<Window> windows) {
        return samples.stream()
                .filter(sample -> windows.stream().anyMatch(window -> window.contains(sample.dueNanos())))
                .toList();
    }

    private static double millis(long[] sortedNanos, int percentile) {
        return sortedNanos.length == 0
                ? Double.NaN
                : sortedNanos[Math.ceilDiv(sortedNanos.length * percentile, 100) - 1] / 1e6;
    }
}
