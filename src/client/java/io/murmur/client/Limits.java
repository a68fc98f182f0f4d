package io.murmur.client;

import io.murmur.client.internal.routing.Link;
import io.murmur.client.internal.routing.Request;
import java.util.BitSet;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Limits the number of calls in flight, and allocates the ids of exclusive connections. A transaction or a blocking
/// command needs a connection that no other call uses. Thread-safe.
final class Limits {
    /// The maximum number of exclusive connection ids in use. There is a limit because each id needs its own
    /// socket.
    private static final int EXCLUSIVE_CONNECTIONS_MAX = 256;

    private final Semaphore callPermits;
    private final Semaphore exclusivePermits = new Semaphore(EXCLUSIVE_CONNECTIONS_MAX);
    private final BitSet exclusiveInUse = new BitSet();

    Limits(int callsMax) {
        this.callPermits = new Semaphore(callsMax);
    }

    /// Returns the reason why the current thread could not get a permit or an exclusive connection.
    static String rejectionReason() {
        return Thread.currentThread().isInterrupted()
                ? "the thread was interrupted"
                : "the client has too many calls in flight";
    }

    /// Waits for a permit for one call, which must be given back with [#releasePermit]. Returns false if the deadline
    /// passes or the thread is interrupted.
    boolean acquirePermit(long deadlineNanos) {
        return acquire(callPermits, deadlineNanos);
    }

    void releasePermit() {
        callPermits.release();
    }

    /// Waits for a free exclusive connection id. It takes the lowest one, whose sockets are most likely to be open
    /// already. Returns [Request#ANY_CONNECTION] if the deadline passes or the thread is interrupted.
    int acquireConnection(long deadlineNanos) {
        if (!acquire(exclusivePermits, deadlineNanos)) {
            return Request.ANY_CONNECTION;
        }
        synchronized (exclusiveInUse) {
            int freeIndex = exclusiveInUse.nextClearBit(0);
            exclusiveInUse.set(freeIndex);
            return Link.EXCLUSIVE_FIRST + freeIndex;
        }
    }

    void releaseConnection(int connectionId) {
        synchronized (exclusiveInUse) {
            exclusiveInUse.clear(connectionId - Link.EXCLUSIVE_FIRST);
        }
        exclusivePermits.release();
    }

    private static boolean acquire(Semaphore semaphore, long deadlineNanos) {
        if (semaphore.tryAcquire()) {
            return true;
        }
        var waiter = new ForkJoinPool.ManagedBlocker() {
            private boolean hasAcquired;

            @Override
            public boolean block() throws InterruptedException {
                hasAcquired = semaphore.tryAcquire(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                return true;
            }

            @Override
            public boolean isReleasable() {
                return hasAcquired;
            }
        };
        try {
            // If a callback blocks here, its pool starts another thread, so the tasks that release permits still run.
            ForkJoinPool.managedBlock(waiter);
            return waiter.isReleasable();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
