package io.murmur.machine.trace;

/// One turn of a coordinator, in which it handles one batch of inputs. All messages to other nodes are sent together
/// at the end of the turn. Not thread-safe.
public final class Turn {

    private final long beganNanos;
    private long sentNanos;
    private boolean isSent;

    public Turn(long beganNanos) {
        this.beganNanos = beganNanos;
    }

    public long beganNanos() {
        return beganNanos;
    }

    /// Records the time at which the messages of this turn were sent.
    public void markSent(long nanos) {
        sentNanos = nanos;
        isSent = true;
    }

    /// Returns the time at which the messages were sent, or `latestNanos` if that is earlier. The first message may
    /// have arrived before the last one was sent.
    long sentNanos(long latestNanos) {
        return isSent ? Math.min(sentNanos, latestNanos) : latestNanos;
    }
}
