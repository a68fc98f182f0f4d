package io.murmur.load.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.bench.BusiestThread;
import io.murmur.load.bench.Measurement;
import io.murmur.load.meter.ClusterEffort;
import io.murmur.load.report.Curve.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CurvesTest {

    private final Curves curves = new Curves();

    @Test
    void showsMediansAsLineForEachStore() {
        add(Curve.CONNECTIONS, 1, "murmur", 10);
        add(Curve.CONNECTIONS, 1, "murmur", 30);
        add(Curve.CONNECTIONS, 1, "murmur", 11);
        add(Curve.CONNECTIONS, 50, "murmur", 500);
        add(Curve.CONNECTIONS, 50, "etcd", 400);
        Chart chart = curves.chart(Curve.CONNECTIONS, Step.WRITES, Figure.THROUGHPUT);
        assertEquals(
                List.of(
                        line("murmur", new Chart.Point(1, 11), new Chart.Point(50, 500)),
                        line("etcd", new Chart.Point(50, 400))),
                chart.lines());
        assertEquals(
                List.of(),
                curves.chart(Curve.CONNECTIONS, Step.READS, Figure.THROUGHPUT).lines());
    }

    @Test
    void omitsFiguresThatStoreDoesNotReport() {
        add(Curve.CONNECTIONS, 1, "redis", 10);
        assertEquals(
                List.of(),
                curves.chart(Curve.CONNECTIONS, Step.WRITES, Figure.SYNCS).lines());
    }

    @Test
    void comparesOverloadWithHighestThroughput() {
        add(Curve.CONNECTIONS, 50, "murmur", 800);
        add(Curve.DEPTHS, 64, "murmur", 900);
        add(Curve.FLOODS, 1, "murmur", 1_000);
        add(Curve.FLOODS, 4, "murmur", 790);
        assertEquals(0.79, share(), 1e-9);
        assertFalse(PerformanceGoal.ofOverload(share()).isKept());
        add(Curve.FLOODS, 4, "murmur", 830);
        assertTrue(PerformanceGoal.ofOverload(share()).isKept());
    }

    @Test
    void hasNoOverloadShareWithoutOverload() {
        add(Curve.CONNECTIONS, 50, "murmur", 800);
        assertTrue(curves.goodputShare("murmur").isEmpty());
    }

    private double share() {
        return curves.goodputShare("murmur").orElseThrow();
    }

    private void add(Curve curve, double x, String store, long perSecond) {
        curves.add(curve, new Step(x, Step.WRITES), store, measurement(perSecond));
    }

    private static Chart.Line line(String store, Chart.Point... points) {
        return new Chart.Line(store, store, List.of(points));
    }

    /// Returns a measurement of one second of load.
    static Measurement measurement(long perSecond) {
        return new Measurement(
                perSecond,
                1,
                2,
                3,
                4,
                perSecond,
                0,
                1_000_000_000,
                5,
                6,
                7,
                perSecond,
                0,
                300,
                ClusterEffort.UNKNOWN,
                BusiestThread.UNKNOWN);
    }
}
