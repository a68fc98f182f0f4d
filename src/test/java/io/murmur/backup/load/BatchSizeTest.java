package io.murmur.backup.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/// Each test models a cluster in which a batch takes a round trip, or the time for eight batches in a queue.
final class BatchSizeTest {

    private static final long NANOS_PER_KEY = 10_000;

    private final BatchSize size = new BatchSize(64, 512);

    @Test
    void keepsTheQueueOfANearClusterShort() {
        size.record(1_000_000);

        long longestNanos = run(1_000_000);

        assertTrue(longestNanos < 10_000_000, longestNanos + " ns");
    }

    @Test
    void fillsALongLink() {
        run(100_000_000);

        assertEquals(512, size.keys());
    }

    @Test
    void forgetsOneFastBatch() {
        size.record(1_000_000);

        run(100_000_000);

        assertEquals(512, size.keys());
    }

    private long run(long roundTripNanos) {
        long longestNanos = 0;
        for (int batch = 0; batch < 2_000; batch++) {
            long batchesInFlight = size.beginBatch() ? 1 : 8;
            long nanos = Math.max(roundTripNanos, batchesInFlight * size.keys() * NANOS_PER_KEY);
            size.record(nanos);
            longestNanos = Math.max(longestNanos, nanos);
        }
        return longestNanos;
    }
}
