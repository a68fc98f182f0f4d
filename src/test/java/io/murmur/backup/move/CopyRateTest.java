package io.murmur.backup.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

final class CopyRateTest {

    private static final double CAPACITY = 20_000;

    private final CopyRate rate = new CopyRate(2);

    /// Probes a cluster whose latency follows from the rate, and returns the last rate.
    private double probe(int times, DoubleUnaryOperator millisAtRate) {
        double copied = 0;
        for (int i = 0; i < times; i++) {
            copied = Math.min(CAPACITY, rate.keysPerSecond());
            rate.onProbe(millisAtRate.applyAsDouble(copied), copied);
        }
        return copied;
    }

    @Test
    void reachesFullSpeedWhileClientsAreFast() {
        assertEquals(CAPACITY, probe(200, _ -> 2));
    }

    /// The latency of a queue that the copy saturates at 10,000 keys a second.
    private static double queueMillis(double keysPerSecond) {
        return 2 / Math.max(0.01, 1 - keysPerSecond / 10_000);
    }

    @Test
    void settlesWhereClientsAreALittleSlowerAndStaysThere() {
        probe(500, CopyRateTest::queueMillis);
        for (int i = 0; i < 100; i++) {
            assertEquals(12.5, queueMillis(probe(1, CopyRateTest::queueMillis)), 1);
        }
    }

    @Test
    void brakesForOneSlowProbeAndThenGoesOn() {
        double before = probe(500, CopyRateTest::queueMillis);
        probe(1, _ -> 100);
        assertTrue(probe(1, CopyRateTest::queueMillis) < before / 4);
        assertTrue(probe(1, CopyRateTest::queueMillis) > before * 0.9);
    }

    @Test
    void almostStopsWhileTheClusterIsBrieflySlow() {
        probe(2_000, _ -> 2);
        assertEquals(250, probe(200, _ -> 1_000));
        assertEquals(CAPACITY, probe(200, _ -> 2));
    }

    @Test
    void keepsCopyingOnAClusterThatStaysSlow() {
        probe(2_000, _ -> 2);
        probe(1_000, _ -> 1_000);
        double copied = 0;
        for (int i = 0; i < 1_000; i++) {
            copied += probe(1, _ -> 1_000);
        }
        assertEquals(CAPACITY / 4, copied / 1_000, 10);
    }
}
