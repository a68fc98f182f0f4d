package io.murmur.node.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class MoveRateTest {

    private static final long SECOND = 1_000_000_000;

    private final MoveRate rate = new MoveRate();

    @Test
    void oneLongMoveOutdatesTheRateAndCountsWhenItEnds() {
        rate.update(256, 1_000, 0);
        rate.update(1, 1_000, 85 * SECOND);
        assertEquals(3_000, rate.bytesPerSecond());
        assertFalse(rate.isOutdated(95 * SECOND));

        rate.update(1, 1_000, 100 * SECOND);
        assertTrue(rate.isOutdated(105 * SECOND));

        rate.update(0, 1_000, 512 * SECOND);
        rate.update(0, 1_000, 900 * SECOND);
        assertEquals(500, rate.bytesPerSecond());
        assertFalse(rate.isOutdated(1_000 * SECOND));
    }

    @Test
    void evenlySlowMovesKeepTheirEstimate() {
        rate.update(256, 1_000, 0);
        rate.update(250, 1_000, 360 * SECOND);

        assertFalse(rate.isOutdated(600 * SECOND));
    }
}
