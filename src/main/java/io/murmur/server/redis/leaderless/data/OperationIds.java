package io.murmur.server.redis.leaderless.data;

import io.murmur.leaderless.value.OperationId;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/// Creates operation ids for the leaderless writes of clients that send none. Thread-safe.
///
/// An id consists of a random prefix and a sequence number. The server chooses a new prefix at each start. The
/// sequence number follows the wall clock, but it keeps increasing even if the clock is set back.
public final class OperationIds {

    private final long prefix;
    private final InstantSource wallClock;
    private final AtomicLong lastSequence = new AtomicLong();

    /// @param prefix the random prefix of all ids
    public OperationIds(long prefix, InstantSource wallClock) {
        this.prefix = prefix;
        this.wallClock = wallClock;
    }

    /// Returns a new, unique id.
    public OperationId next() {
        long clockSequence = OperationId.firstSequenceAt(wallClock.millis());
        while (true) {
            long previous = lastSequence.get();
            long next = Math.max(previous + 1, clockSequence);
            if (lastSequence.compareAndSet(previous, next)) {
                return new OperationId(prefix, next);
            }
        }
    }
}
