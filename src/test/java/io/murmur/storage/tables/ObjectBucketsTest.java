package io.murmur.storage.tables;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The cache may forget a row, but never returns a value that differs from the database.
final class ObjectBucketsTest {

    private static final byte[] OLD = {1};
    private static final byte[] NEW = {2};

    @AutoClose
    private final ObjectBuckets cache = new ObjectBuckets(2 * ObjectBuckets.BUCKET_BYTES);

    private static byte[] key(int number) {
        return Value.of("key-" + number).bytes();
    }

    private void write(int key, byte @Nullable [] value) {
        cache.replace(ObjectCache.hashOf(key(key)), key(key), value == null ? null : ByteSlice.ofOwned(value));
    }

    private byte @Nullable [] read(int key) {
        return cache.get(ObjectCache.hashOf(key(key)), key(key));
    }

    @Test
    void showsTheLastValueOrNoneAfterRandomWrites() {
        SplittableRandom random = new SplittableRandom(1);
        for (int bytesMax : new int[] {3, 300, 2 * ObjectBuckets.ENTRY_BYTES_MAX}) {
            Map<Integer, byte[]> stored = new HashMap<>();
            IntStream.range(0, 200).forEach(key -> write(key, null));
            for (int step = 0; step < 20_000; step++) {
                int key = random.nextInt(200);
                byte[] value = new byte[random.nextInt(bytesMax)];
                random.nextBytes(value);
                boolean deletes = random.nextInt(10) == 0;
                write(key, deletes ? null : value);
                stored.compute(key, (_, _) -> deletes ? null : value);

                boolean fits = Character.BYTES + key(key).length + value.length <= ObjectBuckets.ENTRY_BYTES_MAX;
                assertArrayEquals(fits ? stored.get(key) : null, read(key));
                int other = random.nextInt(200);
                byte[] cached = read(other);
                assertArrayEquals(cached == null ? null : stored.get(other), cached);
            }
        }
    }

    @Test
    void overwritesEvictNothingWhileAllRowsFit() {
        for (int round = 0; round < 100; round++) {
            for (int key = 0; key < 30; key++) {
                write(key, new byte[100 + round]);
            }
            assertEquals(30, cachedOf(0, 30));
        }
    }

    @Test
    void evictsTheOldestRows() {
        IntStream.range(0, 1_000).forEach(key -> write(key, new byte[200]));

        assertEquals(0, cachedOf(0, 800));
        assertEquals(30, cachedOf(970, 1_000));
        assertTrue(cachedOf(0, 1_000) * 200 > 2 * ObjectBuckets.BUCKET_BYTES * 0.9, "the memory is used");
    }

    private long cachedOf(int from, int to) {
        return IntStream.range(from, to).filter(key -> read(key) != null).count();
    }

    /// Only keys with the same tag evict each other while a bucket has room, which is how the test finds such keys.
    @Test
    void neverReturnsTheRowOfAnotherKeyWithTheSameTag() {
        write(0, OLD);
        int other = 0;
        while (read(0) != null) {
            other++;
            assertNull(read(other));
            write(other, null);
        }

        write(0, OLD);
        write(other, NEW);

        assertNull(read(0));
        assertArrayEquals(NEW, read(other));
    }
}
