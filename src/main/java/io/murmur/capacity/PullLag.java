package io.murmur.capacity;

/// How far the other replicas are behind this node's `passive` writes. The background actor records it, and any thread
/// may read it.
public final class PullLag {

    private static final long NOT_BEHIND = Long.MIN_VALUE;

    private volatile long sinceNanos = NOT_BEHIND;

    /// Records the current lag.
    ///
    /// @param lagNanos the age of the oldest write that has not been fetched, or 0 if there is none
    public void record(long lagNanos, long nowNanos) {
        sinceNanos = lagNanos == 0 ? NOT_BEHIND : nowNanos - lagNanos;
    }

    /// Returns the age of the oldest write that has not been fetched, or 0 if there is none.
    public long nanosAt(long nowNanos) {
        long since = sinceNanos;
        return since == NOT_BEHIND ? 0 : Math.max(0, nowNanos - since);
    }
}
