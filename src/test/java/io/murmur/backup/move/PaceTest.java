package io.murmur.backup.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

final class PaceTest {

    private final Pace pace = new Pace(2);

    @Test
    void leavesWritersAloneWhileTheRoundsShrink() {
        assertFalse(pace.onRound(100_000, 10_000));
        assertFalse(pace.onRound(10_000, 1_000));
        assertTrue(pace.onRound(1_000, 100));
        assertEquals(Pace.UNLIMITED, pace.writesPerSecond());
    }

    @Test
    void halvesTheLimitUntilEvenAnEndlessRoundLeadsToThePause() {
        List<Long> limits = new ArrayList<>();
        while (!pace.onRound(64, 2_000)) {
            limits.add(pace.writesPerSecond());
        }
        assertEquals(List.of(Pace.UNLIMITED, Pace.UNLIMITED, 8L, 8L, 4L, 4L, 2L, 2L, 1L, 1L), limits);
    }

    @Test
    void leavesWritersAloneAfterOneSlowRound() {
        for (long millis : new long[] {18_000, 16_000, 9_000, 10_000, 5_000}) {
            assertFalse(pace.onRound(millis, millis));
        }
        assertEquals(Pace.UNLIMITED, pace.writesPerSecond());
    }

    @Test
    void slowsWritersIfShortAndLongRoundsAlternate() {
        for (long millis : new long[] {5_000, 10_000, 5_000}) {
            assertFalse(pace.onRound(millis, millis));
        }
        assertEquals(250, pace.writesPerSecond());
    }

    @Test
    void prefersALongerPauseToALimitIfEveryRoundNeedsHalfASecond() {
        assertFalse(pace.onRound(500, 500));
        assertFalse(pace.onRound(500, 500));
        assertTrue(pace.onRound(500, 500));
        assertEquals(Pace.UNLIMITED, pace.writesPerSecond());
    }

    @Test
    void leavesSlowWritersAloneDuringALongCopy() {
        pace.onMemoryFull(900_000, 4_000_000, 900_000);
        assertEquals(0, pace.keysPerSecondMin());
        assertEquals(Pace.UNLIMITED, pace.writesPerSecond());
    }

    @Test
    void slowsWritersThatOutrunALongCopyBeforeItsRoundEnds() {
        assertEquals(0, pace.keysPerSecondMin());
        pace.onMemoryFull(900_000, 50_000, 9_000);
        assertEquals(Pace.FULL_SPEED, pace.keysPerSecondMin());
        assertEquals(Pace.UNLIMITED, pace.writesPerSecond());
        pace.onMemoryFull(900_000, 50_000, 9_000);
        assertEquals(100_000 / 2 / 2, pace.writesPerSecond());
    }

    /// Runs rounds that are as slow as they may be, or as the cluster's capacity makes them.
    private void copyUntilThePause(LongUnaryOperator keysChangedIn, double capacity) {
        long millis = 1_000_000;
        for (int round = 0; round < 100; round++) {
            long keys = keysChangedIn.applyAsLong(millis);
            pace.beginRound(keys, millis);
            millis = Math.round(keys * 1_000 / Math.min(capacity, pace.keysPerSecondMin()));
            if (pace.onRound(keys, millis)) {
                assertEquals(Pace.FULL_SPEED, pace.keysPerSecondMin(), "the round in a pause must not give way");
                return;
            }
        }
        fail("the rounds do not end");
    }

    @Test
    void keepsALargeRoundTwiceAsFastAsTheWriters() {
        pace.beginRound(50_000, 50_000);
        assertEquals(2_000, pace.keysPerSecondMin());
    }

    @Test
    void doesNotSlowWritersBecauseTheCopyHasGivenWay() {
        copyUntilThePause(millis -> millis, 10_000);
        assertEquals(Pace.UNLIMITED, pace.writesPerSecond());
    }

    @Test
    void doesNotSlowWritersThatKeepChangingTheSameKeys() {
        copyUntilThePause(millis -> Math.min(5_000, millis), 10_000);
        assertEquals(Pace.UNLIMITED, pace.writesPerSecond());
    }

    @Test
    void slowsWritersThatAreAsFastAsTheCluster() {
        copyUntilThePause(
                millis -> pace.writesPerSecond() == Pace.UNLIMITED ? millis : millis * pace.writesPerSecond() / 500,
                1_000);
        assertEquals(250, pace.writesPerSecond());
    }
}
