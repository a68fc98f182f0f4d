package io.murmur.server.redis.data;

import io.murmur.leaderless.value.OperationId;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/// Creates operation ids for clients that send none. Thread-safe.
///
/// An id consists of a random prefix for each start of the server, and a sequence number. The sequence number follows
/// the wall clock and never decreases, even if the clock does.
public final class OperationIds {

    private final long origin;
    private final InstantSource wallClock;
    private final AtomicLong last = new AtomicLong();

    /// Ids for one start of the server.
    ///
    /// @param origin the random prefix
    public OperationIds(long origin, InstantSource wallClock) {
        this.origin = origin;
        this.wallClock = wallClock;
    }

    /// A new id.
    public OperationId next() {
        long now = OperationId.firstSequenceAt(wallClock.millis());
        while (true) {
            long previous = last.get();
            long next = Math.max(previous + 1, now);
            if (last.compareAndSet(previous, next)) {
                return new OperationId(origin, next);
            }
        }
    }
}
