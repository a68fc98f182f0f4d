package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Now;
import org.junit.jupiter.api.Test;

/// Tests the window that tracks the smallest lead over a peer's clock in the last two seconds.
class ClockOffsetWindowTest {

    private static final long WALL = 1_700_000_000_000L;

    private final ClockOffsetWindow window = new ClockOffsetWindow(2_000);

    /// Returns the time `millis` after a fixed moment, on two clocks that agree.
    private static Now at(long millis) {
        return new Now((millis - 9_000) * 1_000_000, WALL + millis);
    }

    @Test
    void knowsNothingAtFirst() {
        assertFalse(window.isKnown(at(0)));
    }

    @Test
    void keepsTheSmallestLead() {
        window.addSample(WALL - 300, at(0));
        window.addSample(WALL + 100 - 20, at(100));
        window.addSample(WALL + 200 - 500, at(200));
        assertEquals(20, window.leadMillis(at(300)));
    }

    @Test
    void keepsSamplesUntilTheSilenceLastsTwoSeconds() {
        window.addSample(WALL, at(0));
        window.addSample(WALL + 500, at(500));
        assertFalse(window.isKnown(at(999)));
        assertTrue(window.isKnown(at(1_000)));
        assertTrue(window.isKnown(at(2_499)));
        assertFalse(window.isKnown(at(2_500)));
    }

    /// After a network partition, the first messages may have been delayed for the whole duration of the partition.
    @Test
    void ignoresTheFirstSamplesAfterASilence() {
        window.addSample(WALL, at(0));
        assertFalse(window.isKnown(at(999)));
        window.addSample(WALL, at(60_000));
        window.addSample(WALL + 250, at(60_001));
        assertFalse(window.isKnown(at(60_500)));
        window.addSample(WALL + 60_700, at(60_700));
        assertTrue(window.isKnown(at(61_000)));
        assertEquals(0, window.leadMillis(at(61_000)));
    }

    @Test
    void forgetsSamplesDuringALongPause() {
        window.addSample(WALL, at(0));
        assertFalse(window.isKnown(at(60_000)));
    }

    @Test
    void forgetsSamplesWhenCleared() {
        window.addSample(WALL, at(0));
        window.clear();
        assertFalse(window.isKnown(at(1_500)));
    }

    @Test
    void showsAJumpOfTheOwnClockAtOnce() {
        window.addSample(WALL, at(0));
        assertEquals(7_000, window.leadMillis(new Now(at(10).nanos(), WALL + 7_010)));
        assertEquals(-7_000, window.leadMillis(new Now(at(10).nanos(), WALL - 6_990)));
    }
}
