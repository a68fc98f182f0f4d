package io.murmur.server.redis.statistics;

import java.util.function.LongSupplier;

/// Measures how fast a counter grew between its last two samples. Thread-safe.
public final class Rate {

    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier counter;
    private boolean hasSample;
    private long lastNanos;
    private long lastValue;
    private volatile double perSecond;

    public Rate(LongSupplier counter) {
        this.counter = counter;
    }

    /// Takes a sample of the counter and updates the rate.
    ///
    /// @param nowNanos the current monotonic time
    public synchronized void sample(long nowNanos) {
        long value = counter.getAsLong();
        if (hasSample && nowNanos != lastNanos) {
            perSecond = (value - lastValue) * NANOS_PER_SECOND / (nowNanos - lastNanos);
        }
        hasSample = true;
        lastNanos = nowNanos;
        lastValue = value;
    }

    /// Returns the growth per second, or 0 before the second sample.
    public double perSecond() {
        return perSecond;
    }
}
