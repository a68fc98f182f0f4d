package io.murmur.consensus.group.caller;

/// Records when the messages of one batch left the node. Messages are queued first and sent when the batch ends, so a
/// caller needs this time to measure the network round trip. Not thread-safe.
public final class Departure {

    private boolean hasLeft;
    private long leftNanos;

    /// Records that the messages are sent at this time.
    public void leave(long nanos) {
        hasLeft = true;
        leftNanos = nanos;
    }

    /// Returns the time at which the messages were sent, or `now` if they have not been sent yet.
    long leftNanos(long now) {
        return hasLeft ? Math.min(leftNanos, now) : now;
    }
}
