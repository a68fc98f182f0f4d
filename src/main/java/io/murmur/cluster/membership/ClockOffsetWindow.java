package io.murmur.cluster.membership;

import io.murmur.machine.Now;

/// Measures how far this node's wall clock is ahead of a peer's: the smallest difference observed recently, since
/// network delays only make it larger.
///
/// Samples store the difference between the peer's wall clock and this node's monotonic clock. So a jump of the own
/// wall clock takes effect at once. There are two buckets, each for half of the window.
///
/// The first messages after a silence prove little: after a network partition, delayed messages may arrive that are as
/// old as the partition was long. So the difference counts as known only half a window after the first sample.
final class ClockOffsetWindow {

    private static final long NONE = Long.MAX_VALUE;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long bucketNanos;
    private long bucketStarted;
    private long firstSampled;
    private long current = NONE;
    private long previous = NONE;
    /// The last known difference, kept while the peer is silent; at first the result of the first samples.
    private long last = NONE;
    private boolean wasKnown;

    ClockOffsetWindow(long windowMillis) {
        this.bucketNanos = windowMillis * NANOS_PER_MILLI / 2;
    }

    /// Starts again, for another process that may run on another machine.
    void clear() {
        current = NONE;
        previous = NONE;
    }

    void sample(long peerWallMillis, Now now) {
        turn(now);
        if (isEmpty()) {
            firstSampled = now.nanos();
        }
        current = Math.min(current, monotonicMillis(now.nanos()) - peerWallMillis);
        last = wasKnown ? last : Math.min(last, current);
    }

    boolean isKnown(Now now) {
        turn(now);
        return !isEmpty() && now.nanos() - firstSampled >= bucketNanos;
    }

    private boolean isEmpty() {
        return Math.min(current, previous) == NONE;
    }

    /// The difference in milliseconds. Call it only while it is known.
    long leadMillis(Now now) {
        turn(now);
        return now.ownMillis() - monotonicMillis(now.nanos()) + Math.min(current, previous);
    }

    boolean wasEverHeard() {
        return last != NONE;
    }

    /// The best estimate if the peer was ever heard of. To be called regularly, since it stores its result.
    long lastLeadMillis(Now now) {
        if (isKnown(now)) {
            wasKnown = true;
            last = Math.min(current, previous);
        }
        return now.ownMillis() - monotonicMillis(now.nanos()) + last;
    }

    private void turn(Now now) {
        long age = now.nanos() - bucketStarted;
        if (isEmpty() || age >= bucketNanos) {
            previous = age < 2 * bucketNanos ? current : NONE;
            current = NONE;
            bucketStarted = now.nanos();
        }
    }

    static long monotonicMillis(long nanos) {
        return Math.floorDiv(nanos, NANOS_PER_MILLI);
    }
}
