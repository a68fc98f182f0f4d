package io.murmur.capacity;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import io.murmur.testing.Full;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares the hit rate with that of exact LRU, for keys with a Zipf distribution. The client reads at one node, and
/// writes a key after a miss. Another node has the replicas, and evicts from pages of keys with [Victims].
@Execution(ExecutionMode.CONCURRENT)
class HitRateTest {

    private static final int KEYS = 50_000;
    private static final int READS = 100_000;
    private static final int WARM_UP_READS = 50_000;
    private static final int PAGE_KEYS = 64;

    /// A cache in which each key has one byte.
    private static final class Cache {
        final TreeMap<Key, Long> writeNumbers = new TreeMap<>();
        final NamespaceCapacity capacity;
        final boolean evictsHalf;
        Key cursor = Key.beforeHash(0);
        long writes;

        Cache(NamespaceCapacity capacity, boolean evictsHalf) {
            this.capacity = capacity;
            this.evictsHalf = evictsHalf;
            IntStream.range(0, TestNodes.PARTITIONS).forEach(partition -> capacity.report(partition, 0, Usage.NONE));
        }

        void write(Key key) {
            writeNumbers.put(key, writes++);
            capacity.touch(key);
            report();
            while (capacity.excessShare(0) > 0) {
                evictFromNextPage();
                report();
            }
        }

        void report() {
            capacity.report(0, 0, new Usage(writeNumbers.size(), writeNumbers.size()));
        }

        void evictFromNextPage() {
            List<Victims.Candidate<Key>> page = new ArrayList<>();
            while (page.size() < PAGE_KEYS) {
                Map.Entry<Key, Long> next = writeNumbers.higherEntry(cursor);
                next = next == null ? writeNumbers.firstEntry() : next;
                cursor = next.getKey();
                page.add(Victims.Candidate.of(cursor, cursor, 1, next.getValue(), capacity));
            }
            long bytes = (long) (capacity.excessShare(0) * writeNumbers.size());
            List<Victims.Candidate<Key>> victims = evictsHalf
                    ? Victims.chooseUpToHalf(page, bytes, Cutoff.NONE)
                    : Victims.choose(page, bytes, Cutoff.NONE);
            victims.forEach(victim -> writeNumbers.remove(victim.subject()));
        }
    }

    @ParameterizedTest(name = "exponent {0}, {1} keys, {2} reads per ms, {3} KiB for uses, half: {5}")
    @CsvSource({
        "0.99, 5000, 10, 16384, 1, false",
        "0.99, 5000, 10, 16384, 1.5, true",
        // The cache turns over in about a second.
        "0.8, 5000, 10, 16384, 1, false",
        "0.8, 5000, 10, 16384, 1.5, true",
        // The table of uses has room for half of the keys.
        "0.8, 16000, 10, 64, 3, false"
    })
    @Full
    void staysCloseToExactLru(
            double exponent, int cacheKeys, int readsPerMilli, long useKibibytes, double pointsMax, boolean half) {
        TestNodes nodes = new TestNodes(2, TestNodes.cacheOf(cacheKeys), 1, useKibibytes << 10);
        Cache cache = new Cache(nodes.of(0, "cache"), half);
        LinkedHashMap<Key, Boolean> exact = new LinkedHashMap<>(16, 0.75f, true);
        double[] weights = IntStream.rangeClosed(1, KEYS)
                .mapToDouble(rank -> Math.pow(rank, -exponent))
                .toArray();
        Arrays.parallelPrefix(weights, Double::sum);
        Random random = new Random(1);
        int hits = 0;
        int exactHits = 0;
        for (int read = 0; read < READS; read++) {
            Key key = Key.of("cache:" + Math.abs(Arrays.binarySearch(weights, random.nextDouble(weights[KEYS - 1]))));
            int counted = read < WARM_UP_READS ? 0 : 1;
            nodes.node(1).capacities.recordRead(key);
            if (cache.writeNumbers.containsKey(key)) {
                hits += counted;
            } else {
                cache.write(key);
            }
            if (exact.put(key, true) != null) {
                exactHits += counted;
            } else if (exact.size() > cacheKeys) {
                exact.pollFirstEntry();
            }
            nodes.run(read % readsPerMilli == 0 ? 1 : 0);
        }
        double points = 100.0 / (READS - WARM_UP_READS);
        assertTrue(
                (exactHits - hits) * points < pointsMax, hits * points + " % instead of " + exactHits * points + " %");
    }
}
