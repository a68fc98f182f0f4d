package io.murmur.leaderless.operation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Now;
import org.junit.jupiter.api.Test;

final class WholeWriteWaitTest {

    private static final int TIMEOUT_MILLIS = 5_000;

    private final WholeWriteWait wait = new WholeWriteWait();

    private static Now at(long millis) {
        return new Now(millis * 1_000_000, millis);
    }

    @Test
    void pullsThreeTimesWhileRowsArrive() {
        for (int round = 0; round < 3; round++) {
            assertTrue(wait.beginRound(2, TIMEOUT_MILLIS, at(round)));
            wait.onPulled(true);
            assertTrue(wait.continues(at(round)), "one pull is still running");
            wait.onPulled(false);
        }

        assertFalse(wait.beginRound(2, TIMEOUT_MILLIS, at(3)));
    }

    @Test
    void endsAfterARoundThatBringsNothing() {
        assertTrue(wait.beginRound(1, TIMEOUT_MILLIS, at(0)));
        wait.onPulled(false);

        assertFalse(wait.continues(at(1)));
    }

    @Test
    void leavesACommandHalfOfItsTime() {
        assertTrue(wait.beginRound(1, 100, at(0)));

        assertTrue(wait.continues(at(49)));
        assertFalse(wait.continues(at(50)));
    }
}
