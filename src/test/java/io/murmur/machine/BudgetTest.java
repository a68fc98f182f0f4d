package io.murmur.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Tests how background work shares a node with clients. [ExchangeTest] covers the limit on the data fetched per
/// second.
class BudgetTest {

    private static final int PAGE = 128 * 1024;

    private final Budget budget = new Budget(1L << 40);

    private static Now at(long millis) {
        return new Now(millis * 1_000_000, millis);
    }

    private void clients(int underWay) {
        for (int tick = 0; tick < 200; tick++) {
            budget.tick(underWay);
        }
    }

    @Test
    void usesFullPagesWithoutPausesWhenThereAreNoClients() {
        clients(0);
        assertEquals(PAGE, budget.begin(PAGE, at(1_000)));
        budget.end(at(1_100));
        assertTrue(budget.mayProceed(at(1_100)));
    }

    @Test
    void higherRateForgivesTheDebtOfALowOne() {
        AtomicLong rate = new AtomicLong(1);
        Budget steered = new Budget(rate::get);
        assertTrue(steered.mayProceed(at(0)));
        steered.spend(1_000_000);
        assertFalse(steered.mayProceed(at(1_000)));

        rate.set(1_000);

        assertTrue(steered.mayProceed(at(1_010)));
    }

    @Test
    void getsSameShareAsOneClient() {
        clients(3);
        assertEquals(PAGE / 4, budget.begin(PAGE, at(1_000)), 100);
        budget.end(at(1_100));
        assertFalse(budget.mayProceed(at(1_390)));
        assertTrue(budget.mayProceed(at(1_401)));
    }

    @Test
    void keepsMinimumShareWithManyClients() {
        clients(10_000);
        assertEquals(PAGE / 4, budget.begin(PAGE, at(1_000)));
        budget.end(at(2_000));
        assertTrue(budget.mayProceed(at(2_500)));
    }

    @Test
    void ignoresSingleSampleOfClientLoad() {
        budget.tick(3);
        assertEquals(PAGE, budget.begin(PAGE, at(0)));
    }
}
