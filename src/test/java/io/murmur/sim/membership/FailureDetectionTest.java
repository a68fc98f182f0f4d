package io.murmur.sim.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.heartbeat.Suspicion;
import io.murmur.cluster.membership.MemberStage;
import io.murmur.cluster.membership.MembershipInput;
import io.murmur.cluster.membership.WatchReport;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the detection of failures among nodes that watch only a few others. All times are simulated. Node 0 has the
/// neighbours 1 and 11.
class FailureDetectionTest {

    private static final int SIZE = 12;
    private static final long FOREVER = 600_000;

    /// The timeout, and the interval at which it is checked.
    private static final long TIMEOUT_MILLIS = 1_500 + 250;

    private final IdleCluster cluster = new IdleCluster(SIZE, false, 1);

    private static IdleCluster.Links without(BiPredicate<Integer, Integer> isCut) {
        return (from, to) -> isCut.test(from, to) ? IdleCluster.Links.LOST : 1;
    }

    @Test
    void idleCostDoesNotGrowWithTheCluster() {
        long small = new IdleCluster(3, false, 1).bytesPerNodeAndSecond(10);
        long large = new IdleCluster(60, false, 1).bytesPerNodeAndSecond(10);

        assertTrue(large < 1.3 * small, small + " and " + large);
    }

    @Test
    void watchesAllMembersBelowTheFeatureLevel() {
        assertEquals(
                Set.of(IdleCluster.idOf(1), IdleCluster.idOf(11)),
                Set.copyOf(cluster.report(0).watched()));

        cluster.tell(0, new MembershipInput.AnnouncementsChanged(false));
        cluster.run(5_000);

        assertEquals(SIZE - 1, cluster.report(0).watched().size());
    }

    @Test
    void gossipTellsAllOfAPauseAndAllSeeTheReturn() {
        IdleCluster large = new IdleCluster(60, false, 1);
        large.pause(7, 20_000);

        assertTrue(large.millisUntil(() -> !large.reaches(6, 7)) <= TIMEOUT_MILLIS);
        large.run(3_500);
        assertEquals(0, large.reachedBy(7));
        large.millisUntil(() -> large.reachedBy(7) > 0);
        large.run(500);
        assertEquals(59, large.reachedBy(7));
        assertEquals(0, large.falseAlarms());
    }

    @ParameterizedTest
    @CsvSource({"1,true,true", "1,true,false", "1,false,true", "6,true,true", "6,true,false", "6,false,true"})
    void nodeWithARequestNoticesABrokenLinkAsQuicklyAsBefore(int peer, boolean isOutCut, boolean isInCut) {
        ToLongFunction<IdleCluster> detect = nodes -> {
            nodes.setLinks(without(
                    (from, to) -> (isOutCut && from == 0 && to == peer) || (isInCut && from == peer && to == 0)));
            nodes.tell(0, new MembershipInput.TrafficSent(IdleCluster.idOf(peer)));
            return nodes.millisUntil(() -> !nodes.reaches(0, peer));
        };

        // The last heartbeat of an earlier release may be up to one interval older than the request.
        assertTrue(detect.applyAsLong(cluster) <= detect.applyAsLong(new IdleCluster(SIZE, true, 1)) + 250);
        cluster.run(30_000);
        assertFalse(cluster.reaches(peer, 0));
        assertEquals(2, cluster.falseAlarms(), "each end loses the other once, and no other node is affected");
    }

    /// The idle peer may begin to probe the node at any moment after the request was lost.
    @ParameterizedTest
    @ValueSource(ints = {4, 5, 7})
    void probesOfAnIdlePeerDoNotHideThatItMissesARequest(int size) {
        for (int seed = 0; seed < 20; seed++) {
            long now = millisUntilLostRequestIsNoticed(new IdleCluster(size, false, seed));
            long before = millisUntilLostRequestIsNoticed(new IdleCluster(size, true, seed));

            assertTrue(now <= before + 250, "seed " + seed + ": " + before + " and " + now);
        }
    }

    @Test
    void requestsKeepALinkAliveWhoseHeartbeatsAreLost() {
        cluster.setLinks(without((from, to) -> from == 0 && to == 1));
        for (int round = 0; round < 40; round++) {
            cluster.tell(0, new MembershipInput.TrafficSent(IdleCluster.idOf(1)));
            cluster.tell(1, new MembershipInput.FramesHeard(List.of(IdleCluster.idOf(0))));
            cluster.run(250);
        }

        assertEquals(0, cluster.falseAlarms());
    }

    private static long millisUntilLostRequestIsNoticed(IdleCluster nodes) {
        int peer = IntStream.range(1, nodes.size())
                .filter(node -> !nodes.report(0).watched().contains(IdleCluster.idOf(node)))
                .findFirst()
                .orElse(1);
        nodes.setLinks(without((from, to) -> from == 0 && to == peer));
        nodes.tell(0, new MembershipInput.TrafficSent(IdleCluster.idOf(peer)));
        return nodes.millisUntil(() -> !nodes.reaches(0, peer));
    }

    @Test
    void allSeeThatTheSuspicionOfABrokenLinkIsRefuted() {
        cluster.setLinks(without((from, to) -> from + to == 1));
        cluster.run(2_500);
        assertTrue(cluster.reaches(0, 1), "no request depends on the link");
        cluster.run(60_000);

        assertEquals(
                List.of(
                        new WatchReport.Observed(
                                IdleCluster.idOf(0), new Suspicion(IdleCluster.idOf(1), 99, true, true)),
                        new WatchReport.Observed(
                                IdleCluster.idOf(1), new Suspicion(IdleCluster.idOf(0), 99, true, true))),
                cluster.report(6).suspicions());
        cluster.setLinks(IdleCluster.Links.STEADY);
        cluster.run(2_000);
        assertEquals(List.of(), cluster.report(6).suspicions());
    }

    @Test
    void findsABrokenLinkBetweenIdleNodesThatAreNotNeighbours() {
        cluster.setLinks(without((from, to) -> from == 0 && to == 6));
        cluster.run(15_000);

        assertFalse(cluster.reaches(0, 6) || cluster.reaches(6, 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 6})
    void bothSidesLearnTheWholeExtentOfAPartition(int side) {
        cluster.setLinks(without((from, to) -> (from < side) != (to < side)));
        cluster.run(5_000);

        for (int node = 0; node < SIZE; node++) {
            assertEquals(node < side ? side - 1 : SIZE - side - 1, cluster.reachedBy(node));
        }
    }

    @Test
    void watchesTheNextMemberWhenANeighbourHasFailed() {
        cluster.pause(1, FOREVER);
        cluster.run(10_000);

        assertEquals(
                Set.of(IdleCluster.idOf(2), IdleCluster.idOf(11)),
                Set.copyOf(cluster.report(0).watched()));
    }

    @Test
    void timeoutGrowsWithJitterAndShrinksAgain() {
        // The heartbeats of node 1 arrive in one burst per second.
        cluster.setLinks((from, _) -> from == 1 ? 1_000 - cluster.millis() % 1_000 : 1);
        cluster.run(60_000);
        cluster.setLinks(IdleCluster.Links.STEADY);
        cluster.run(2_000);
        cluster.pause(1, 10_000);
        assertTrue(cluster.millisUntil(() -> !cluster.reaches(0, 1)) > TIMEOUT_MILLIS);

        cluster.run(80_000);
        cluster.pause(1, FOREVER);
        assertTrue(cluster.millisUntil(() -> !cluster.reaches(0, 1)) <= TIMEOUT_MILLIS);
    }

    @Test
    void grownTimeoutAlsoHoldsForALinkWithRequests() {
        IdleCluster three = new IdleCluster(3, false, 1);
        three.setLinks((from, _) -> from == 0 ? 1_000 - three.millis() % 1_000 : 1);
        three.run(60_000);
        three.setLinks(IdleCluster.Links.STEADY);
        three.run(2_000);
        three.tell(0, new MembershipInput.TrafficSent(IdleCluster.idOf(1)));
        three.setLinks(without((from, to) -> from == 0 && to == 1));

        assertTrue(three.millisUntil(() -> !three.reaches(0, 1)) > TIMEOUT_MILLIS + 750);
    }

    /// With three nodes, all watch all, so only the adaptation can make a difference.
    @ParameterizedTest
    @EnumSource(names = {"JITTER", "SLOW_NODE"})
    void raisesFewerFalseAlarmsThanAFixedTimeout(Disturbance disturbance) {
        long before = disturbance.falseAlarms(new IdleCluster(3, true, 1), 300, 1);
        long now = disturbance.falseAlarms(new IdleCluster(3, false, 1), 300, 1);

        assertTrue(5 * now < before, before + " and " + now);
    }

    @Test
    void slowNodeKnowsItsDelayAndOthersDoNotTakeItForTheirs() {
        cluster.delayInput(0, 1_200);
        cluster.pause(6, 1_200);
        cluster.run(2_000);

        assertEquals(
                List.of(0, 6),
                IntStream.range(0, SIZE)
                        .filter(node -> cluster.report(node).ownDelayMillis() > 0)
                        .boxed()
                        .toList());
        cluster.run(10_000);
        assertEquals(0, cluster.report(0).ownDelayMillis());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lateHeartbeatsLookLikeAWrongClockOnlyWithoutEchoes(boolean isEarlierRelease) {
        IdleCluster three = new IdleCluster(3, isEarlierRelease, 1);
        three.setLinks((_, to) -> to == 0 ? 900 : 1);
        three.run(30_000);

        assertEquals(isEarlierRelease, three.view(0).clock().isSkewed());
    }

    @Test
    void learnsOfSetClocksOfMembersThatItDoesNotWatch() {
        IntStream.rangeClosed(2, 10).forEach(node -> cluster.setClock(node, -60_000));
        cluster.run(750);

        assertEquals(60_000, (double) cluster.view(0).clock().leadMillis(), 10);
        assertFalse(cluster.view(5).clock().isSkewed());
    }

    @Test
    void plannedStopReachesAllMembersDespiteALostHeartbeat() {
        cluster.setLinks(without((from, _) -> from == 0));
        cluster.tell(0, new MembershipInput.StageChanged(1, MemberStage.LEAVING));
        cluster.setLinks(IdleCluster.Links.STEADY);
        cluster.run(500);

        for (int node = 0; node < SIZE; node++) {
            assertEquals(
                    MemberStage.LEAVING, cluster.view(node).members().getFirst().stage());
        }
    }
}
