package io.murmur.capacity;

import io.murmur.capacity.VictimSearch.Found;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// One leaderless cache in linked regions of [TestNodes]. Each key has one byte, and each node has all partitions.
/// Writes and evictions reach all regions at once, except during a cut. The gateways of each region evict, from their
/// own knowledge of the uses.
final class LinkedCaches {

    static final int KEYS_MAX = 2_000;
    static final int REGION_NODES = 3;
    private static final int STEP_MILLIS = 10;

    final TestNodes nodes;
    private final Random random = new Random(1);

    /// The time of each key's write, by region and partition.
    private final List<List<Map<Key, Long>>> stored = new ArrayList<>();

    private final List<Runnable> afterCut = new ArrayList<>();
    private int nextPartition;

    /// @param isLimitOfDatabase whether the limit belongs to database 0, and not to the namespace
    LinkedCaches(int regions, WhenFull whenFull, boolean isLimitOfDatabase) {
        SizeLimit limit = new SizeLimit(KEYS_MAX, whenFull);
        List<SizeLimit> databases = new ArrayList<>(Collections.nCopies(Key.DATABASES, SizeLimit.NONE));
        databases.set(0, isLimitOfDatabase ? limit : SizeLimit.NONE);
        var cache = new Limits.OfNamespace(
                "cache", Limits.OfNamespace.LEADERLESS, isLimitOfDatabase ? SizeLimit.NONE : limit);
        nodes = new TestNodes(
                regions * REGION_NODES, new Limits(List.of(cache), databases, _ -> 0, TestNodes::partitionOf));
        nodes.regionNodes = REGION_NODES;
        for (int region = 0; region < regions; region++) {
            stored.add(IntStream.range(0, TestNodes.PARTITIONS)
                    .<Map<Key, Long>>mapToObj(_ -> new TreeMap<>())
                    .toList());
        }
        for (int node = 0; node < regions * REGION_NODES; node++) {
            restart(node);
        }
        nodes.run(500);
    }

    /// Starts a node again, without its memory of uses.
    void restart(int node) {
        nodes.restart(node);
        nodes.node(node).capacities.setComparesAges(true);
        for (int partition = 0; partition < TestNodes.PARTITIONS; partition++) {
            report(node, partition);
        }
    }

    private void report(int node, int partition) {
        int keys = stored.get(node / REGION_NODES).get(partition).size();
        nodes.of(node, "cache").report(partition, 0, new Usage(keys, keys));
    }

    int size(int region) {
        return stored.get(region).stream().mapToInt(Map::size).sum();
    }

    /// Reads a key through a random node, and returns whether it exists.
    boolean read(int region, Key key) {
        nodes.gatewayOf(region, random.nextInt(REGION_NODES)).capacities.recordRead(key);
        return stored.get(region).get(TestNodes.partitionOf(key)).containsKey(key);
    }

    void write(int region, Key key) {
        change(region, key, true);
    }

    private void change(int origin, Key key, boolean exists) {
        long writtenMillis = nodes.nowMillis;
        int partition = TestNodes.partitionOf(key);
        for (int region = 0; region < stored.size(); region++) {
            Map<Key, Long> keys = stored.get(region).get(partition);
            int firstNode = region * REGION_NODES;
            Runnable apply = () -> {
                keys.compute(key, (_, _) -> exists ? writtenMillis : null);
                for (int node = firstNode; node < firstNode + REGION_NODES; node++) {
                    if (exists && writtenMillis == nodes.nowMillis) {
                        nodes.of(node, "cache").touch(key);
                    }
                    report(node, partition);
                }
            };
            if (nodes.isCut && region != origin) {
                afterCut.add(apply);
            } else {
                apply.run();
            }
        }
    }

    void heal() {
        nodes.isCut = false;
        afterCut.forEach(Runnable::run);
        afterCut.clear();
    }

    /// Lets 10 ms pass. Each region then evicts, and a random one begins.
    void step() {
        nodes.run(STEP_MILLIS);
        int first = random.nextInt(stored.size());
        for (int turn = 0; turn < stored.size(); turn++) {
            int region = (first + turn) % stored.size();
            for (int left = TestNodes.PARTITIONS; left > 0 && size(region) > KEYS_MAX; left--) {
                evict(region, nextPartition++ % TestNodes.PARTITIONS);
            }
        }
    }

    private void evict(int region, int partition) {
        NamespaceCapacity capacity =
                nodes.gatewayOf(region, partition).capacities.of("cache");
        VictimSearch<Key> search = VictimSearch.inPartition(capacity, 0, partition);
        stored.get(region)
                .get(partition)
                .forEach((key, millis) -> search.add(new Found<>(key, partition, key, 1, millis)));
        search.choose(2, capacity.cutoff(0)).forEach(victim -> change(region, victim.key(), false));
    }
}
