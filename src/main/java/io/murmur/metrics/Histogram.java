package io.murmur.metrics;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.LongSupplier;

/// A histogram of durations that is cheap enough to record every command several times. Not thread-safe.
///
/// A Micrometer timer shows the same series, but each of its recordings needs several atomic operations and reads the
/// clock twice. This class needs neither, so its owner can update several histograms under one lock.
final class Histogram {
    private static final long[] BOUNDS_NANOS = Arrays.stream(OperationMetrics.BUCKET_BOUNDS)
            .mapToLong(Duration::toNanos)
            .toArray();

    /// The maximum covers the current minute and the ones before it, this many in total.
    private static final int MINUTES = 3;

    private static final long NANOS_PER_MINUTE = 60_000_000_000L;

    /// The clock is read for a new maximum, and otherwise once for this number of durations.
    private static final int DURATIONS_PER_CLOCK_READ = 64;

    private final LongSupplier nanoClock;

    /// The last bucket counts the durations above all bounds.
    private final long[] buckets = new long[BOUNDS_NANOS.length + 1];

    private long count;

    /// A `long` would overflow within months, because concurrent commands add up faster than time passes.
    private double sumNanos;

    /// The maximum of `minute`, followed by those of the minutes before it.
    private final long[] maxNanos = new long[MINUTES];

    private long minute;

    /// The maximum since the clock was last read.
    private long undatedMaxNanos;

    Histogram(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.minute = Math.floorDiv(nanoClock.getAsLong(), NANOS_PER_MINUTE);
    }

    /// Records a duration, unless it is negative.
    void record(long nanos) {
        record(nanos, 1);
    }

    void record(long nanos, int times) {
        if (nanos < 0) {
            return;
        }
        int bucket = 0;
        while (bucket < BOUNDS_NANOS.length && nanos > BOUNDS_NANOS[bucket]) {
            bucket++;
        }
        buckets[bucket] += times;
        count += times;
        sumNanos += (double) nanos * times;
        undatedMaxNanos = Math.max(undatedMaxNanos, nanos);
        if (nanos > maxNanos[0] || count % DURATIONS_PER_CLOCK_READ < times) {
            updateMaximum();
        }
    }

    private void updateMaximum() {
        long currentMinute = Math.floorDiv(nanoClock.getAsLong(), NANOS_PER_MINUTE);
        int shift = Math.clamp(currentMinute - minute, 0, MINUTES);
        System.arraycopy(maxNanos, 0, maxNanos, shift, MINUTES - shift);
        Arrays.fill(maxNanos, 0, shift, 0);
        minute = currentMinute;
        maxNanos[0] = Math.max(maxNanos[0], undatedMaxNanos);
        undatedMaxNanos = 0;
    }

    long count() {
        return count;
    }

    long sumMicros() {
        return (long) (sumNanos / 1e3);
    }

    /// Adds the count of each bucket to `sums`, by the number of the bucket.
    void addBucketsTo(Map<Integer, Long> sums) {
        for (int bucket = 0; bucket < buckets.length; bucket++) {
            sums.merge(bucket, buckets[bucket], Long::sum);
        }
    }

    /// Adds the current values to a metric.
    ///
    /// @param labels the labels in the Prometheus text format, without braces
    void addTo(HistogramText text, String labels) {
        updateMaximum();
        long recentMaxNanos = Arrays.stream(maxNanos).max().orElseThrow();
        text.add(labels, BOUNDS_NANOS, buckets, sumNanos, recentMaxNanos);
    }
}
