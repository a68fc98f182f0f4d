package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/// Tests which samples change the estimate of a link. Four samples are one second.
class LinkEstimateTest {

    private final LinkEstimate estimate = new LinkEstimate();
    private final SplittableRandom random = new SplittableRandom(1);
    private long clockOffsetNanos = Long.MAX_VALUE - 1_000_000;

    /// Adds a sample whose two directions are equally fast.
    private void add(int micros) {
        addTrips(micros / 2, micros - micros / 2);
    }

    private void addTrips(int outboundMicros, int inboundMicros) {
        estimate.add(outboundMicros + inboundMicros, clockOffsetNanos + inboundMicros * 1_000L);
    }

    private void add(int count, IntSupplier micros) {
        for (int i = 0; i < count; i++) {
            add(micros.getAsInt());
        }
    }

    /// Each direction deviates by up to a fifth.
    private void addWithJitter(int count, int micros) {
        for (int i = 0; i < count; i++) {
            addTrips(random.nextInt(micros * 2 / 5, micros * 3 / 5), random.nextInt(micros * 2 / 5, micros * 3 / 5));
        }
    }

    @Test
    void isKnownAfterWarmingUp() {
        add(LinkEstimate.SAMPLES_MIN - 1, () -> 400_000);
        assertFalse(estimate.isKnown());
        add(300);
        assertTrue(estimate.isKnown());
        assertEquals(300, estimate.micros());
    }

    @Test
    void followsFasterLinkAtOnce() {
        add(100, () -> 70_000);
        add(11_000);
        assertEquals(11_000, estimate.micros());
    }

    @Test
    void followsSlowerLinkAfterOneWindowAndKeepsIt() {
        add(100, () -> 11_000);
        add(LinkEstimate.WINDOW - 1, () -> 70_000);
        assertEquals(11_000, estimate.micros());
        for (int i = 0; i < 2 * LinkEstimate.PERIOD; i++) {
            add(70_000);
            assertEquals(70_000, estimate.micros());
        }
    }

    @Test
    void followsSlowerLinkDespiteJitter() {
        addWithJitter(100, 50_000);
        addWithJitter(LinkEstimate.WINDOW, 80_000);
        assertTrue(estimate.micros() >= 64_000, () -> estimate.micros() + " us");
    }

    @Test
    void followsSmallChangeWithinTwoPeriods() {
        addWithJitter(100, 50_000);
        addWithJitter(2 * LinkEstimate.PERIOD, 55_000);
        assertTrue(estimate.micros() >= 44_000, () -> estimate.micros() + " us");
    }

    @Test
    void staysSteadyForTenMinutesOfJitter() {
        addWithJitter(40, 50_000);
        for (int i = 0; i < 2_400; i++) {
            addWithJitter(1, 50_000);
            assertEquals(43_000, estimate.micros(), 4_000);
        }
    }

    @Test
    void combinesFastestTripOfEachDirection() {
        addTrips(50, 4_000);
        addTrips(3_000, 70);
        assertEquals(120, estimate.micros());
    }

    @Test
    void ignoresJumpOfEitherClock() {
        add(10, () -> 50_000);
        clockOffsetNanos += 5_000_000_000L;
        add(2 * LinkEstimate.WINDOW, () -> 50_000);
        assertEquals(50_000, estimate.micros());
    }

    @Test
    void toleratesDriftOfAHundredPartsPerMillion() {
        for (int i = 0; i < 2_400; i++) {
            clockOffsetNanos += 25_000;
            add(50_000);
            assertEquals(50_000, estimate.micros(), 600);
        }
    }

    /// Only one sample in a hundred finds the queues empty.
    @Test
    void ignoresLoad() {
        add(10, () -> 100);
        for (int i = 1; i <= 2_400; i++) {
            add(i % 100 == 0 ? 150 : 1_500 + random.nextInt(8_000));
            assertTrue(estimate.micros() <= 150, () -> estimate.micros() + " us");
        }
    }

    /// The probes that arrived during a pause of ten seconds are handled together.
    @Test
    void ignoresPause() {
        add(10, () -> 100);
        for (int waitedMillis = 10_000; waitedMillis > 0; waitedMillis -= 250) {
            add(waitedMillis * 1_000);
            assertEquals(100, estimate.micros());
        }
    }
}
