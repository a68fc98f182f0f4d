package io.murmur.server.redis.move;

import java.util.concurrent.TimeUnit;

/// The mean latency of the writes of this node's clients, by which the mover chooses its rate. Thread-safe.
public final class WriteLatency {

    private long totalNanos;
    private long writes;

    /// Records writes that have each taken this long.
    public synchronized void add(long nanos, int count) {
        totalNanos += nanos * count;
        writes += count;
    }

    /// Returns the mean of the writes since the last call, or 0 if there were none.
    synchronized long takeMeanMicros() {
        long meanNanos = writes == 0 ? 0 : totalNanos / writes;
        totalNanos = 0;
        writes = 0;
        return TimeUnit.NANOSECONDS.toMicros(meanNanos);
    }
}
