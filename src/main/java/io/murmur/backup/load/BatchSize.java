package io.murmur.backup.load;

import java.util.concurrent.TimeUnit;

/// Chooses the number of keys in a batch of [KeyLoader], so that a load leaves room for other clients. Thread-safe.
///
/// The commands of other clients queue behind the batches in flight, and wait about as long as a batch does. The
/// fastest batch shows how long the network and the disks take. Batches shrink while they take much longer than that,
/// because more keys would only lengthen the queue. Otherwise they grow, so that a distant cluster stays busy.
///
/// Only the batches of the current and the previous *window* count, because later keys may belong to a more distant
/// namespace. The first batch of a window runs alone, so that the queue is not mistaken for the network.
final class BatchSize {

    /// The time that a batch may take beyond twice the time of the fastest one.
    private static final long QUEUE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);

    /// One batch changes the size by at most the size divided by this number.
    private static final int CHANGE_DIVISOR = 8;

    /// The number of batches in a window.
    private static final int WINDOW_BATCHES = 256;

    private final int keysMin;
    private final int keysMax;
    private volatile int keys;
    private int batchCount;
    private long fastestNanos = Long.MAX_VALUE;
    private long previousFastestNanos = Long.MAX_VALUE;

    BatchSize(int keysMin, int keysMax) {
        this.keysMin = keysMin;
        this.keysMax = keysMax;
        this.keys = keysMin;
    }

    int keys() {
        return keys;
    }

    /// Counts a batch that is about to be sent, and returns whether it must be the only one in flight.
    synchronized boolean beginBatch() {
        batchCount = (batchCount + 1) % WINDOW_BATCHES;
        if (batchCount != 0 || keysMin == keysMax) {
            return false;
        }
        previousFastestNanos = fastestNanos;
        fastestNanos = Long.MAX_VALUE;
        return true;
    }

    /// Records how long the cluster has taken for a batch.
    synchronized void record(long nanos) {
        fastestNanos = Math.min(fastestNanos, nanos);
        long current = keys;
        long change = current / CHANGE_DIVISOR;
        boolean hasQueued = nanos > 2 * Math.min(fastestNanos, previousFastestNanos) + QUEUE_NANOS_MAX;
        keys = Math.clamp(hasQueued ? current - change : current + change, keysMin, keysMax);
    }
}
