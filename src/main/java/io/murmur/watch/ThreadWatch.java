package io.murmur.watch;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Monitors an event loop from another thread. It submits a small probe task to the loop and observes when the task
/// has run. Only one thread may call [#check].
public final class ThreadWatch {

    /// The state of the event loop.
    public enum State {
        /// The loop runs its tasks promptly.
        FREE,
        /// The loop is using the processor for one long task.
        OCCUPIED,
        /// The loop is waiting, usually for the disk.
        BLOCKED,
        /// The loop has been occupied or blocked for longer than the limit.
        STUCK
    }

    private final Executor loop;
    private final LongSupplier cpuNanos;
    private final BooleanSupplier isWaiting;
    private final long stuckNanos;

    private volatile boolean isProbePending;
    private volatile boolean wasWaiting;
    private boolean hasChecked;
    /// The time of the last check at which the loop was free.
    private long lastFreeNanos;
    /// The loop's processor time at the last check. Negative if the loop had run the probe task by then.
    private long lastCpuNanos = -1;

    /// @param cpuNanos the processor time that the loop's thread has used
    /// @param isWaiting whether the loop's work is stalled although the loop still runs tasks. Called on the loop's
    ///     thread.
    /// @param stuckNanos how long the loop may be occupied or blocked before it counts as stuck
    public ThreadWatch(Executor loop, LongSupplier cpuNanos, BooleanSupplier isWaiting, long stuckNanos) {
        this.loop = loop;
        this.cpuNanos = cpuNanos;
        this.isWaiting = isWaiting;
        this.stuckNanos = stuckNanos;
    }

    /// Returns the state of the loop. Should be called several times a second.
    ///
    /// @param nowNanos a monotonic time that does not advance while the whole process is paused
    public State check(long nowNanos) {
        boolean hasProbeRun = !isProbePending;
        if (!hasChecked || (hasProbeRun && !wasWaiting)) {
            hasChecked = true;
            lastFreeNanos = nowNanos;
        }
        long previousCpuNanos = lastCpuNanos;
        lastCpuNanos = hasProbeRun ? -1 : cpuNanos.getAsLong();
        if (hasProbeRun) {
            isProbePending = true;
            loop.execute(this::runProbe);
        }
        if (nowNanos - lastFreeNanos > stuckNanos) {
            return State.STUCK;
        } else if (hasProbeRun) {
            // The probe has run. The loop is free unless the probe found that its work is stalled.
            return lastFreeNanos == nowNanos ? State.FREE : State.BLOCKED;
        }
        // The probe is still queued. If the thread has used the processor since the last check, it is busy with a
        // long task. Otherwise it is waiting.
        return previousCpuNanos >= 0 && lastCpuNanos > previousCpuNanos ? State.OCCUPIED : State.BLOCKED;
    }

    private void runProbe() {
        wasWaiting = isWaiting.getAsBoolean();
        isProbePending = false;
    }
}
