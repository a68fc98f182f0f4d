package io.murmur.leaderless.operation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Now;
import org.junit.jupiter.api.Test;

class WholeWriteWaitTest {
    private final WholeWriteWait wait = new WholeWriteWait();

    private static Now at(long millis) {
        return new Now(millis * 1_000_000, 0);
    }

    @Test
    void continuesAsLongAsRoundsFindRows() {
        for (int round = 0; round < 10; round++) {
            assertTrue(wait.beginRound(2, 5_000, at(round * 400L)));
            wait.onRowsFound();
            wait.onPulled();
            assertTrue(wait.isPulling());
            wait.onPulled();
        }
        assertTrue(wait.beginRound(1, 1_000, at(4_000)));
        wait.onPulled();

        assertFalse(wait.continues(at(4_000)));
        assertFalse(wait.beginRound(1, 1_000, at(4_000)));
    }

    @Test
    void leavesHalfOfAShortTimeoutForTheProgram() {
        assertTrue(wait.beginRound(1, 100, at(0)));

        assertTrue(wait.continues(at(49)));
        assertFalse(wait.continues(at(50)));
    }
}
