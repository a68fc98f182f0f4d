package io.murmur.lab.proxy;

/// The bandwidth of one direction of a link, which all its connections share. The link sends bytes in the order in
/// which they arrive. Thread-safe.
final class Bottleneck {

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private volatile long bytesPerSecond = FaultProxy.UNLIMITED;

    /// When the link has sent all bytes that it has accepted.
    private long busyUntilNanos;

    Bottleneck(long nowNanos) {
        this.busyUntilNanos = nowNanos;
    }

    long rate() {
        return bytesPerSecond;
    }

    void setRate(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /// Accepts `count` bytes, and returns how long it takes until the link has sent the last of them.
    long occupy(int count, long nowNanos) {
        long rate = bytesPerSecond;
        if (rate == FaultProxy.UNLIMITED) {
            return 0;
        }
        synchronized (this) {
            busyUntilNanos = nowNanos + Math.max(0, busyUntilNanos - nowNanos) + count * NANOS_PER_SECOND / rate;
            return busyUntilNanos - nowNanos;
        }
    }
}
