package io.murmur.load.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Tests [Ledger] with histories that it must reject, and with similar ones that it must accept.
final class LedgerTest {

    private static final Map<Integer, Long> NOTHING = Map.of();
    private static final Map<Integer, Long> ONCE = Map.of(0, 1L);

    private final Ledger ledger = new Ledger(true);

    @Test
    void rejectsLostWrite() {
        increment(Ledger.Outcome.ACKNOWLEDGED);
        assertAccepts(ONCE);
        assertRejects(NOTHING, "was acknowledged and is lost");
    }

    @Test
    void acceptsReadThatBeganBeforeTheAnswer() {
        Ledger.Write write = ledger.beginIncrement();
        long began = ledger.now();
        ledger.end(write, Ledger.Outcome.ACKNOWLEDGED);
        ledger.judge(0, began, NOTHING, "here");
        assertEquals(List.of(), ledger.violations());
    }

    @Test
    void acceptsUnknownWriteOnceOrNeverButNotTwice() {
        increment(Ledger.Outcome.UNKNOWN);
        assertAccepts(NOTHING);
        assertAccepts(ONCE);
        assertRejects(Map.of(0, 2L), "took effect 2 times");
    }

    @Test
    void rejectsRefusedWriteThatTookEffect() {
        increment(Ledger.Outcome.REFUSED);
        assertAccepts(NOTHING);
        assertRejects(ONCE, "was refused and took effect");
    }

    @Test
    void rejectsFieldThatNoClientHasWritten() {
        assertRejects(ONCE, "was never written");
    }

    @Test
    void rejectsDeletedFieldThatIsBack() {
        increment(Ledger.Outcome.ACKNOWLEDGED);
        delete(Ledger.Outcome.ACKNOWLEDGED);
        assertAccepts(NOTHING);
        assertRejects(ONCE, "is back after its acknowledged delete");
    }

    @Test
    void rejectsDeletedKeyThatIsBack() {
        increment(Ledger.Outcome.ACKNOWLEDGED);
        increment(Ledger.Outcome.ACKNOWLEDGED);
        Ledger.Write single = ledger.beginIncrement();
        ledger.end(single, Ledger.Outcome.ACKNOWLEDGED);
        delete(Ledger.Outcome.ACKNOWLEDGED);
        for (int write = 0; write < 100; write++) {
            increment(Ledger.Outcome.ACKNOWLEDGED);
        }

        ledger.judge(single.page(), ledger.now(), NOTHING, "here");
        assertEquals(List.of(), ledger.violations());
        ledger.judge(single.page(), ledger.now(), Map.of(single.field(), 1L), "here");
        assertEquals(1, ledger.violations().size());
    }

    @Test
    void acceptsUnknownDeleteEitherWay() {
        increment(Ledger.Outcome.ACKNOWLEDGED);
        delete(Ledger.Outcome.UNKNOWN);
        assertAccepts(ONCE);
        assertAccepts(NOTHING);
    }

    @Test
    void rejectsRefusedDeleteThatTookEffect() {
        increment(Ledger.Outcome.ACKNOWLEDGED);
        delete(Ledger.Outcome.REFUSED);
        assertRejects(NOTHING, "was acknowledged and is lost");
    }

    @Test
    void acceptedLossExcusesLostWriteButNoDoubledOne() {
        long backup = ledger.now();
        increment(Ledger.Outcome.ACKNOWLEDGED);
        ledger.acceptLoss(backup);
        assertAccepts(NOTHING);
        assertAccepts(ONCE);
        assertRejects(Map.of(0, 2L), "took effect 2 times");
    }

    @Test
    void acceptedLossExcusesLostDelete() {
        increment(Ledger.Outcome.ACKNOWLEDGED);
        long backup = ledger.now();
        delete(Ledger.Outcome.ACKNOWLEDGED);
        ledger.acceptLoss(backup);
        assertAccepts(ONCE);
    }

    @Test
    void acceptedLossDoesNotExcuseWriteBeforeTheBackup() {
        increment(Ledger.Outcome.ACKNOWLEDGED);
        ledger.acceptLoss(ledger.now());
        assertRejects(NOTHING, "was acknowledged and is lost");
    }

    @Test
    void acceptedLossDoesNotExcuseWriteAfterTheRestore() {
        ledger.acceptLoss(ledger.now());
        increment(Ledger.Outcome.ACKNOWLEDGED);
        assertRejects(NOTHING, "was acknowledged and is lost");
    }

    @Test
    void lossOfOneDiskExcusesAsynchronousNamespacesOnly() {
        Ledgers ledgers = new Ledgers();
        Ledgers.Moment before = ledgers.now();
        Kind.all().stream().map(ledgers::of).forEach(one -> one.end(one.beginIncrement(), Ledger.Outcome.ACKNOWLEDGED));
        ledgers.acceptLossOfOneDisk(before);
        Kind.all().stream().map(ledgers::of).forEach(one -> one.judge(0, one.now(), NOTHING, "here"));
        assertEquals(
                List.of(Kind.ACTIVE, Kind.TOGETHER, Kind.SPREAD, Kind.PAXOS),
                Kind.where(kind -> !ledgers.of(kind).violations().isEmpty()));
    }

    @Test
    void readingAllPagesJudgesEveryWrite() {
        for (int write = 0; write < 1_000; write++) {
            increment(Ledger.Outcome.ACKNOWLEDGED);
        }
        ledger.pagesChangedAfter(0).forEach(page -> ledger.judge(page, ledger.now(), NOTHING, "here"));
        assertEquals(1_000, ledger.totals().judged());
    }

    private void increment(Ledger.Outcome outcome) {
        ledger.end(ledger.beginIncrement(), outcome);
    }

    private void delete(Ledger.Outcome outcome) {
        ledger.end(Objects.requireNonNull(ledger.beginDelete(0)), outcome);
    }

    private void assertAccepts(Map<Integer, Long> shown) {
        ledger.judge(0, ledger.now(), shown, "here");
        assertEquals(List.of(), ledger.violations());
    }

    private void assertRejects(Map<Integer, Long> shown, String reason) {
        ledger.judge(0, ledger.now(), shown, "here");
        assertEquals(1, ledger.violations().size());
        assertTrue(ledger.violations().getFirst().contains(reason), ledger.violations()::toString);
    }
}
