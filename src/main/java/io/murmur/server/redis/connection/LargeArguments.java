package io.murmur.server.redis.connection;

import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/// Limits the memory that the large arguments of all connections use together. Thread-safe.
///
/// A large value is held in memory several times until it is written. So a connection must reserve memory before it
/// reads such a value. If the limit is reached, the connection waits in a queue until earlier commands have their
/// replies.
public final class LargeArguments {

    /// The limit is the heap size divided by this number. A value uses several times its size on each node, and all
    /// nodes may write at once.
    private static final int HEAP_DIVISOR = 24;
    /// The upper bound of the limit, regardless of the heap size. Accepting more at once is not faster, and delays
    /// small writes.
    private static final long BYTES_MAX = 8 << 20;

    private final long bytesMax;
    private final BooleanSupplier areAccepted;
    private final ArrayDeque<Reservation> waiters = new ArrayDeque<>();
    private long reservedBytes;

    /// @param bytesMax the limit for all reservations together. A single reservation may be larger
    /// @param areAccepted whether the cluster accepts large arguments. May be called from any thread
    LargeArguments(long bytesMax, BooleanSupplier areAccepted) {
        this.bytesMax = bytesMax;
        this.areAccepted = areAccepted;
    }

    /// Creates an instance with the limit that suits a heap size.
    ///
    /// @param heapBytes the maximum size of the JVM's heap
    public static LargeArguments forHeap(long heapBytes, BooleanSupplier areAccepted) {
        return new LargeArguments(Math.min(heapBytes / HEAP_DIVISOR, BYTES_MAX), areAccepted);
    }

    boolean areAccepted() {
        return areAccepted.getAsBoolean();
    }

    /// The memory that one request has reserved or is waiting for.
    final class Reservation {

        private final Runnable onGranted;
        private long bytes;
        private long requestedBytes;

        private Reservation(Runnable onGranted) {
            this.onGranted = onGranted;
        }

        /// Reserves `additionalBytes` bytes. A request that already holds memory gets more at once, even beyond the
        /// limit. Otherwise two requests could wait for each other forever.
        ///
        /// @return whether the memory was granted at once. If not, the callback runs when it is granted
        boolean reserve(long additionalBytes) {
            synchronized (LargeArguments.this) {
                boolean isAvailableNow = waiters.isEmpty() && hasCapacityFor(additionalBytes);
                if (bytes > 0 || isAvailableNow) {
                    grant(additionalBytes);
                    return true;
                }
                requestedBytes = additionalBytes;
                waiters.add(this);
                return false;
            }
        }

        /// Releases the reserved memory, and stops waiting for memory.
        void release() {
            synchronized (LargeArguments.this) {
                waiters.remove(this);
                reservedBytes -= bytes;
                bytes = 0;
                grantWaiting();
            }
        }

        boolean isGranted() {
            synchronized (LargeArguments.this) {
                return bytes > 0;
            }
        }

        private void grant(long additionalBytes) {
            bytes += additionalBytes;
            reservedBytes += additionalBytes;
        }
    }

    /// Creates an empty reservation.
    ///
    /// @param onGranted called when memory is granted after a wait. May be called from any thread, and must not
    ///     block
    Reservation newReservation(Runnable onGranted) {
        return new Reservation(onGranted);
    }

    synchronized boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    private boolean hasCapacityFor(long additionalBytes) {
        // A single argument may exceed the limit if it is alone. Otherwise it could never be read.
        return reservedBytes == 0 || reservedBytes + additionalBytes <= bytesMax;
    }

    private void grantWaiting() {
        Reservation next = waiters.peek();
        while (next != null && hasCapacityFor(next.requestedBytes)) {
            waiters.remove();
            next.grant(next.requestedBytes);
            next.onGranted.run();
            next = waiters.peek();
        }
    }
}
