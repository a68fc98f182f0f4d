package io.murmur.capacity;

import static io.murmur.capacity.TestNodes.MIB;
import static io.murmur.capacity.TestNodes.PARTITIONS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Checks that the nodes keep a cache near its limit, although each decides alone from delayed reports.
///
/// The model has only the sizes of partitions. The first live replica of a partition writes and evicts, and the others
/// follow with a delay. The seed chooses the nodes, the delays, the skew and the speeds. In each run a node crashes and
/// returns with stale replicas, and the limit is halved.
class SizeControlSimulationTest {

    private static final Seeds SEEDS = Seeds.of(2, 10);
    private static final int STEP_MILLIS = 5;

    private static final class Run {
        final long seed;
        final Random random;
        final int nodeCount;
        final TestNodes nodes;
        /// The share of the writes that go to partition 0, as if to one hash tag.
        final double skew;
        /// The time in which the clients write as much as the limit.
        final int turnoverMillis;
        /// How many times faster than that each node can evict.
        final double[] speeds;
        /// The number of steps by which each node's followers lag.
        final int[] lags;
        final long[] sizes = new long[PARTITIONS];
        final List<long[]> history = new ArrayList<>();

        long limit = 100 * MIB;
        /// A node whose replicas are stuck at `staleSizes`, except in its first partition, or -1.
        int staleNode = -1;
        long[] staleSizes = new long[PARTITIONS];

        Run(long seed) {
            this.seed = seed;
            random = new Random(seed * 7919);
            nodeCount = 3 + random.nextInt(6);
            nodes = new TestNodes(nodeCount, TestNodes.cacheOf(limit), seed, MIB);
            nodes.delayMillisMax = 1 + random.nextInt(30);
            nodes.lossRate = random.nextInt(3) * 0.01;
            skew = random.nextInt(3) * 0.3;
            turnoverMillis = 2_000 << random.nextInt(4);
            speeds = random.doubles(nodeCount, 0.5, 3).toArray();
            lags = random.ints(nodeCount, 0, 4).toArray();
        }

        boolean isReplica(int node, int partition) {
            return Math.floorMod(node - partition, nodeCount) < 3;
        }

        boolean isStale(int node, int partition) {
            return node == staleNode && partition != node;
        }

        int leaderOf(int partition) {
            int first = partition % nodeCount;
            return nodes.node(first).isUp && !isStale(first, partition) ? first : (first + 1) % nodeCount;
        }

        /// Runs for a time, and checks at each step that the size is between two multiples of the limit.
        void run(int millis, boolean writes, double low, double high) {
            for (int step = 0; step < millis / STEP_MILLIS; step++) {
                int[] leaders =
                        IntStream.range(0, PARTITIONS).map(this::leaderOf).toArray();
                if (writes) {
                    write(leaders);
                }
                report(leaders);
                IntStream.range(0, nodeCount).forEach(node -> evict(node, leaders));
                nodes.run(STEP_MILLIS);
                double fill = (double) Arrays.stream(sizes).sum() / limit;
                assertTrue(
                        fill >= low && fill <= high,
                        () -> "seed " + seed + " at " + nodes.nowMillis + " ms: " + fill + " of the limit");
            }
        }

        void write(int[] leaders) {
            for (int write = 0; write < 8; write++) {
                int partition = random.nextDouble() < skew ? 0 : random.nextInt(PARTITIONS);
                Room room = nodes.of(leaders[partition], "cache").room(0);
                assertTrue(room == Room.FREE || room == Room.EVICTION_BEHIND, () -> "seed " + seed + ": " + room);
                sizes[partition] += room == Room.FREE ? limit * STEP_MILLIS / turnoverMillis / 8 : 0;
            }
        }

        void report(int[] leaders) {
            history.add(sizes.clone());
            for (int node = 0; node < nodeCount; node++) {
                long[] lagging = history.get(Math.max(0, history.size() - 1 - lags[node]));
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    long[] seen = leaders[partition] == node ? sizes : isStale(node, partition) ? staleSizes : lagging;
                    if (isReplica(node, partition)) {
                        nodes.of(node, "cache").report(partition, 0, new Usage(1, seen[partition]));
                    }
                }
            }
        }

        void evict(int node, int[] leaders) {
            NamespaceCapacity cache = nodes.of(node, "cache");
            double share = Math.min(cache.excessShare(0), speeds[node] * STEP_MILLIS / turnoverMillis);
            for (int partition = 0; share > 0 && partition < PARTITIONS; partition++) {
                if (leaders[partition] == node) {
                    sizes[partition] -= (long) (sizes[partition] * share);
                    cache.report(partition, 0, new Usage(1, sizes[partition]));
                    cache.recordEvictions(0, 1);
                }
            }
        }
    }

    @Test
    void keepsTheCacheWithinTenPercentOfItsLimit() {
        for (long seed : SEEDS.stream().toArray()) {
            Run run = new Run(seed);
            run.run(run.turnoverMillis + 500, true, 0, 1.1);
            run.run(2_000, true, 0.9, 1.1);

            int crashed = run.random.nextInt(run.nodeCount);
            run.staleSizes = run.sizes.clone();
            run.nodes.node(crashed).isUp = false;
            run.run(2_000, true, 0.9, 1.1);

            run.limit /= 2;
            run.nodes.configure(TestNodes.cacheOf(run.limit));
            run.run(2 * run.turnoverMillis, false, 0.9, 2.2);
            run.run(1_000, true, 0.9, 1.1);

            run.nodes.restart(crashed);
            run.staleNode = crashed;
            run.run(2_000, true, 0.9, 1.1);
            run.staleNode = -1;
            run.run(2_000, true, 0.9, 1.1);
            run.run(1_000, false, 0.9, 1.1);
            run.run(1_000, false, 0.9, 1.03);
        }
    }
}
