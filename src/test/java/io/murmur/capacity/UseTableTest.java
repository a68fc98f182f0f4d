package io.murmur.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UseTableTest {

    private static final int ENTRIES = UseTable.ENTRIES_MIN;
    private static final long YEAR_MILLIS = 365 * 24 * 3_600_000L;

    private final UseTable table = new UseTable(ENTRIES);

    private static long identity(int number) {
        return UseTable.identityOf(Key.of("cache:" + number).hash());
    }

    private static long remembered(UseTable table, int from, int to) {
        return IntStream.range(from, to)
                .filter(number -> table.idleMillis(identity(number), YEAR_MILLIS) != Long.MAX_VALUE)
                .count();
    }

    @Test
    void measuresMillisecondsAndYearsEvenWhenTheTimeWrapsAround() {
        long start = (1L << 37) - 5;
        table.record(identity(1), true, start);
        assertEquals(1, table.idleMillis(identity(1), start + 1));
        assertEquals(2 * YEAR_MILLIS, table.idleMillis(identity(1), start + 2 * YEAR_MILLIS));
        assertEquals(0, table.idleMillis(identity(1), start - 1));
        assertEquals(Long.MAX_VALUE, table.idleMillis(identity(2), start));
    }

    @Test
    void forgetsTheOldestKeysWhenItOverflows() {
        int count = 10 * ENTRIES;
        IntStream.range(0, count).forEach(number -> table.record(identity(number), true, number));
        assertEquals(0, remembered(table, 0, count / 2));
        assertEquals(ENTRIES / 8, remembered(table, count - ENTRIES / 8, count));
        assertTrue(table.memoryMillis(identity(0), count) < count / 2);
    }

    @Test
    void keepsItsKeysDuringAFloodOfMisses() {
        int keys = ENTRIES / 2;
        IntStream.range(0, keys).forEach(number -> table.record(identity(number), true, 1));
        IntStream.range(keys, 50 * ENTRIES).forEach(number -> table.record(identity(number), false, number));
        assertTrue(remembered(table, 0, keys) > 0.93 * keys);
    }

    @Test
    void keepsTheTimesWhenItGrowsAndShrinks() {
        IntStream.range(0, 1_000).forEach(number -> table.record(identity(number), number % 2 == 0, number));
        UseTable large = new UseTable(64 * ENTRIES);
        large.record(identity(0), true, 999);
        table.copyTo(large, 1_000);
        UseTable small = new UseTable(ENTRIES);
        large.copyTo(small, 1_000);
        assertEquals(1, small.idleMillis(identity(0), 1_000));
        IntStream.range(1, 1_000)
                .forEach(number -> assertEquals(1_000 - number, small.idleMillis(identity(number), 1_000)));
    }

    @Test
    void growsWithTheKeysUpToItsMemoryAndIsFreedWithTheLimit() {
        TestNodes nodes = new TestNodes(1, TestNodes.cacheOf(1L << 40), 1, 4 * TestNodes.MIB);
        NamespaceAccounts cache = (NamespaceAccounts) nodes.of(0, "cache");
        cache.report(0, 0, new Usage(50_000, 1));
        nodes.run(500);
        assertEquals(1 << 17, cache.uses().entryCount(0));
        cache.report(0, 0, new Usage(50_000_000, 1));
        nodes.run(500);
        assertEquals(1 << 19, cache.uses().entryCount(0));
        cache.report(0, 1, new Usage(50_000, 1));
        nodes.run(500);
        assertEquals(1 << 18, cache.uses().entryCount(0));
        assertEquals(1 << 17, cache.uses().entryCount(1));
        nodes.configure(TestNodes.limits(SizeLimit.NONE, SizeLimit.NONE, SizeLimit.NONE));
        assertEquals(0, cache.uses().entryCount(0));
    }
}
