package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MoveRateTest {

    private static final long SECOND = 1_000_000_000;

    private final MoveRate rate = new MoveRate();

    @Test
    void noticesOneLongMoveAmongQuickOnesAndCountsItWhenItEnds() {
        rate.update(256, 1_000, 0);
        rate.watchMoves(List.of(5L, 5L), 0);
        assertFalse(rate.isRepresentative(SECOND));
        rate.update(226, 1_000, 10 * SECOND);
        assertEquals(3_000, rate.bytesPerSecond());
        assertFalse(rate.hasLongMove(10 * SECOND));
        assertTrue(rate.isRepresentative(10 * SECOND));

        rate.update(196, 1_000, 20 * SECOND);
        rate.watchMoves(List.of(5L, 60L), 20 * SECOND);
        assertTrue(rate.hasLongMove(20 * SECOND));
        assertFalse(rate.isRepresentative(20 * SECOND));

        rate.watchMoves(List.of(), 512 * SECOND);
        rate.update(0, 1_000, 512 * SECOND);
        rate.update(0, 1_000, 900 * SECOND);
        assertEquals(500, rate.bytesPerSecond());
        assertFalse(rate.hasLongMove(1_000 * SECOND));
    }

    @Test
    void evenlySlowMovesKeepTheirEstimate() {
        rate.update(256, 1_000, 0);
        rate.watchMoves(Collections.nCopies(16, 5L), 0);
        rate.update(241, 1_000, 900 * SECOND);
        rate.watchMoves(List.of(5L), 900 * SECOND);

        assertFalse(rate.hasLongMove(950 * SECOND));
    }
}
