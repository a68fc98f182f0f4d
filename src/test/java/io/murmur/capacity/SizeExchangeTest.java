package io.murmur.capacity;

import static io.murmur.capacity.TestNodes.MIB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.SizeFigures.Counters;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What four nodes learn from each other. The first three have the replicas of one partition, and the last has none.
class SizeExchangeTest {

    private static final Key KEY = Key.of("cache:a");
    private static final int PARTITION = TestNodes.partitionOf(KEY);

    private final TestNodes nodes = new TestNodes(4, TestNodes.cacheOf(100 * MIB));

    private void report(int node, long mebibytes) {
        nodes.of(node, "cache").report(PARTITION, 0, new Usage(mebibytes, mebibytes * MIB));
    }

    private void reportAtAllReplicas(long mebibytes) {
        List.of(0, 1, 2).forEach(node -> report(node, mebibytes));
    }

    private SizeFigures figuresAt(int node) {
        return nodes.node(node).capacities.figures().getFirst();
    }

    private IdleTime idleTimeAt(int node) {
        List<IdleTime> results = new ArrayList<>();
        nodes.node(node).findIdleTime(KEY, results::add);
        nodes.run(1_500);
        assertEquals(1, results.size());
        return results.getFirst();
    }

    @Test
    void countsEachPartitionOnceAndAddsUpTheCounters() {
        reportAtAllReplicas(60);
        nodes.of(3, "cache").report(PARTITION ^ 1, 0, new Usage(1, MIB));
        nodes.of(0, "cache").recordLookups(0, 3, 1);
        nodes.of(3, "cache").recordLookups(0, 2, 0);
        nodes.of(1, "cache").recordEvictions(0, 7);
        nodes.of(2, "cache").recordRefusal(0);
        nodes.run(1_000);
        for (int node = 0; node < 4; node++) {
            assertEquals(new Usage(61, 61 * MIB), figuresAt(node).usage());
            assertEquals(new Counters(7, 1, 5, 1), figuresAt(node).cluster());
        }
        assertEquals(new Counters(0, 0, 2, 0), figuresAt(3).own());

        nodes.node(0).isUp = false;
        nodes.run(1_000);
        assertEquals(61 * MIB, figuresAt(3).usage().bytes());
    }

    @Test
    void doesNotScaleTheFirstReportAfterAStartToAllPartitions() {
        report(0, 60);
        nodes.run(1_000);
        assertEquals(0, nodes.of(0, "cache").excessShare(0));
        assertEquals(60 * MIB, figuresAt(3).usage().bytes());
    }

    @Test
    void outvotesAStaleReplica() {
        reportAtAllReplicas(90);
        report(0, 400);
        nodes.run(1_500);
        for (int node = 0; node < 4; node++) {
            assertEquals(0, nodes.of(node, "cache").excessShare(0));
            assertEquals(90 * MIB, figuresAt(node).usage().bytes());
        }
        report(0, 90);
        nodes.run(250);
        assertEquals(90 * MIB, figuresAt(0).usage().bytes());
    }

    @Test
    void outvotesARestartedReplicaWithTheFirstReportsOfTheOthers() {
        reportAtAllReplicas(90);
        nodes.run(1_000);
        nodes.restart(0);
        report(0, 400);
        nodes.run(350);
        assertEquals(0, nodes.of(0, "cache").excessShare(0));
        assertEquals(Room.FREE, nodes.of(0, "cache").room(0));
    }

    @Test
    void delaysTheWritesOfANodeThatIsAheadOfTheOtherReplicas() {
        reportAtAllReplicas(60);
        nodes.run(1_000);
        report(0, 110);
        nodes.run(10_000);
        assertEquals(Room.EVICTION_BEHIND, nodes.of(0, "cache").room(0));
        assertEquals(0, nodes.of(0, "cache").excessShare(0));
        assertEquals(Room.FREE, nodes.of(1, "cache").room(0));
        report(0, 100);
        assertEquals(Room.FREE, nodes.of(0, "cache").room(0));
    }

    @Test
    void stopsEvictingAndRefusesNothingWhileTheOthersHaveNotFetchedItsEvictions() {
        reportAtAllReplicas(107);
        nodes.run(1_000);
        NamespaceCapacity cache = nodes.of(0, "cache");
        assertTrue(cache.excessShare(0) > 0);
        report(0, 98);
        nodes.run(2_000);
        assertEquals(0, cache.excessShare(0));
        assertEquals(107 * MIB, figuresAt(0).usage().bytes());
        nodes.run(10_000);
        assertEquals(Room.EVICTION_BEHIND, cache.room(0));
    }

    @Test
    void countsALargeWriteThatTheOthersHaveNotReportedYet() {
        reportAtAllReplicas(0);
        nodes.run(1_000);
        report(0, 110);
        nodes.run(400);
        assertEquals(Room.EVICTION_BEHIND, nodes.of(0, "cache").room(0));
    }

    @Test
    void stopsEvictingAtItsShareBeforeTheOthersReportTheirs() {
        reportAtAllReplicas(60);
        NamespaceCapacity cache = nodes.of(3, "cache");
        cache.report(PARTITION ^ 1, 0, new Usage(1, 60 * MIB));
        nodes.run(1_000);
        assertTrue(cache.excessShare(0) > 0);
        cache.report(PARTITION ^ 1, 0, new Usage(1, 49 * MIB));
        assertEquals(0, cache.excessShare(0));
    }

    @Test
    void repairsLostMessagesAndInformsARestartedNode() {
        nodes.run(1_000);
        nodes.lossRate = 1;
        reportAtAllReplicas(60);
        nodes.run(500);
        nodes.lossRate = 0;
        nodes.run(2_500);
        assertEquals(60 * MIB, figuresAt(3).usage().bytes());

        nodes.restart(3);
        nodes.run(600);
        assertEquals(60 * MIB, figuresAt(3).usage().bytes());
    }

    @Test
    void isNearlySilentWithoutLimitsAndChanges() {
        nodes.configure(TestNodes.limits(SizeLimit.NONE, SizeLimit.NONE, SizeLimit.NONE));
        reportAtAllReplicas(60);
        nodes.run(5_000);
        assertEquals(60 * MIB, figuresAt(3).usage().bytes());
        long before = nodes.sentMessages;
        nodes.run(8_000);
        // Each of 4 nodes repeats its sizes of 3 namespaces to 3 others once.
        assertEquals(4 * 3 * 3, nodes.sentMessages - before);
    }

    @Test
    void sendsAReadToTheReplicasOfItsKey() {
        reportAtAllReplicas(1);
        nodes.run(1_000);
        nodes.node(3).capacities.recordRead(KEY);
        nodes.run(300);
        for (int node = 0; node < 3; node++) {
            assertTrue(nodes.of(node, "cache").idleMillis(KEY) <= 300);
            assertEquals(Long.MAX_VALUE, nodes.of(node, "cache").idleMillis(Key.inDatabase(1, KEY.name())));
        }
        assertEquals(Long.MAX_VALUE, nodes.of(3, "cache").idleMillis(KEY));
    }

    @Test
    void findsTheIdleTimeAtANodeThatHasRestartedOrHasNoReplica() {
        reportAtAllReplicas(1);
        nodes.of(0, "cache").touch(KEY);
        nodes.run(4_000);
        nodes.of(1, "cache").touch(KEY);
        nodes.restart(2);
        report(2, 1);
        nodes.run(3_000);
        assertEquals(3, idleTimeAt(2).seconds());
        assertEquals(4, idleTimeAt(3).seconds());
    }

    @Test
    void givesALowerBoundIfNoReplicaRemembersAUseOrReplies() {
        nodes.run(5_000);
        reportAtAllReplicas(1);
        nodes.run(2_000);
        nodes.lossRate = 1;
        assertEquals(new IdleTime(2_000, false), idleTimeAt(0));
        assertNull(nodes.node(0).capacities.idleTime(Key.of("jobs:a")));
    }

    @Test
    void firstReportOfAReplicaReplacesThoseOfOtherNodesAtOnce() {
        reportAtAllReplicas(90);
        nodes.run(1_000);
        report(3, 90);
        assertEquals(90 * MIB, figuresAt(3).usage().bytes());
        assertEquals(0, nodes.of(3, "cache").excessShare(0));
        assertEquals(Room.FREE, nodes.of(3, "cache").room(0));
    }

    @Test
    void largeIdleClusterRepeatsToFewNodesButAnswersOneThatHasLostTheSizes() {
        TestNodes large = new TestNodes(30, TestNodes.cacheOf(100 * MIB));
        large.of(17, "cache").report(PARTITION, 0, new Usage(1, MIB));
        large.run(20_000);
        long sent = large.sentMessages;
        large.run(8_000);
        // The namespace with a limit repeats four times, and the two others once.
        assertEquals(30 * 6 * 4, large.sentMessages - sent);

        large.node(0).capacities.tick(List.of(), Gateways.NONE, (_, _) -> {}, (_, _) -> {});
        large.run(1_000);
        assertEquals(MIB, large.node(0).capacities.figures().getFirst().usage().bytes());
    }
}
