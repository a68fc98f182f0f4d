package io.murmur.load.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks that [CollectionLedger] rejects every content that no command, loss or backup explains.
final class CollectionLedgerTest {

    private static final List<String> FIRST = List.of("a");
    private static final List<String> SECOND = List.of("a", "b");
    private static final List<String> THIRD = List.of("a", "b", "c");

    /// Returns a ledger with a checkpoint at `FIRST`, and a command to `SECOND` that was acknowledged at time 20.
    private static CollectionLedger ledger() {
        CollectionLedger ledger = new CollectionLedger();
        ledger.begin(FIRST);
        ledger.end(true, 10);
        ledger.forgetOlderContents();
        ledger.begin(SECOND);
        ledger.end(true, 20);
        return ledger;
    }

    @Test
    void requiresTheLastAcknowledgedContent() {
        assertEquals("", ledger().settle(SECOND, 30));
        assertNotEquals("", ledger().settle(FIRST, 30));
        assertNotEquals("", ledger().settle(SECOND.reversed(), 30));
    }

    @Test
    void allowsBothOutcomesOfAnUnknownCommandOnlyUntilTheNextRead() {
        for (List<String> shown : List.of(SECOND, THIRD)) {
            CollectionLedger ledger = ledger();
            ledger.begin(THIRD);
            assertEquals("", ledger.settle(shown, 30));
            assertNotEquals("", ledger.settle(shown.equals(SECOND) ? THIRD : SECOND, 40));
        }
    }

    @Test
    void rejectsTheEffectOfARefusedCommand() {
        CollectionLedger ledger = ledger();
        ledger.begin(THIRD);
        ledger.end(false, 30);
        assertNotEquals("", ledger.settle(THIRD, 40));
    }

    @Test
    void allowsALossOnlyBackToAWholeContentSinceTheCheckpoint() {
        for (List<String> shown : List.of(FIRST, SECOND, List.of("b"), List.<String>of())) {
            CollectionLedger ledger = ledger();
            ledger.acceptLoss();
            assertEquals(shown.contains("a"), ledger.settle(shown, 30).isEmpty(), shown.toString());
        }
    }

    @Test
    void requiresACopyToHaveWhatWasAcknowledgedBeforeItBegan() {
        assertEquals("", ledger().judgeCopy(FIRST, 15));
        assertEquals("", ledger().judgeCopy(SECOND, 15));
        assertNotEquals("", ledger().judgeCopy(FIRST, 25));
        assertNotEquals("", ledger().judgeCopy(THIRD, 15));
    }
}
