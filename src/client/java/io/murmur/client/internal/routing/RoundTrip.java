package io.murmur.client.internal.routing;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/// Estimates the round-trip time of one link from probes. Mutable.
///
/// The estimate is the shortest of the recent samples, so that a busy node does not appear to be far away. It ignores
/// a small rise, so that jitter does not change routes.
final class RoundTrip {

    /// The difference below which two ways count as equally fast.
    static final long MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /// The number of recent samples. They cover four seconds.
    private static final int SAMPLES = 16;

    private static final long CHANGE_NANOS_MIN = TimeUnit.MICROSECONDS.toNanos(500);
    private static final int RISE_DIVISOR = 10;

    private final long[] samples = new long[SAMPLES];
    private int nextIndex;
    private long nanos;

    RoundTrip() {
        Arrays.fill(samples, Long.MAX_VALUE);
    }

    /// Returns the estimate, or 0 before the first sample.
    long nanos() {
        return nanos;
    }

    void record(long sampleNanos) {
        samples[nextIndex] = sampleNanos;
        nextIndex = (nextIndex + 1) % SAMPLES;
        nanos = steady(nanos, Arrays.stream(samples).min().orElseThrow());
    }

    /// Returns the measured time if it clearly differs from the current one, and otherwise the current time. Noise
    /// only ever adds to a measurement, so a fall needs less evidence than a rise.
    static long steady(long currentNanos, long measuredNanos) {
        long toleranceNanos = measuredNanos < currentNanos
                ? CHANGE_NANOS_MIN
                : Math.max(CHANGE_NANOS_MIN, currentNanos / RISE_DIVISOR);
        return Math.abs(measuredNanos - currentNanos) > toleranceNanos ? measuredNanos : currentNanos;
    }
}
