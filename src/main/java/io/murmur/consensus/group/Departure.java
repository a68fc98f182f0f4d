package io.murmur.consensus.group;

/// When the messages of one batch left the node. For one thread.
public final class Departure {

    private boolean hasLeft;
    private long leftNanos;

    /// The messages are sent now.
    public void leave(long nanos) {
        hasLeft = true;
        leftNanos = nanos;
    }

    /// When they were sent, or `now` if they have not left yet.
    long leftNanos(long now) {
        return hasLeft ? Math.min(leftNanos, now) : now;
    }
}
