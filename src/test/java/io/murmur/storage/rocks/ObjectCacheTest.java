package io.murmur.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.Value;
import io.murmur.storage.rocks.WriteOperations.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The cache may forget a row, but never returns a value that differs from the database.
final class ObjectCacheTest {

    private static final byte[] OLD = {1};
    private static final byte[] NEW = {2};

    @AutoClose
    private final ObjectCache cache = new ObjectCache(2 * ObjectCache.BUCKET_BYTES);

    private static byte[] key(int number) {
        return Value.of("key-" + number).bytes();
    }

    private static Row row(int key, byte @Nullable [] value) {
        return new Row(Value.ofOwned(key(key)), value == null ? null : ByteSlice.ofOwned(value));
    }

    private void write(Row... rows) {
        cache.beginWrite(List.of(rows));
        cache.endWrite(List.of(rows));
    }

    @Test
    void showsTheLastValueOrNoneAfterRandomWrites() {
        SplittableRandom random = new SplittableRandom(1);
        for (int bytesMax : new int[] {3, 300, 2 * ObjectCache.ENTRY_BYTES_MAX}) {
            Map<Integer, byte[]> stored = new HashMap<>();
            IntStream.range(0, 200).forEach(key -> write(row(key, null)));
            for (int step = 0; step < 20_000; step++) {
                int key = random.nextInt(200);
                byte[] value = new byte[random.nextInt(bytesMax)];
                random.nextBytes(value);
                boolean deletes = random.nextInt(10) == 0;
                write(row(key, deletes ? null : value));
                stored.compute(key, (_, _) -> deletes ? null : value);

                boolean fits = Character.BYTES + key(key).length + value.length <= ObjectCache.ENTRY_BYTES_MAX;
                assertArrayEquals(fits ? stored.get(key) : null, cache.get(key(key)));
                int other = random.nextInt(200);
                byte[] cached = cache.get(key(other));
                assertArrayEquals(cached == null ? null : stored.get(other), cached);
            }
        }
    }

    @Test
    void overwritesEvictNothingWhileAllRowsFit() {
        for (int round = 0; round < 100; round++) {
            for (int key = 0; key < 30; key++) {
                write(row(key, new byte[100 + round]));
            }
            assertEquals(30, cachedOf(0, 30));
        }
    }

    @Test
    void evictsTheOldestRows() {
        IntStream.range(0, 1_000).forEach(key -> write(row(key, new byte[200])));

        assertEquals(0, cachedOf(0, 800));
        assertEquals(30, cachedOf(970, 1_000));
        assertTrue(cachedOf(0, 1_000) * 200 > 2 * ObjectCache.BUCKET_BYTES * 0.9, "the memory is used");
    }

    private long cachedOf(int from, int to) {
        return IntStream.range(from, to)
                .filter(key -> cache.get(key(key)) != null)
                .count();
    }

    /// Only keys with the same tag evict each other while a bucket has room, which is how the test finds such keys.
    @Test
    void neverReturnsTheRowOfAnotherKeyWithTheSameTag() {
        write(row(0, OLD));
        int other = 0;
        while (cache.get(key(0)) != null) {
            other++;
            assertNull(cache.get(key(other)));
            cache.evict(key(other));
        }

        write(row(0, OLD), row(other, NEW));

        assertNull(cache.get(key(0)));
        assertArrayEquals(NEW, cache.get(key(other)));
    }

    @Test
    void hidesARowWhileItIsWritten() {
        write(row(1, OLD), row(2, OLD));

        cache.beginWrite(List.of(row(1, NEW)));

        assertNull(cache.get(key(1)));
        assertArrayEquals(OLD, cache.get(key(2)));
    }

    @Test
    void keepsARowThatWasRead() {
        cache.offer(key(1), OLD, cache.version(key(1)));

        assertArrayEquals(OLD, cache.get(key(1)));
    }

    @Test
    void refusesARowWhoseReadOverlapsAWrite() {
        long before = cache.version(key(1));
        cache.beginWrite(List.of(row(1, NEW)));
        long during = cache.version(key(1));

        cache.offer(key(1), OLD, during);
        assertNull(cache.get(key(1)));

        cache.endWrite(List.of(row(1, NEW)));
        cache.offer(key(1), OLD, before);
        cache.offer(key(1), OLD, during);
        assertArrayEquals(NEW, cache.get(key(1)));
    }

    @Test
    void keepsRowsThatWereReadWhileOthersWereWritten() {
        cache.beginWrite(List.of(row(100, NEW)));
        IntStream.range(0, 20).forEach(key -> cache.offer(key(key), OLD, cache.version(key(key))));
        assertTrue(cachedOf(0, 20) > 0);
    }
}
