package io.murmur.cluster.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Tests the exchange in a simulated cluster. `-Dmurmur.seeds=1000` runs more seeds.
final class LoadExchangeTest {

    private static final Seeds SEEDS = Seeds.of(4, 20);
    private static final int HOUR = 3_600;

    private final LoadCluster cluster = new LoadCluster(1);
    private final LoadCluster.Node a = cluster.node("a");
    private final LoadCluster.Node b = cluster.node("b");
    private final LoadCluster.Node c = cluster.node("c");

    /// Returns the timeline of a node as a viewer shows it: `#` for a measured point, and `.` for a gap.
    private static String chart(LoadCluster.Node viewer, LoadCluster.Node node) {
        return viewer.load().timeline().points().stream()
                .map(point -> point.containsKey(node.name) ? "#" : ".")
                .collect(Collectors.joining());
    }

    private static void assertChart(String pattern, LoadCluster.Node viewer, LoadCluster.Node node) {
        String chart = chart(viewer, node);
        assertTrue(chart.matches(pattern), () -> node.name + " at " + viewer.name + ": " + chart);
    }

    private static ClusterLoad.Node report(LoadCluster.Node viewer, LoadCluster.Node node) {
        return Objects.requireNonNull(viewer.load().nodes().get(node.name));
    }

    @Test
    void everyNodeKeepsOneHourOfAllNodesAndNoMore() {
        cluster.run(2 * HOUR);

        for (LoadCluster.Node viewer : cluster.nodes()) {
            cluster.nodes().forEach(node -> assertChart("#{360}", viewer, node));
            viewer.load().history().values().forEach(kept -> assertTrue(kept.size() <= 364, kept.size() + " kept"));
        }
        long before = cluster.sentBytes;
        cluster.run(100);
        assertTrue(cluster.sentBytes - before < 6 * 10 * 120, "one small exchange per link and interval");
    }

    @Test
    void restartedNodeGetsBackItsOwnHistoryAndThatOfANodeThatIsDown() {
        cluster.run(HOUR);
        c.stop();
        cluster.run(100);
        a.stop();
        cluster.run(50);
        a.start();
        cluster.run(2);

        assertChart("#{360}", a, b);
        assertChart("#+\\.{14,16}", a, c);
        assertChart("#+\\.{4,6}", a, a);
        assertNull(b.load().currentInterval("c"));
    }

    @Test
    void historySurvivesARollingRestart() {
        cluster.run(HOUR);
        for (LoadCluster.Node node : cluster.nodes()) {
            node.stop();
            cluster.run(20);
            node.start();
            cluster.run(20);
        }
        cluster.run(20);

        cluster.nodes().forEach(node -> assertChart("#{340,}\\.{2,4}#+", a, node));
    }

    @Test
    void gapOfANetworkPartitionIsFilledAfterwards() {
        cluster.run(HOUR);
        c.isCutOff = true;
        cluster.run(300);

        assertChart("#+\\.{29,31}", a, c);
        assertChart("#+\\.{29,31}", c, a);
        assertChart("#{360}", c, c);
        assertFalse(report(a, c).isCurrent());

        c.isCutOff = false;
        cluster.run(2);
        assertChart("#{360}", a, c);
        assertChart("#{360}", c, a);
    }

    @Test
    void wrongClockDoesNotMoveTheHistory() {
        c.wallLeadMillis = 86_403_000;
        cluster.run(HOUR);
        c.wallLeadMillis = -7_200_000;
        cluster.run(300);
        c.stop();
        cluster.run(100);

        assertChart("#{315,}\\.{0,2}#{28,}\\.{9,11}", a, c);
    }

    @Test
    void refusalsOfANodeShowElsewhereUntilItStopsReportingThem() {
        List<RefusedCommand> pops = List.of(new RefusedCommand("jobs", "LPOP", Remedy.CONDITIONS, 3, 0));
        c.isOld = true;
        b.refused = pops;
        cluster.run(15);
        assertEquals(
                List.of("LPOP"),
                a.refusedAtOtherNodes().stream().map(RefusedCommand::command).toList());
        b.refused = List.of();
        cluster.run(12);
        assertEquals(List.of(), a.refusedAtOtherNodes());

        b.refused = pops;
        cluster.run(12);
        b.stop();
        assertEquals(1, a.refusedAtOtherNodes().size());
        cluster.run(26);
        assertEquals(List.of(), a.refusedAtOtherNodes());
    }

    @Test
    void tunedSettingsOfANodeShowElsewhereUntilTheyAreReset() {
        b.tuned = List.of(new TunedSetting(TunedSetting.LOG_LEVEL, "debug", "info"));
        cluster.run(15);
        assertEquals(Map.of("b", b.tuned), a.tunedAtOtherNodes());
        b.tuned = List.of();
        cluster.run(12);
        assertEquals(Map.of(), a.tunedAtOtherNodes());
    }

    @Test
    void pauseIsAGap() {
        cluster.run(HOUR);
        c.isPaused = true;
        cluster.run(60);
        c.isPaused = false;
        cluster.run(60);

        assertChart("#+\\.{5,8}#+", a, c);
    }

    @Test
    void nodeOfAnOlderReleaseIsUnknownAndRarelyAsked() {
        b.stop();
        c.isOld = true;
        cluster.run(100);
        long before = cluster.sentBytes;
        cluster.run(1_000);

        assertChart("\\.{360}", a, c);
        assertNull(a.load().nodes().get("c"));
        assertTrue(cluster.sentBytes - before < 25 * 13, "one request in 48 s");
    }

    @Test
    void nodesSampleOnlyWhileOneIsWatched() {
        cluster.run(30);
        assertEquals(Samples.NONE, report(a, b).samples());

        a.watch();
        cluster.run(3);
        assertEquals(2_000, report(a, b).samples().millis());

        cluster.run(10);
        assertEquals(Samples.NONE, report(a, b).samples());
    }

    /// Whatever goes wrong, a point has the true rate of its node or is missing, and the figures return afterwards.
    @Test
    void faultsCauseGapsButNoWrongRates() {
        for (long seed : SEEDS.stream().toArray()) {
            LoadCluster faulty = new LoadCluster(seed);
            Random random = new Random(seed);
            faulty.faultShare = 0.1;
            for (int step = 0; step < 40; step++) {
                disturb(faulty.nodes().get(random.nextInt(3)), random);
                faulty.run(1 + random.nextInt(60));
            }
            faulty.faultShare = 0;
            faulty.nodes().forEach(LoadExchangeTest::heal);
            faulty.run(120);
            for (LoadCluster.Node viewer : faulty.nodes()) {
                for (LoadCluster.Node node : faulty.nodes()) {
                    checkHistory(viewer.load(), node, "seed " + seed);
                }
            }
        }
    }

    private static void checkHistory(ClusterLoad load, LoadCluster.Node node, String seed) {
        assertNotNull(load.currentInterval(node.name), seed);
        List<Interval> intervals = Objects.requireNonNull(load.history().get(node.name));
        long previousEnd = Long.MIN_VALUE;
        for (Interval interval : intervals) {
            assertEquals(node.perSecond, Rates.of(interval).perSecond(), 1, seed);
            assertTrue(interval.middleMillis() > previousEnd, seed + ": an interval is stored twice");
            previousEnd = interval.endMillis();
        }
    }

    private static void disturb(LoadCluster.Node node, Random random) {
        switch (random.nextInt(8)) {
            case 0 -> node.stop();
            case 1 -> node.start();
            case 2 -> node.isCutOff = true;
            case 3 -> node.isPaused = true;
            case 4 -> node.wallLeadMillis = random.nextInt();
            default -> heal(node);
        }
    }

    private static void heal(LoadCluster.Node node) {
        node.isCutOff = false;
        node.isPaused = false;
        if (!node.isUp()) {
            node.start();
        }
    }
}
