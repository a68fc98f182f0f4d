package io.murmur.machine.trace;

/// One turn of a coordinator: the batch it handles after it was woken. All its messages to other nodes are sent
/// together at the end. Not thread-safe.
public final class Turn {

    private final long beganNanos;
    private long leftNanos;
    private boolean hasLeft;

    public Turn(long beganNanos) {
        this.beganNanos = beganNanos;
    }

    public long beganNanos() {
        return beganNanos;
    }

    /// The messages of this turn were sent.
    public void leave(long nanos) {
        leftNanos = nanos;
        hasLeft = true;
    }

    /// When they were sent, or `latest` if that is earlier: the first message may have arrived before the last one was
    /// sent.
    long leftNanos(long latest) {
        return hasLeft ? Math.min(leftNanos, latest) : latest;
    }
}
