package io.murmur.client;

import io.murmur.client.internal.routing.Link;
import io.murmur.client.internal.routing.Request;
import java.util.BitSet;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Limits the number of calls in flight, and allocates the ids of exclusive connections. A transaction or a blocking
/// command needs a connection that no other call uses. Thread-safe.
///
/// Every call of the application holds a permit or a connection until it ends. So [#drain] can wait for all of them.
final class Limits {
    /// The maximum number of exclusive connection ids in use. There is a limit because each id needs its own
    /// socket.
    private static final int EXCLUSIVE_CONNECTIONS_MAX = 256;

    private final int callsMax;
    private final Semaphore callPermits;
    private final Semaphore exclusivePermits = new Semaphore(EXCLUSIVE_CONNECTIONS_MAX);
    private final BitSet exclusiveInUse = new BitSet();
    private volatile boolean isClosing;

    Limits(int callsMax) {
        this.callsMax = callsMax;
        this.callPermits = new Semaphore(callsMax);
    }

    /// Returns the reason why the current thread could not get a permit or an exclusive connection.
    String rejectionReason() {
        if (isClosing) {
            return "the client is closed";
        }
        return Thread.currentThread().isInterrupted()
                ? "the thread was interrupted"
                : "the client has too many calls in flight";
    }

    /// Waits for a permit for one call, which must be given back with [#releasePermit]. Returns false if the deadline
    /// passes, the thread is interrupted or the client is closing.
    boolean acquirePermit(long deadlineNanos) {
        return !isClosing && acquire(callPermits, 1, deadlineNanos);
    }

    void releasePermit() {
        callPermits.release();
    }

    /// Waits for a free exclusive connection id. It takes the lowest one, whose sockets are most likely to be open
    /// already. Returns [Request#ANY_CONNECTION] where [#acquirePermit] returns false.
    int acquireConnection(long deadlineNanos) {
        if (isClosing || !acquire(exclusivePermits, 1, deadlineNanos)) {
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

    /// Refuses new calls, and waits until the calls under way have ended. Gives up at the deadline, or if the thread is
    /// interrupted.
    void drain(long deadlineNanos) {
        isClosing = true;
        awaitAll(exclusivePermits, EXCLUSIVE_CONNECTIONS_MAX, deadlineNanos);
        awaitAll(callPermits, callsMax, deadlineNanos);
    }

    private static void awaitAll(Semaphore semaphore, int count, long deadlineNanos) {
        if (acquire(semaphore, count, deadlineNanos)) {
            semaphore.release(count);
        }
    }

    private static boolean acquire(Semaphore semaphore, int count, long deadlineNanos) {
        if (semaphore.tryAcquire(count)) {
            return true;
        }
        var waiter = new ForkJoinPool.ManagedBlocker() {
            private boolean hasAcquired;

            @Override
            public boolean block() throws InterruptedException {
                hasAcquired = semaphore.tryAcquire(count, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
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
