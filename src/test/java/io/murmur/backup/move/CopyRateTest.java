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

    @Test
    void staysNearTheRateAtWhichClientsBecomeSlow() {
        double reached = probe(500, keys -> keys > 8_000 ? 30 : 2);
        assertTrue(reached > 6_000 && reached < 8_500, reached + " keys a second");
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
