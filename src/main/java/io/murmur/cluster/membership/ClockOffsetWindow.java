package io.murmur.cluster.membership;

import io.murmur.machine.Now;

/// Measures how far this node's wall clock is ahead of a peer's. It uses the smallest difference in a recent time
/// window, because network delays only increase the difference.
///
/// A sample is the difference between the peer's wall clock and this node's monotonic clock. A jump of this node's
/// wall clock therefore takes effect at once. There are two buckets, each for half of the window.
///
/// The first samples after a silence are unreliable, because messages may have been delayed for the whole length of a
/// network partition. The difference therefore counts as known only half a window after the first sample.
final class ClockOffsetWindow {

    private static final long NONE = Long.MAX_VALUE;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long bucketNanos;
    private long bucketStartNanos;
    private long firstSampleNanos;
    private long currentMinimum = NONE;
    private long previousMinimum = NONE;
    /// The last known difference, which is kept while the peer is silent. Until a difference is known, it is the
    /// minimum of the first samples.
    private long lastOffsetMillis = NONE;
    private boolean wasKnown;

    ClockOffsetWindow(long windowMillis) {
        this.bucketNanos = windowMillis * NANOS_PER_MILLI / 2;
    }

    /// Discards the samples, because the peer has a new process that may run on another machine.
    void clear() {
        currentMinimum = NONE;
        previousMinimum = NONE;
    }

    void addSample(long peerWallMillis, Now now) {
        rotateBuckets(now);
        if (isEmpty()) {
            firstSampleNanos = now.nanos();
        }
        currentMinimum = Math.min(currentMinimum, monotonicMillis(now.nanos()) - peerWallMillis);
        lastOffsetMillis = wasKnown ? lastOffsetMillis : Math.min(lastOffsetMillis, currentMinimum);
    }

    boolean isKnown(Now now) {
        rotateBuckets(now);
        return !isEmpty() && now.nanos() - firstSampleNanos >= bucketNanos;
    }

    private boolean isEmpty() {
        return Math.min(currentMinimum, previousMinimum) == NONE;
    }

    /// Returns how far this node's clock is ahead, in milliseconds. May be called only while [#isKnown] is true.
    long leadMillis(Now now) {
        rotateBuckets(now);
        // (own wall clock - own monotonic clock) + (own monotonic clock - peer's wall clock)
        return now.ownMillis() - monotonicMillis(now.nanos()) + Math.min(currentMinimum, previousMinimum);
    }

    boolean hasEverSampled() {
        return lastOffsetMillis != NONE;
    }

    /// Returns the best estimate of how far this node's clock is ahead, even if the peer is silent. It requires at
    /// least one sample. Must be called regularly, because it stores the estimate for later calls.
    long lastLeadMillis(Now now) {
        if (isKnown(now)) {
            wasKnown = true;
            lastOffsetMillis = Math.min(currentMinimum, previousMinimum);
        }
        return now.ownMillis() - monotonicMillis(now.nanos()) + lastOffsetMillis;
    }

    private void rotateBuckets(Now now) {
        long ageNanos = now.nanos() - bucketStartNanos;
        if (isEmpty() || ageNanos >= bucketNanos) {
            // After a whole window, even the current bucket is too old to keep.
            previousMinimum = ageNanos < 2 * bucketNanos ? currentMinimum : NONE;
            currentMinimum = NONE;
            bucketStartNanos = now.nanos();
        }
    }

    static long monotonicMillis(long nanos) {
        return Math.floorDiv(nanos, NANOS_PER_MILLI);
    }
}
