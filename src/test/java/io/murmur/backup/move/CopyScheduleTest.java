package io.murmur.backup.move;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class CopyScheduleTest {

    private long nowNanos = Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(1);
    private final CopySchedule schedule = new CopySchedule(nowNanos);

    /// Copies keys as soon as they are due, and returns the seconds that they take.
    private double copy(int keys, double keysPerSecond, double keysPerSecondMin) {
        long startNanos = nowNanos;
        for (int i = 0; i < keys; i++) {
            nowNanos += Math.max(0, schedule.next(nowNanos, 1 / keysPerSecond, keysPerSecondMin) - nowNanos);
        }
        return (nowNanos - startNanos) / 1e9;
    }

    @Test
    void doesNotCatchUpWithTheRateOfTheClientsAfterAStall() {
        assertEquals(4, copy(1_000, 250, 0), 0.03);
        nowNanos += TimeUnit.SECONDS.toNanos(10);
        assertEquals(4, copy(1_000, 250, 0), 0.03);
    }

    @Test
    void keepsTheLowestRateOnAverage() {
        assertEquals(1, copy(2_000, 250, 2_000), 0.03);
        nowNanos += TimeUnit.SECONDS.toNanos(1);
        assertEquals(1, copy(4_000, 250, 2_000), 0.03);
    }

    @Test
    void givesWayFullyWhileItIsAheadOfTheLowestRate() {
        assertEquals(2, copy(20_000, 10_000, 2_000), 0.03);
        assertEquals(4, copy(1_000, 250, 2_000), 0.03);
    }

    @Test
    void carriesNoLeadIntoTheNextRound() {
        copy(20_000, 10_000, 0);
        assertEquals(0, copy(1_000, 250, Pace.FULL_SPEED));
    }

    @Test
    void letsALargeKeyWaitOnlyASecond() {
        copy(1_000, 1_000, 0);
        assertEquals(1, copy(1, 0.01, 0), 0.03);
    }
}
