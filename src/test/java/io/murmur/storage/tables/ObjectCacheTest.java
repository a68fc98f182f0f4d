package io.murmur.storage.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.ByteSlice;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that the cache may forget an object, but never returns a wrong one.
final class ObjectCacheTest {

    private final ObjectCache cache = new ObjectCache(1 << 20);
    private final Random random = new Random(1);

    @AfterEach
    void close() {
        cache.close();
    }

    @Test
    void returnsLatestObjectOrNothingWhileItOverflows() {
        Map<Integer, byte[]> latest = new HashMap<>();
        int hits = 0;
        int evictions = 0;
        for (int step = 0; step < 100_000; step++) {
            int number = random.nextInt(random.nextBoolean() ? 100 : 10_000);
            byte[] cached = get(number);
            if (cached != null) {
                assertArrayEquals(latest.get(number), cached);
                hits++;
            } else if (latest.containsKey(number)) {
                evictions++;
            }
            if (random.nextInt(10) == 0) {
                cache.put(new Entry(keyOf(number), Cell.DELETED, Cell.UNCHANGED));
                latest.remove(number);
            } else {
                latest.put(number, put(number, random.nextInt(400)));
            }
        }
        assertTrue(hits > 10_000 && evictions > 10_000, hits + " hits, " + evictions + " evictions");
    }

    @Test
    void keepsColdObjectsWhileOneKeyIsRewritten() {
        IntStream.range(0, 500).forEach(number -> put(number, 100));
        for (int step = 0; step < 50_000; step++) {
            put(0, 100);
        }
        assertEquals(
                500,
                IntStream.range(0, 500).filter(number -> get(number) != null).count());
    }

    @Test
    void forgetsObjectThatLargeOneReplaces() {
        put(1, 100);
        put(1, Entry.CACHED_BYTES_MAX);
        assertNull(get(1));
    }

    @Test
    void tellsKeysWithEqualHashApart() {
        byte[] object = {1};
        cache.put(new Entry(keyOf(1), 7, Cell.of(ByteSlice.ofOwned(new byte[1])), Cell.UNCHANGED));
        cache.put(new Entry(keyOf(2), 7, Cell.of(ByteSlice.ofOwned(object)), Cell.UNCHANGED));
        assertNull(cache.get(7, keyOf(1)));
        assertArrayEquals(object, cache.get(7, keyOf(2)));
    }

    private byte[] put(int number, int bytes) {
        byte[] object = new byte[bytes];
        random.nextBytes(object);
        cache.put(new Entry(keyOf(number), Cell.of(ByteSlice.ofOwned(object)), Cell.UNCHANGED));
        return object;
    }

    private byte @Nullable [] get(int number) {
        return cache.get(Entry.hashOf(keyOf(number)), keyOf(number));
    }

    private static ByteSlice keyOf(int number) {
        return ByteSlice.ofOwned(("key" + number).getBytes(UTF_8));
    }
}
