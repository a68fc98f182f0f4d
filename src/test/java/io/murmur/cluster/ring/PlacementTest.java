package io.murmur.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Placement.Member;
import io.murmur.machine.NodeId;
import io.murmur.sim.SeedPool;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests replica placement after random histories of joins, leaves, and changes of weights, zones and N. Use
/// `-Dmurmur.seeds` to run more seeds.
@Execution(ExecutionMode.CONCURRENT)
class PlacementTest {

    private static final Seeds SEEDS = Seeds.of(12, 60);
    private static final int STEPS = 10;

    private static List<Member> equal(int count, int zones) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Member(new NodeId(i + 1), zones == 0 ? "" : "zone " + i % zones, 1))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static PartitionMap first(List<Member> members, int partitions, int replicas) {
        return Planner.firstMap(members.stream().map(Member::node).toList(), new Partitions(partitions), replicas);
    }

    private static Member drawn(NodeId node, Random random) {
        return new Member(node, random.nextInt(5) == 0 ? "" : "zone " + random.nextInt(4), 1 + random.nextInt(4));
    }

    @Test
    void keepsZonesApartAndGivesEachNodeItsShare() {
        SeedPool.run(() -> SEEDS.stream().parallel().forEach(seed -> {
            Random random = new Random(~seed);
            List<Member> members = equal(3 + random.nextInt(12), random.nextInt(4));
            int replicas = 3;
            PartitionMap map = first(members, 256, replicas);
            for (int step = 0; step < STEPS; step++) {
                int place = random.nextInt(members.size());
                switch (random.nextInt(5)) {
                    case 0 -> members.remove(members.size() > replicas ? members.get(place) : null);
                    case 1 -> members.set(place, drawn(members.get(place).node(), random));
                    case 2 -> replicas = 1 + random.nextInt(Math.min(5, members.size()));
                    default -> members.add(drawn(new NodeId(random.nextLong()), random));
                }
                PartitionMap next = Placement.nextMap(map, members, replicas);
                PlacementGoals goals = new PlacementGoals(members, 256, replicas);
                assertTrue(goals.areMetBy(next), "seed " + seed + ", step " + step);
                assertTrue(goals.isLeast(map, next), "another map copies less: seed " + seed + ", step " + step);
                assertFirstInItsShare(next);
                Collections.shuffle(members, random);
                assertEquals(next, Placement.nextMap(map, members, replicas), "the order of members");
                assertEquals(
                        next.replicaSets(),
                        Placement.nextMap(next, members, replicas).replicaSets(),
                        "no change");
                map = next;
            }
        }));
    }

    private static void assertFirstInItsShare(PartitionMap map) {
        for (NodeId node : map.nodes()) {
            long firsts = map.replicaSets().stream()
                    .filter(set -> set.nodes().getFirst().equals(node))
                    .count();
            assertTrue(Math.abs(firsts * map.replicationFactor()
                            - map.partitionsOf(node).size())
                    < map.replicationFactor());
        }
    }

    /// Only the replicas that a node gains or loses may be copied.
    @Test
    void copiesOnlyShareOfJoiningOrLeavingNode() {
        List<Member> members = equal(3, 0);
        PartitionMap map = first(members, 256, 3);
        for (int count = 4; count <= 24; count++) {
            PartitionMap next = Placement.nextMap(map, equal(count, 0), 3);
            assertEquals(768 / count, copies(map, next), count + " nodes");
            map = next;
        }
        for (int count = 23; count >= 3; count--) {
            PartitionMap next = Placement.nextMap(map, equal(count, 0), 3);
            int held = map.partitionsOf(new NodeId(count + 1)).size();
            assertTrue(copies(map, next) <= 1.05 * held, count + " nodes: " + copies(map, next) + " for " + held);
            map = next;
        }
    }

    /// Tries all maps of four partitions with two replicas. This also validates the check that is used for larger
    /// maps.
    @Test
    void noOtherMapNeedsFewerCopies() {
        for (long seed : SEEDS.stream().toArray()) {
            Random random = new Random(~seed);
            PartitionMap old = first(equal(2 + random.nextInt(4), 0), 4, 2);
            List<Member> members = IntStream.rangeClosed(2, 5)
                    .mapToObj(i -> drawn(new NodeId(i), random))
                    .toList();
            PlacementGoals goals = new PlacementGoals(members, 4, 2);
            List<PartitionMap> all = IntStream.range(0, 6 * 6 * 6 * 6)
                    .mapToObj(number -> numbered(number, members))
                    .filter(goals::areMetBy)
                    .toList();
            int least = all.stream().mapToInt(map -> copies(old, map)).min().orElseThrow();
            all.forEach(map -> assertEquals(copies(old, map) == least, goals.isLeast(old, map)));
            assertEquals(least, copies(old, Placement.nextMap(old, members, 2)), "seed " + seed);
        }
    }

    private static PartitionMap numbered(int number, List<Member> four) {
        int[][] pairs = {{0, 1}, {0, 2}, {0, 3}, {1, 2}, {1, 3}, {2, 3}};
        List<PartitionMap.ReplicaSet> sets = new ArrayList<>();
        for (int rest = number; sets.size() < 4; rest /= pairs.length) {
            int[] pair = pairs[rest % pairs.length];
            sets.add(new PartitionMap.ReplicaSet(
                    1, List.of(four.get(pair[0]).node(), four.get(pair[1]).node())));
        }
        return new PartitionMap(1, new Partitions(4), sets);
    }

    @Test
    void givesJoiningNodeConsecutivePartitions() {
        PartitionMap map = first(equal(3, 0), 256, 3);
        for (int count = 4; count <= 12; count++) {
            map = Placement.nextMap(map, equal(count, 0), 3);
            List<Integer> held = map.partitionsOf(new NodeId(count));
            long runs = held.stream()
                    .filter(partition -> !held.contains(partition - 1))
                    .count();
            assertTrue(runs <= count, "it takes from each other node, but " + runs + " runs from " + (count - 1));
        }
    }

    @Full
    @Test
    void plansForHundredNodesAndManyPartitions() {
        List<Member> members = equal(100, 5);
        PartitionMap map = Placement.nextMap(first(equal(50, 0), 4_096, 3), members, 3);
        assertTrue(new PlacementGoals(members, 4_096, 3).areMetBy(map));
    }

    @Test
    void refusesMoreReplicasThanNodes() {
        PartitionMap map = first(equal(3, 0), 4, 3);
        assertThrows(IllegalArgumentException.class, () -> Placement.nextMap(map, equal(2, 0), 3));
    }

    private static int copies(PartitionMap before, PartitionMap after) {
        int copies = 0;
        for (int partition = 0; partition < before.partitions().count(); partition++) {
            for (NodeId replica : after.replicasOf(partition)) {
                copies += before.isReplica(replica, partition) ? 0 : 1;
            }
        }
        return copies;
    }
}
