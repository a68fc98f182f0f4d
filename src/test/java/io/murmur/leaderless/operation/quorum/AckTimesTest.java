package io.murmur.leaderless.operation.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/// Tests that the timeout for a replica follows recent acknowledgement times, within bounds.
final class AckTimesTest {

    private static final long MILLI = 1_000_000;
    private static final int MANY = 100;

    private final AckTimes times = new AckTimes(200);

    private void note(int count, long millis) {
        for (int write = 0; write < count; write++) {
            times.addSample(millis * MILLI);
        }
    }

    @Test
    void usesConfiguredTimeoutWhenWritesAreFast() {
        assertEquals(200, times.resendTimeoutMillis());
        note(MANY, 20);
        assertEquals(200, times.resendTimeoutMillis());
    }

    @Test
    void followsWriteLatencyUpAndDown() {
        note(MANY, 700);
        assertTrue(times.resendTimeoutMillis() >= 700, () -> times.resendTimeoutMillis() + " ms");
        note(MANY, 20);
        assertEquals(200, times.resendTimeoutMillis());
    }

    @Test
    void isBounded() {
        note(MANY, 4_900);
        assertEquals(1_600, times.resendTimeoutMillis());
    }
}
