package io.murmur.load.latency;

/// A period in the time of [System#nanoTime].
record Window(long fromNanos, long untilNanos) {

    /// Returns the period that ends now.
    static Window since(long fromNanos) {
        return new Window(fromNanos, System.nanoTime());
    }

    boolean contains(long nanos) {
        return nanos >= fromNanos && nanos < untilNanos;
    }

    double seconds() {
        return (untilNanos - fromNanos) / 1e9;
    }
}
