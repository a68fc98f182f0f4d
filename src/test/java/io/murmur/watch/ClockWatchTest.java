package io.murmur.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class ClockWatchTest {

    private static final long START = 1_800_000_000_000L;
    private static final long DAY = 86_400_000;
    private static final long SECOND = 1_000_000_000;

    private final ClockWatch watch = new ClockWatch();

    @Test
    void reportsClockJumpAndThenWritesWithFutureTimestamps() {
        watch.check(0, START, START);
        watch.check(SECOND, START + 1_000 + DAY, START + DAY);
        assertEquals(86_400, watch.jumpedSeconds());
        assertEquals(0, watch.writtenAheadSeconds());
        watch.check(2 * SECOND, START + 2_000, START + DAY);
        assertEquals(0, watch.jumpedSeconds());
        assertEquals(86_398, watch.writtenAheadSeconds());
        watch.check(86_401 * SECOND, START + DAY + 1_000, START + DAY);
        assertEquals(0, watch.writtenAheadSeconds());
    }

    @Test
    void ignoresSmallCorrections() {
        watch.check(0, START, START);
        watch.check(SECOND, START - 2_000, START);
        assertEquals(0, watch.jumpedSeconds());
        assertEquals(0, watch.writtenAheadSeconds());
    }
}
