package io.murmur.load.javaclient;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.load.javaclient.Ledger.Outcome;
import io.murmur.load.javaclient.Ledger.Verdict;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/// Tests [Ledger] with counter values that it must accept or reject.
final class LedgerTest {

    private final Ledger ledger = new Ledger();
    private final long[] values = new long[100];

    private void increment(Outcome told, int timesApplied) {
        int increment = ledger.begin();
        values[Ledger.counterOf(increment)] += timesApplied * Ledger.amountOf(increment);
        ledger.end(increment, told);
    }

    private Verdict verdict() {
        return ledger.judge(Arrays.copyOf(values, ledger.counters()));
    }

    @Test
    void acceptsEitherOutcomeOfAnUnknownIncrement() {
        for (int i = 0; i < 100; i++) {
            increment(Outcome.ACKNOWLEDGED, 1);
            increment(Outcome.NOT_EXECUTED, 0);
            increment(Outcome.UNKNOWN, i % 2);
        }
        assertEquals(new Verdict(100, 100, 100, 0, 0, 0), verdict());
    }

    @Test
    void findsLossesAndDuplicatesThatCancelOutInTheSameCounter() {
        for (int i = 0; i < 320; i++) {
            increment(Outcome.ACKNOWLEDGED, i / 8 % 2 * 2);
        }
        assertEquals(new Verdict(320, 0, 0, 160, 160, 0), verdict());
    }

    @Test
    void findsARefusedIncrementThatWasAppliedAndAnUnknownOneThatWasAppliedTwice() {
        increment(Outcome.NOT_EXECUTED, 1);
        increment(Outcome.UNKNOWN, 2);
        assertEquals(new Verdict(0, 1, 1, 1, 0, 1), verdict());
    }
}
