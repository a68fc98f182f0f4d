package io.murmur.backup.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CopyRateTest {

    private static final double CAPACITY = 20_000;
    private static final double TARGET_MILLIS = 22.5;

    private CopyRate rate = new CopyRate(2);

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

    /// Only the longer time brakes the copy.
    @ParameterizedTest
    @ValueSource(doubles = {30, 2.4 * TARGET_MILLIS})
    void staysNearTheRateAtWhichClientsBecomeSlow(double slowMillis) {
        DoubleUnaryOperator step = keys -> keys > 8_000 ? slowMillis : 2;
        probe(499, step);
        for (int i = 0; i < 100; i++) {
            double reached = probe(1, step);
            assertTrue(reached > 6_000 && reached < 8_500, reached + " keys a second");
        }
    }

    /// The latency of a queue that the copy saturates at 10,000 keys a second.
    private static double queueMillis(double keysPerSecond) {
        return 2 / Math.max(0.01, 1 - keysPerSecond / 10_000);
    }

    @Test
    void settlesWhereClientsAreALittleSlowerAndStaysThere() {
        probe(500, CopyRateTest::queueMillis);
        for (int i = 0; i < 100; i++) {
            assertEquals(TARGET_MILLIS, queueMillis(probe(1, CopyRateTest::queueMillis)), 1);
        }
    }

    @Test
    void correctsAUsualTimeThatWasMeasuredInABusyMoment() {
        rate = new CopyRate(40);
        probe(500, CopyRateTest::queueMillis);
        assertEquals(TARGET_MILLIS, queueMillis(probe(1, CopyRateTest::queueMillis)), 1);
    }

    @Test
    void correctsAUsualTimeThatWasMeasuredInAQuietMoment() {
        double reached = probe(5_000, keys -> 60 + keys / 1_000);
        assertTrue(reached > 2_000, reached + " keys a second");
    }

    @Test
    void brakesForOneSlowProbeAndThenGoesOn() {
        double before = probe(500, CopyRateTest::queueMillis);
        probe(1, _ -> 8 * TARGET_MILLIS);
        assertTrue(probe(1, CopyRateTest::queueMillis) < before / 4);
        assertTrue(probe(1, CopyRateTest::queueMillis) > before * 0.9);
    }

    @Test
    void brakesFurtherWhileProbesStayVerySlow() {
        double before = probe(500, CopyRateTest::queueMillis);
        assertTrue(probe(6, _ -> 3.2 * TARGET_MILLIS) < before / 10);
        assertTrue(probe(3, CopyRateTest::queueMillis) > before * 0.75);
    }

    @Test
    void almostStopsWhileTheClusterIsBrieflySlow() {
        probe(2_000, _ -> 2);
        assertEquals(250, probe(200, _ -> 1_000));
        assertEquals(CAPACITY, probe(200, _ -> 2));
    }

    @Test
    void doesNotTakeABurstForTheBestRate() {
        probe(2_000, _ -> 2);
        for (int i = 0; i < 10; i++) {
            rate.onProbe(2, 3 * CAPACITY);
        }
        probe(1_000, _ -> 1_000);
        for (int i = 0; i < 100; i++) {
            assertTrue(probe(1, _ -> 1_000) < CAPACITY / 3);
        }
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
