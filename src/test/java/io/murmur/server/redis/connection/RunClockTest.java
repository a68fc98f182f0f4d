package io.murmur.server.redis.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import org.junit.jupiter.api.Test;

final class RunClockTest {
    private long time;
    private final RunClock clock = new RunClock(() -> ++time, () -> Instant.ofEpochMilli(time));

    @Test
    void longPipelineIsSplitIntoRuns() {
        for (int i = 0; i < 3 * RunClock.RUN_LENGTH_MAX; i++) {
            assertEquals(1 + i / RunClock.RUN_LENGTH_MAX, clock.nextNanos());
            assertEquals(time, clock.wallMillis());
        }
    }

    @Test
    void otherWorkEndsARun() {
        assertEquals(1, clock.nextNanos());
        assertTrue(clock.isFirstOfRun());
        assertEquals(2, clock.refresh());
        assertEquals(2, clock.nextNanos());
        assertFalse(clock.isFirstOfRun());
        clock.endRun();
        assertEquals(3, clock.nextNanos());
    }
}
