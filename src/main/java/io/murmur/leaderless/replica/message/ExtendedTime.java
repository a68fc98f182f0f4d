package io.murmur.leaderless.replica.message;

import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.ElementRule;
import io.murmur.machine.Now;

/// The extended timeout of an operation that names many elements, or that a replica has [found to be
/// large][ReplicaReply.NeedsTime]. Mutable.
///
/// The largest command needs about ten seconds of processor time on each replica that has just started, and several
/// times as long on a busy machine. No estimate is safe, and a timeout would not stop the work. So the deadline is
/// far away, and the operation detects a failure by the silence of a node instead.
///
/// The work also causes pauses for garbage collection, which look like failures. The operation therefore tolerates
/// a longer silence than other operations do.
public final class ExtendedTime {
    public static final long MILLIS = 300_000;
    public static final long SILENCE_MILLIS_MAX = 15_000;

    /// The number and the size of the rows for which the ordinary timeout is enough.
    public static final int QUICK_ROWS_MAX = 1_000;

    public static final long QUICK_BYTES_MAX = 1 << 20;

    /// The maximum duration of any operation, which is the greatest `command-timeout`. The restore of damaged rows
    /// relies on this limit.
    public static final long LIFETIME_MILLIS_MAX = 600_000;

    /// If `waitsOutSilence` is not called for this long, the silence has ended.
    private static final long TICK_MILLIS_MAX = 1_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long deadlineNanos;
    private long silenceEndsNanos;
    private long giveUpNanos;

    /// @param arrivedNanos when the operation has reached this node
    /// @param earlierDeadlineNanos its deadline so far
    public ExtendedTime(long arrivedNanos, long earlierDeadlineNanos, Now now) {
        long leftNanos = Math.min(
                MILLIS * NANOS_PER_MILLI, LIFETIME_MILLIS_MAX * NANOS_PER_MILLI - (now.nanos() - arrivedNanos));
        this.deadlineNanos = now.nanos() + Math.max(leftNanos, earlierDeadlineNanos - now.nanos());
        this.silenceEndsNanos = now.nanos();
    }

    /// Returns whether a write is large regardless of what its key holds. Such a write gets the extended timeout at
    /// once. It cannot wait for its replica to ask for more time, because earlier large commands may keep that
    /// replica busy for longer than the ordinary timeout.
    public static boolean isNeededBy(Mutation write) {
        return write instanceof ElementRule change
                && (change.names().size() > QUICK_ROWS_MAX || write.addedBytes() > QUICK_BYTES_MAX);
    }

    public long deadlineNanos() {
        return deadlineNanos;
    }

    /// Notes that a node which the operation needs is silent, and returns whether the operation still waits for it.
    public boolean waitsOutSilence(Now now) {
        if (now.hasReached(silenceEndsNanos)) {
            giveUpNanos = now.nanosAfterMillis(SILENCE_MILLIS_MAX);
        }
        silenceEndsNanos = now.nanosAfterMillis(TICK_MILLIS_MAX);
        return !now.hasReached(giveUpNanos);
    }
}
