package io.murmur.backup.load;

import java.util.concurrent.TimeUnit;

/// Chooses the number of keys in a batch of [KeyLoader], so that a load leaves room for other clients. Thread-safe.
///
/// The commands of other clients queue behind the batches in flight, and wait about as long as a batch does. The
/// fastest batch shows how long the network and the disks take. Batches shrink while they take much longer than that,
/// because more keys would only lengthen the queue. Otherwise they grow, so that a distant cluster stays busy.
final class BatchSize {

    /// The time that a batch may take beyond twice the time of the fastest one.
    private static final long QUEUE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);

    /// One batch changes the size by at most the size divided by this number.
    private static final int CHANGE_DIVISOR = 8;

    private final int keysMin;
    private final int keysMax;
    private volatile int keys;
    private long fastestNanos = Long.MAX_VALUE;

    BatchSize(int keysMin, int keysMax) {
        this.keysMin = keysMin;
        this.keysMax = keysMax;
        this.keys = keysMin;
    }

    int keys() {
        return keys;
    }

    /// Records how long the cluster has taken for a batch.
    synchronized void record(long nanos) {
        fastestNanos = Math.min(fastestNanos, nanos);
        long current = keys;
        long change = current / CHANGE_DIVISOR;
        boolean hasQueued = nanos > 2 * fastestNanos + QUEUE_NANOS_MAX;
        keys = Math.clamp(hasQueued ? current - change : current + change, keysMin, keysMax);
    }
}
