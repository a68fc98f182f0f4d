package io.murmur.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EvictionPaceTest {

    private static final long MILLI = 1_000_000;
    private static final int KEY_BYTES = 100;

    /// Partitions with keys of equal size under one limit.
    private static final class Cache {
        private final long[] keys;
        private final EvictionPace[] paces;
        private final long keysMax;

        Cache(int partitions, long keysEach, long keysMax) {
            this.keys = new long[partitions];
            this.keysMax = keysMax;
            Arrays.fill(keys, keysEach);
            this.paces = IntStream.range(0, partitions)
                    .mapToObj(partition -> new EvictionPace((partition + 0.5) / partitions, 0))
                    .toArray(EvictionPace[]::new);
        }

        long total() {
            return Arrays.stream(keys).sum();
        }

        double share() {
            return Math.max(0, 1 - (double) keysMax / total());
        }

        void evict(int partition, double share, long millis) {
            Usage usage = new Usage(keys[partition], keys[partition] * KEY_BYTES);
            long count = Math.ceilDiv(paces[partition].bytesDue(share, usage, millis * MILLI), KEY_BYTES);
            paces[partition].recordEvicted(count * KEY_BYTES);
            keys[partition] -= count;
        }
    }

    @Test
    void aPartitionThatLooksMoreOftenDoesNotEvictMore() {
        Cache cache = new Cache(2, 100_000, 200_000);
        for (int millis = 1; millis <= 20_000; millis++) {
            cache.keys[0] += 20;
            cache.keys[1] += 20;
            cache.evict(0, cache.share(), millis);
            if (millis % 20 == 0) {
                cache.evict(1, cache.share(), millis);
            }
            assertTrue(cache.share() < 0.04);
        }
        assertEquals(1, (double) cache.keys[0] / cache.keys[1], 0.2);
    }

    @Test
    void partitionsWithOneKeyDoNotAllEvictAtOnce() {
        Cache cache = new Cache(100, 1, 90);
        for (int millis = 40; millis < 20_000; millis += 40) {
            double share = cache.share();
            for (int partition = 0; partition < cache.keys.length; partition++) {
                cache.evict(partition, share, millis);
            }
        }
        assertTrue(cache.total() <= 90 && cache.total() >= 88, cache.total() + " keys");
    }

    @Test
    void anIdleCacheReachesItsLimit() {
        Cache cache = new Cache(1, 1_000_001, 1_000_000);
        IntStream.rangeClosed(1, 3).forEach(tick -> cache.evict(0, cache.share(), tick * 40L));
        assertTrue(cache.total() <= 1_000_000 && cache.total() > 999_000);
    }
}
