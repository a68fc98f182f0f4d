package io.murmur.backup.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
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
        while (!pace.onRound(32, 1_000)) {
            limits.add(pace.writesPerSecond());
        }
        assertEquals(List.of(Pace.UNLIMITED, 8L, 4L, 2L, 1L), limits);
    }

    @Test
    void leavesSlowWritersAloneDuringALongCopy() {
        pace.onMemoryFull(900_000, 4_000_000, 900_000);
        assertTrue(pace.givesWay());
        assertEquals(Pace.UNLIMITED, pace.writesPerSecond());
    }

    @Test
    void slowsWritersThatOutrunALongCopyBeforeItsRoundEnds() {
        assertTrue(pace.givesWay());
        pace.onMemoryFull(900_000, 50_000, 9_000);
        assertFalse(pace.givesWay());
        assertEquals(Pace.UNLIMITED, pace.writesPerSecond());
        pace.onMemoryFull(900_000, 50_000, 9_000);
        assertEquals(100_000 / 2 / 2, pace.writesPerSecond());
    }

    @Test
    void doesNotSlowWritersBecauseTheCopyHasGivenWay() {
        Pace giving = new Pace(3);
        giving.beginRound(50_000);
        assertTrue(giving.givesWay());
        assertFalse(giving.onRound(50_000, 50_000));
        assertFalse(giving.givesWay(), "the round in a pause must not give way");
        giving.beginRound(50_000);
        assertFalse(giving.givesWay());
        assertFalse(giving.onRound(50_000, 50_000));
        assertEquals(Pace.UNLIMITED, giving.writesPerSecond());
        assertFalse(giving.onRound(50_000, 50_000));
        assertTrue(giving.writesPerSecond() > 0);
    }
}
