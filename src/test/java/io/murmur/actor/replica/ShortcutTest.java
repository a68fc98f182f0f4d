package io.murmur.actor.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ShortcutTest {

    private static final int CYCLE = Shortcut.SKIPPED_CALLS + 1;

    private final Shortcut shortcut = new Shortcut();
    private int attempts;

    @Test
    void keepsTryingWhileSuccessesPayForFailures() {
        int period = Shortcut.FAILURES_PER_SUCCESS + 1;
        assertEquals(1_000, countSuccesses(1_000 * period, call -> call % period == 0));
        assertEquals(1_000 * period, attempts);
    }

    @Test
    void triesOncePerCycleAfterUsingUpItsCredit() {
        assertEquals(0, countSuccesses(Shortcut.CREDIT_MAX + 10 * CYCLE, _ -> false));
        assertEquals(Shortcut.CREDIT_MAX + 10, attempts);
    }

    @Test
    void resumesWithinOneCycle() {
        assertEquals(0, countSuccesses(Shortcut.CREDIT_MAX + 1, _ -> false));
        assertEquals(100 - Shortcut.SKIPPED_CALLS, countSuccesses(100, _ -> true));
    }

    @Test
    void savesNoMoreThanItsLimit() {
        assertEquals(1_000, countSuccesses(1_000, _ -> true));
        assertEquals(0, countSuccesses(Shortcut.CREDIT_MAX + CYCLE, _ -> false));
        assertEquals(1_000 + Shortcut.CREDIT_MAX + 1, attempts);
    }

    private long countSuccesses(int calls, IntPredicate succeeds) {
        return IntStream.range(0, calls)
                .filter(call -> shortcut.tryIfPromising(() -> {
                    attempts++;
                    return succeeds.test(call);
                }))
                .count();
    }
}
