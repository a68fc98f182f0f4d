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

    private void add(int count, IntSupplier micros) {
        for (int i = 0; i < count; i++) {
            estimate.add(micros.getAsInt());
        }
    }

    /// Each direction deviates by up to a fifth.
    private int withJitter(int micros) {
        return (int) (micros * (random.nextDouble(0.4, 0.6) + random.nextDouble(0.4, 0.6)));
    }

    @Test
    void isKnownAfterWarmingUp() {
        add(LinkEstimate.SAMPLES_MIN - 1, () -> 400_000);
        assertFalse(estimate.isKnown());
        estimate.add(300);
        assertTrue(estimate.isKnown());
        assertEquals(300, estimate.micros());
    }

    @Test
    void followsFasterLinkAtOnce() {
        add(100, () -> 70_000);
        estimate.add(11_000);
        assertEquals(11_000, estimate.micros());
    }

    @Test
    void followsSlowerLinkAfterOneWindowAndKeepsIt() {
        add(100, () -> 11_000);
        add(LinkEstimate.WINDOW - 1, () -> 70_000);
        assertEquals(11_000, estimate.micros());
        for (int i = 0; i < 2 * LinkEstimate.PERIOD; i++) {
            estimate.add(70_000);
            assertEquals(70_000, estimate.micros());
        }
    }

    @Test
    void followsSlowerLinkDespiteJitter() {
        add(100, () -> withJitter(50_000));
        add(LinkEstimate.WINDOW, () -> withJitter(80_000));
        assertTrue(estimate.micros() >= 64_000, () -> estimate.micros() + " us");
    }

    @Test
    void followsSmallChangeWithinTwoPeriods() {
        add(100, () -> withJitter(50_000));
        add(2 * LinkEstimate.PERIOD, () -> withJitter(55_000));
        assertTrue(estimate.micros() >= 44_000, () -> estimate.micros() + " us");
    }

    @Test
    void staysSteadyForTenMinutesOfJitter() {
        add(40, () -> withJitter(50_000));
        for (int i = 0; i < 2_400; i++) {
            estimate.add(withJitter(50_000));
            assertEquals(43_000, estimate.micros(), 4_000);
        }
    }

    /// Only one sample in a hundred finds the queues empty.
    @Test
    void ignoresLoad() {
        add(10, () -> 100);
        for (int i = 1; i <= 2_400; i++) {
            estimate.add(i % 100 == 0 ? 150 : 1_500 + random.nextInt(8_000));
            assertTrue(estimate.micros() <= 150, () -> estimate.micros() + " us");
        }
    }

    /// The probes that arrived during a pause of ten seconds are handled together.
    @Test
    void ignoresPause() {
        add(10, () -> 100);
        for (int waitedMillis = 10_000; waitedMillis > 0; waitedMillis -= 250) {
            estimate.add(waitedMillis * 1_000);
            assertEquals(100, estimate.micros());
        }
    }
}
