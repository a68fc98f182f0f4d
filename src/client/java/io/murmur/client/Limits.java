package io.murmur.client;

import io.murmur.client.internal.routing.Link;
import io.murmur.client.internal.routing.Request;
import java.util.BitSet;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Limits the calls in flight, and hands out exclusive lanes. Thread-safe.
final class Limits {
    /// Each needs a connection, so their number is limited.
    private static final int EXCLUSIVE_LANES_MAX = 256;

    private final Semaphore room;
    private final Semaphore laneRoom = new Semaphore(EXCLUSIVE_LANES_MAX);
    private final BitSet lanes = new BitSet();

    Limits(int callsMax) {
        this.room = new Semaphore(callsMax);
    }

    /// Why there was no room.
    static String noRoom() {
        return Thread.currentThread().isInterrupted()
                ? "the thread was interrupted"
                : "the client has too many calls in flight";
    }

    /// Takes room for one call, which [#release] returns. False at the deadline, or after an interrupt.
    boolean reserve(long deadlineNanos) {
        return acquire(room, deadlineNanos);
    }

    void release() {
        room.release();
    }

    /// Takes the lowest free exclusive lane, whose connections are most likely open; [Request#ANY_LANE] if it
    /// cannot.
    int takeLane(long deadlineNanos) {
        if (!acquire(laneRoom, deadlineNanos)) {
            return Request.ANY_LANE;
        }
        synchronized (lanes) {
            int free = lanes.nextClearBit(0);
            lanes.set(free);
            return Link.EXCLUSIVE_FIRST + free;
        }
    }

    void releaseLane(int lane) {
        synchronized (lanes) {
            lanes.clear(lane - Link.EXCLUSIVE_FIRST);
        }
        laneRoom.release();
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
            // If a callback waits here, its pool starts another thread for the tasks that free the room.
            ForkJoinPool.managedBlock(waiter);
            return waiter.isReleasable();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
