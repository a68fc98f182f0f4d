package io.murmur.cluster.membership;

import io.murmur.machine.Now;

/// Measures how far this node's wall clock is ahead of a peer's. It uses the smallest difference in a recent time
/// window, because network delays only increase the difference.
///
/// A sample is the difference between the peer's wall clock and this node's monotonic clock. A jump of this node's
/// wall clock therefore takes effect at once. There are two buckets, each for half of the window.
///
/// A single sample may be late by any amount, so the result never depends on the samples of one moment:
///
/// - Only a new sample ends a bucket. Otherwise the last heartbeat before a silence would be left alone in the window.
///   All samples expire together, after a silence of a whole window.
/// - The first samples after such a silence may have been delayed for the whole length of a network partition. The
///   difference counts as known only half a window after the first one, and only if the samples span a quarter of the
///   window.
final class ClockOffsetWindow {

    private static final long NONE = Long.MAX_VALUE;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long bucketNanos;
    private long bucketStartNanos;
    private long firstSampleNanos;
    private long lastSampleNanos;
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
        if (!hasRecentSample(now)) {
            clear();
            firstSampleNanos = now.nanos();
            bucketStartNanos = now.nanos();
        } else if (now.nanos() - bucketStartNanos >= bucketNanos) {
            previousMinimum = currentMinimum;
            currentMinimum = NONE;
            bucketStartNanos = now.nanos();
        }
        lastSampleNanos = now.nanos();
        currentMinimum = Math.min(currentMinimum, monotonicMillis(now.nanos()) - peerWallMillis);
        lastOffsetMillis = wasKnown ? lastOffsetMillis : Math.min(lastOffsetMillis, currentMinimum);
    }

    boolean isKnown(Now now) {
        return hasRecentSample(now)
                && now.nanos() - firstSampleNanos >= bucketNanos
                && lastSampleNanos - firstSampleNanos >= bucketNanos / 2;
    }

    private boolean hasRecentSample(Now now) {
        return currentMinimum != NONE && now.nanos() - lastSampleNanos < 2 * bucketNanos;
    }

    /// Returns how far this node's clock is ahead, in milliseconds. May be called only while [#isKnown] is true.
    long leadMillis(Now now) {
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

    static long monotonicMillis(long nanos) {
        return Math.floorDiv(nanos, NANOS_PER_MILLI);
    }
}
