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
    private static final int HEAP_PER_BYTE = 24;
    /// The upper bound of the limit, regardless of the heap size. Accepting more at once is not faster, and delays
    /// small writes.
    private static final long BYTES_MAX = 8 << 20;

    private final long bytesMax;
    private final BooleanSupplier areTaken;
    private final ArrayDeque<Place> waiting = new ArrayDeque<>();
    private long taken;

    /// @param bytesMax the limit for all reservations together. A single reservation may be larger
    /// @param areTaken whether the cluster accepts large arguments. May be called from any thread
    LargeArguments(long bytesMax, BooleanSupplier areTaken) {
        this.bytesMax = bytesMax;
        this.areTaken = areTaken;
    }

    /// Creates an instance with the limit that suits a heap size.
    ///
    /// @param heapBytes the maximum size of the JVM's heap
    public static LargeArguments inHeapOf(long heapBytes, BooleanSupplier areTaken) {
        return new LargeArguments(Math.min(heapBytes / HEAP_PER_BYTE, BYTES_MAX), areTaken);
    }

    boolean areTaken() {
        return areTaken.getAsBoolean();
    }

    /// The memory that one request has reserved or is waiting for.
    final class Place {

        private final Runnable enter;
        private long bytes;
        private long asked;

        private Place(Runnable enter) {
            this.enter = enter;
        }

        /// Reserves `more` bytes. A request that already holds memory gets more at once, even beyond the limit.
        /// Otherwise two requests could wait for each other forever.
        ///
        /// @return whether the memory was granted at once. If not, the callback runs when it is granted
        boolean ask(long more) {
            synchronized (LargeArguments.this) {
                boolean isFirst = waiting.isEmpty() && hasRoomFor(more);
                if (bytes > 0 || isFirst) {
                    take(more);
                    return true;
                }
                asked = more;
                waiting.add(this);
                return false;
            }
        }

        /// Releases the reserved memory, and stops waiting for memory.
        void leave() {
            synchronized (LargeArguments.this) {
                waiting.remove(this);
                taken -= bytes;
                bytes = 0;
                letIn();
            }
        }

        boolean isTaken() {
            synchronized (LargeArguments.this) {
                return bytes > 0;
            }
        }

        private void take(long more) {
            bytes += more;
            taken += more;
        }
    }

    /// Creates an empty reservation.
    ///
    /// @param enter called when memory is granted after a wait. May be called from any thread, and must not block
    Place place(Runnable enter) {
        return new Place(enter);
    }

    synchronized boolean isWaitedFor() {
        return !waiting.isEmpty();
    }

    private boolean hasRoomFor(long more) {
        return taken == 0 || taken + more <= bytesMax;
    }

    private void letIn() {
        Place next = waiting.peek();
        while (next != null && hasRoomFor(next.asked)) {
            waiting.remove();
            next.take(next.asked);
            next.enter.run();
            next = waiting.peek();
        }
    }
}
