package io.murmur.leaderless.eviction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.Usage;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaSizesTest {

    private static final Key KEY = Key.of("cache:k");

    private final CacheLane lane = new CacheLane();
    private final CacheLane.Limit cache = lane.limit("cache");

    @Test
    void countsNamesAndValuesByNamespaceAndDatabase() {
        lane.settle();
        assertEquals(Set.of(0, 1), cache.reports.keySet());
        lane.set(0, KEY, 100);
        lane.set(0, KEY, 10);
        lane.set(1, Key.inDatabase(3, KEY.bytes()), 20);
        lane.set(1, Key.of("other"), 30);
        lane.settle();
        assertEquals(new Usage(1, 17), cache.usage(0));
        assertEquals(new Usage(1, 27), cache.usage(3));
        assertEquals(new Usage(1, 35), lane.limit("default").usage(0));
    }

    @Test
    void reportsEachWriteOfALimitedDatabaseAndCountsTombstonesApart() {
        cache.bytesMax = 1_000;
        lane.settle();
        lane.set(0, KEY, 10);
        assertEquals(new Usage(1, 17), cache.usage(0));
        lane.delete(0, KEY);
        assertEquals(Usage.NONE, cache.usage(0));
        assertEquals(1, lane.sizes.tombstones());
        lane.store(0, KEY, StoredObject.ABSENT, Provenance.Source.SENT);
        assertEquals(0, lane.sizes.tombstones());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void countAfterARestartIsExactThoughKeysChangeMeanwhile(boolean isMeasured) {
        SplittableRandom random = new SplittableRandom(1);
        Map<Integer, Integer> sizes = new TreeMap<>();
        Runnable change = () -> {
            int number = random.nextInt(10_000, 16_000);
            if (random.nextInt(4) == 0) {
                lane.delete(number % 2, Key.of("cache:" + number));
                sizes.remove(number);
            } else {
                int valueBytes = random.nextInt(200);
                lane.set(number % 2, Key.of("cache:" + number), valueBytes);
                sizes.put(number, 11 + valueBytes);
            }
        };
        lane.isMeasured = isMeasured;
        for (int i = 0; i < 6_000; i++) {
            change.run();
        }
        lane.restart();
        int steps = 0;
        for (; lane.sizes.isCounting(); steps++) {
            lane.sizes.countStep(lane.now());
            for (int i = 0; i < 100; i++) {
                change.run();
            }
        }
        lane.settle();
        assertTrue(steps > 3, "the count took " + steps + " steps");
        assertEquals(new Usage(sizes.size(), sizes.values().stream().reduce(0, Integer::sum)), cache.usage(0));
        assertEquals(isMeasured, lane.objectsRead == 0);
    }

    @Test
    void reportsOnlyCompleteReplicas() {
        lane.set(1, KEY, 10);
        lane.isComplete = false;
        lane.settle();
        assertEquals(Set.of(), cache.reports.keySet());
        lane.isComplete = true;
        lane.settle();
        assertEquals(new Usage(1, 17), cache.usage(0));
        lane.cluster = TestCluster.of(
                CacheLane.SELF, TestCluster.map(2, List.of(CacheLane.SELF), List.of(CacheLane.PEER)), _ -> true);
        lane.settle();
        assertEquals(Set.of(0), cache.reports.keySet());
    }

    @Test
    void followsAPlanThatAddsNamespaces() {
        lane.set(0, KEY, 10);
        lane.settle();
        lane.namespaces = new Namespaces(
                TestNamespace.active("default", 1, 1),
                List.of(
                        Namespace.raft("a", 1, true),
                        TestNamespace.passive("b", 1),
                        TestNamespace.passive("cache", 1)));
        lane.settle();
        lane.set(0, Key.of("b:k"), 1);
        lane.settle();
        assertEquals(new Usage(1, 17), cache.usage(0));
        assertEquals(new Usage(1, 4), lane.limit("b").usage(0));
        assertEquals(Map.of(), lane.limit("a").reports);
    }

    @Test
    void countsAgainAfterACorruptRowWasRestored() {
        lane.set(0, KEY, 100);
        lane.settle();
        lane.store(0, KEY, lane.object(Value.of("v"), Expiry.NEVER, lane.millis), Provenance.Source.RESTORED);
        lane.settle();
        assertEquals(new Usage(1, 8), cache.usage(0));
    }

    @Test
    void tellsTheFirstCountFromLaterOnes() {
        assertFalse(lane.sizes.hasCountedAll());
        lane.settle();
        lane.store(0, KEY, lane.object(Value.of("v"), Expiry.NEVER, lane.millis), Provenance.Source.RESTORED);
        assertTrue(lane.sizes.isCounting());
        assertTrue(lane.sizes.hasCountedAll());
    }

    @Test
    void expiredKeysDoNotKeepARefusingNamespaceFull() {
        cache.bytesMax = 100;
        cache.evictable = Evictable.NONE;
        lane.set(0, KEY, 100, lane.millis + 1_500);
        lane.set(0, Key.of("cache:stays"), 9);
        lane.settle();
        assertEquals(new Usage(2, 127), cache.usage(0));
        lane.settle();
        assertEquals(new Usage(1, 20), cache.usage(0));
        lane.store(0, KEY, StoredObject.ABSENT, Provenance.Source.SENT);
        assertEquals(new Usage(1, 20), cache.usage(0));
        assertEquals(0, lane.sizes.tombstones());
    }

    @Test
    void expiredKeysBecomeTombstonesWhileAReplicaIsUnreachable() {
        lane.set(0, KEY, 100, lane.millis + 1_500);
        lane.set(0, Key.of("cache:stays"), 9);
        lane.settle();
        lane.millis += 60_000;
        lane.settle();
        assertEquals(0, lane.sizes.tombstones(), "a partition that can be purged is not counted again");

        lane.cluster = TestCluster.of(CacheLane.SELF, lane.cluster.partitionMap(), CacheLane.SELF::equals);
        lane.settle();
        assertEquals(1, lane.sizes.tombstones());
        assertEquals(new Usage(1, 20), cache.usage(0));

        lane.store(0, KEY, StoredObject.ABSENT, Provenance.Source.SENT);
        assertEquals(0, lane.sizes.tombstones());
        assertEquals(new Usage(1, 20), cache.usage(0));
    }

    @Test
    void onlyRecentWritesCountAsUses() {
        cache.bytesMax = 1_000;
        lane.store(0, KEY, lane.object(Value.of("v"), Expiry.NEVER, lane.millis - 100), Provenance.Source.FETCHED);
        lane.store(
                0,
                Key.of("cache:old"),
                lane.object(Value.of("v"), Expiry.NEVER, lane.millis - 60_000),
                Provenance.Source.FETCHED);
        lane.delete(0, Key.of("cache:deleted"));
        assertEquals(Set.of(KEY), cache.usedMillis.keySet());
    }
}
