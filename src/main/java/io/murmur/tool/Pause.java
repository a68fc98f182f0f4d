package io.murmur.tool;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Blocks the current thread for a duration or until a deadline.
public final class Pause {

    private Pause() {}

    /// Returns when [System#nanoTime] has reached `deadlineNanos`.
    public static void until(long deadlineNanos) throws InterruptedException {
        do {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            // Parking can end early, and does not throw on an interrupt. The loop handles both cases.
            LockSupport.parkNanos(deadlineNanos - System.nanoTime());
        } while (deadlineNanos - System.nanoTime() > 0);
    }

    public static void millis(long millis) throws InterruptedException {
        until(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
