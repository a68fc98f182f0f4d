package io.murmur.lab.proxy;

/// Measures how much later than intended the delayed messages are forwarded. Thread-safe.
public final class DelayError {

    private static final double NANOS_PER_MILLI = 1e6;

    private long sumNanos;
    private long count;

    /// @param lateNanos negative if the message was early
    synchronized void add(long lateNanos) {
        sumNanos += lateNanos;
        count++;
    }

    public synchronized void reset() {
        sumNanos = 0;
        count = 0;
    }

    /// Returns the mean error of a round trip since the last reset, or 0 if no message was delayed. It is negative if
    /// the messages were early.
    public synchronized double meanRoundTripMillis() {
        return count == 0 ? 0 : 2 * sumNanos / NANOS_PER_MILLI / count;
    }
}
