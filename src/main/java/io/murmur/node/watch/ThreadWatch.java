package io.murmur.node.watch;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Watches an event loop from another thread, by giving it a small task and seeing when that has run. One thread
/// calls [#look].
public final class ThreadWatch {

    /// What the loop is doing.
    public enum State {
        /// It takes its tasks.
        FREE,
        /// It computes, in one long task.
        OCCUPIED,
        /// It waits, as a rule for the disk.
        BLOCKED,
        /// It has been occupied or blocked for longer than the limit.
        STUCK
    }

    private final Executor loop;
    private final LongSupplier cpuNanos;
    private final BooleanSupplier isWaiting;
    private final long stuckNanos;

    private volatile boolean isAsked;
    private volatile boolean wasWaiting;
    private boolean hasLooked;
    private long freeNanos;
    /// The processor time at the last look; negative if the loop took its tasks then.
    private long usedNanos = -1;

    /// @param cpuNanos the processor time that the thread of the loop has used
    /// @param isWaiting asked on the loop: whether its work stands still although it takes tasks
    /// @param stuckNanos how long the loop may be occupied or blocked
    public ThreadWatch(Executor loop, LongSupplier cpuNanos, BooleanSupplier isWaiting, long stuckNanos) {
        this.loop = loop;
        this.cpuNanos = cpuNanos;
        this.isWaiting = isWaiting;
        this.stuckNanos = stuckNanos;
    }

    /// Call it several times a second.
    ///
    /// @param nanos monotonic time that stands still while the whole process does
    public State look(long nanos) {
        boolean hasAnswered = !isAsked;
        if (!hasLooked || (hasAnswered && !wasWaiting)) {
            hasLooked = true;
            freeNanos = nanos;
        }
        long usedBefore = usedNanos;
        usedNanos = hasAnswered ? -1 : cpuNanos.getAsLong();
        if (hasAnswered) {
            isAsked = true;
            loop.execute(this::answer);
        }
        if (nanos - freeNanos > stuckNanos) {
            return State.STUCK;
        } else if (hasAnswered) {
            return freeNanos == nanos ? State.FREE : State.BLOCKED;
        }
        return usedBefore >= 0 && usedNanos > usedBefore ? State.OCCUPIED : State.BLOCKED;
    }

    private void answer() {
        wasWaiting = isWaiting.getAsBoolean();
        isAsked = false;
    }
}
