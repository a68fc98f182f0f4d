package io.murmur.consensus.group.caller;

/// Records when the messages of one batch left the node. Messages are queued first and sent when the batch ends, so a
/// caller needs this time to measure the network round trip. Not thread-safe.
public final class Departure {

    private boolean isSent;
    private long sentNanos;

    /// Records that the messages are sent at this time.
    public void markSent(long nanos) {
        isSent = true;
        sentNanos = nanos;
    }

    /// Returns the time at which the messages were sent, or `nowNanos` if they have not been sent yet.
    public long sentNanos(long nowNanos) {
        return isSent ? Math.min(sentNanos, nowNanos) : nowNanos;
    }
}
