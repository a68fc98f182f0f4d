package io.murmur.metrics;

/// Computes the average rate of a counter over its most recent samples. With one sample per second, the window is ten
/// seconds. Thread-safe.
final class RateWindow {

    /// Eleven samples span ten intervals.
    private static final int SAMPLES = 11;
    private static final double NANOS_PER_SECOND = 1e9;

    private final long[] sampleNanos = new long[SAMPLES];
    private final long[] values = new long[SAMPLES];
    private int sampleCount;

    /// Adds a sample. If the window is full, the sample replaces the oldest one.
    ///
    /// @param nowNanos the current monotonic time
    synchronized void sample(long nowNanos, long value) {
        int slot = sampleCount % SAMPLES;
        sampleNanos[slot] = nowNanos;
        values[slot] = value;
        // To avoid overflow, the count wraps from `2 * SAMPLES` back to `SAMPLES`. A count of at least `SAMPLES`
        // means that all slots are filled.
        sampleCount = sampleCount == 2 * SAMPLES - 1 ? SAMPLES : sampleCount + 1;
    }

    /// Returns the average growth per second, or 0 until there are two samples with different times.
    synchronized double perSecond() {
        if (sampleCount < 2) {
            return 0;
        }
        int newest = (sampleCount - 1) % SAMPLES;
        // In a full ring buffer, the oldest sample is in the slot that is written next.
        int oldest = sampleCount < SAMPLES ? 0 : sampleCount % SAMPLES;
        long spanNanos = sampleNanos[newest] - sampleNanos[oldest];
        return spanNanos <= 0 ? 0 : (values[newest] - values[oldest]) * NANOS_PER_SECOND / spanNanos;
    }
}
