package io.murmur.capacity;

import static io.murmur.capacity.LinkedCaches.KEYS_MAX;
import static io.murmur.capacity.LinkedCaches.REGION_NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that no region evicts the keys that another one reads. Clients read each hot key four times a second, and
/// write 400 other keys a second, which replaces the cache in 5 s.
class LinkedReadsTest {

    private static final int EAST = 0;
    private static final int WEST = 1;
    private static final int STEPS_PER_SECOND = 100;
    private static final int STEPS_PER_READ = 25;
    private static final int WRITES_PER_STEP = 4;

    private LinkedCaches caches = new LinkedCaches(2, WhenFull.EVICT, false);
    private int written;

    private record Reader(int region, List<Key> keys) {}

    private Reader writeHotKeys(int region, int count) {
        List<Key> keys = IntStream.range(0, count)
                .mapToObj(number -> Key.of("cache:hot" + region + ":" + number))
                .toList();
        keys.forEach(key -> caches.write(region, key));
        return new Reader(region, keys);
    }

    /// Returns the number of misses.
    private int run(int seconds, List<Integer> writingRegions, Reader... readers) {
        int misses = 0;
        for (int step = 0; step < seconds * STEPS_PER_SECOND; step++) {
            for (int write = 0; write < WRITES_PER_STEP && !writingRegions.isEmpty(); write++) {
                caches.write(writingRegions.get(write % writingRegions.size()), Key.of("cache:" + written++));
            }
            for (Reader reader : readers) {
                for (int index = step % STEPS_PER_READ; index < reader.keys().size(); index += STEPS_PER_READ) {
                    misses += caches.read(reader.region(), reader.keys().get(index)) ? 0 : 1;
                }
            }
            caches.step();
        }
        return misses;
    }

    private void assertKeepsLimit(int region) {
        assertEquals(KEYS_MAX, caches.size(region), 0.05 * KEYS_MAX);
    }

    @ParameterizedTest(name = "{0} regions, writes in {1}, {2}, limit of the database: {3}, {4} hot keys")
    @CsvSource({
        "2, 0, EVICT, false, 200",
        "2, 1, EVICT, false, 200",
        "2, 0, EVICT_EXPIRING, false, 200",
        "3, 2, EVICT, true, 200",
        // The other keys stay for less than two seconds.
        "2, 0, EVICT, false, 1400"
    })
    void keepsKeysThatOnlyOneRegionReads(int regions, int writer, WhenFull whenFull, boolean ofDatabase, int hotKeys) {
        caches = new LinkedCaches(regions, whenFull, ofDatabase);
        assertEquals(0, run(10, List.of(writer), writeHotKeys(EAST, hotKeys)));
        assertKeepsLimit(EAST);
    }

    /// The other tests would notice if reads did not cross.
    @Test
    void losesHotKeysIfReadsDoNotCross() {
        caches.nodes.losesLinkedReads = true;
        assertTrue(run(8, List.of(EAST), writeHotKeys(EAST, 200)) > 200);
    }

    @Test
    void keepsDifferentHotKeysOfBothRegionsDespiteLostMessages() {
        caches.nodes.lossRate = 0.1;
        assertEquals(0, run(10, List.of(EAST, WEST), writeHotKeys(EAST, 200), writeHotKeys(WEST, 200)));
    }

    @Test
    void idleRegionKnowsHotKeysWhenClientsFailOver() {
        Reader reader = writeHotKeys(EAST, 200);
        run(7, List.of(EAST), reader);
        caches.nodes.isCut = true;
        // West evicts for two seconds before the readers arrive.
        run(2, List.of(WEST));
        assertEquals(0, run(2, List.of(WEST), new Reader(WEST, reader.keys())));
        assertKeepsLimit(WEST);
    }

    @Test
    void readsDuringCutCountAfterIt() {
        Reader reader = writeHotKeys(EAST, 200);
        caches.nodes.isCut = true;
        assertEquals(0, run(8, List.of(EAST), reader));
        assertKeepsLimit(EAST);
        assertEquals(0, caches.nodes.linkBytes);
        caches.heal();
        run(1, List.of());
        for (Key key : reader.keys()) {
            assertTrue(caches.nodes.of(REGION_NODES, "cache").idleMillis(key) <= 1_000);
        }
        assertEquals(0, run(6, List.of(WEST), reader));
    }

    @Test
    void keepsHotKeysWhileGatewaysFail() {
        Reader reader = writeHotKeys(EAST, 200);
        int misses = run(6, List.of(EAST), reader);
        caches.nodes.node(0).isUp = false;
        caches.nodes.node(REGION_NODES).isUp = false;
        assertEquals(0, misses + run(6, List.of(EAST), reader));
    }

    @Test
    void keyCrossesOncePerRoundHoweverOftenItIsRead() {
        Reader reader = writeHotKeys(EAST, 1_000);
        run(1, List.of());
        run(10, List.of(), reader);
        // These were 40,000 reads.
        assertTrue(caches.nodes.linkBytes < 8L * reader.keys().size(), caches.nodes.linkBytes + " bytes");
    }

    @Test
    void readsOfOtherProtocolsStayInTheirRegion() {
        TestNodes nodes = new TestNodes(2, TestNodes.cacheOf(KEYS_MAX));
        nodes.regionNodes = 1;
        nodes.node(0).capacities.recordRead(Key.of("cache:a"));
        nodes.run(1_000);
        assertEquals(0, nodes.linkBytes);
    }
}
