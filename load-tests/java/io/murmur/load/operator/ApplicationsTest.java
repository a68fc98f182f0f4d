package io.murmur.load.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Checks that the applications detect wrong replies, and tolerate only those that an accepted data loss explains.
final class ApplicationsTest {

    private final Bank bank = new Bank("two-phase");
    private final Locks locks = new Locks(Kind.SPREAD);

    @Test
    void takesNewTotalOnlyAfterAcceptedLoss() {
        bank.judge(16_000);
        bank.acceptLoss();
        bank.judge(3);
        bank.settle(15_990);
        bank.judge(15_990);
        assertEquals(List.of(), bank.violations());

        bank.judge(16_000);
        bank.settle(16_000);
        assertEquals(2, bank.violations().size());
    }

    @Test
    void noticesRepeatedTokenFallingTokenAndStaleWrite() {
        locks.judgeToken(7, 0);
        locks.judgeToken(6, 0);
        locks.judgeWrite(7, 6);
        assertEquals(List.of(), locks.violations());

        locks.judgeToken(7, 0);
        locks.judgeToken(5, 7);
        locks.judgeWrite(6, 7);
        assertEquals(3, locks.violations().size());
    }

    @Test
    void noticesReleaseByFormerHolder() {
        locks.judgeRelease(7, 7);
        assertEquals(List.of(), locks.violations());
        locks.judgeRelease(6, 7);
        assertEquals(1, locks.violations().size());
    }

    @Test
    void requiresNewTokensAfterLoss() {
        locks.judgeToken(7, 0);
        locks.acceptLoss();
        locks.settle();
        locks.judgeToken(7, 0);
        assertEquals(1, locks.violations().size());
    }

    @Test
    void excusesRepeatedTokenAfterLossIfClockWasAhead() {
        long future = 1L << 52;
        locks.judgeToken(future, 0);
        locks.acceptLoss();
        locks.settle();
        locks.judgeToken(future, 0);
        assertEquals(List.of(), locks.violations());
    }

    @Test
    void cachesReportAnEvictedKeyThatReturnsUnlessDataWasLost() {
        Caches caches = new Caches();
        caches.setUp();
        caches.judge("a", caches.isEvicted("a"), true);
        caches.judge("a", caches.isEvicted("a"), false);
        assertEquals(0, caches.violations().size());
        caches.judge("a", caches.isEvicted("a"), true);
        assertEquals(1, caches.violations().size());

        caches.acceptLoss();
        caches.setUp();
        caches.judge("a", caches.isEvicted("a"), true);
        assertEquals(1, caches.violations().size());
        caches.judgeKept("kept:key", false);
        assertEquals(2, caches.violations().size());
    }

    @Test
    void pipelinesReportWrongValueAndMissingOneUnlessDeletedOrLost() {
        Pipelines pipelines = new Pipelines(Kind.ACTIVE);
        pipelines.open();
        pipelines.acknowledge(LongStream.rangeClosed(1, 301).boxed().toList());
        assertEquals(List.of(1L), pipelines.takeSurplus());
        pipelines.judge(1, null);
        pipelines.judge(2, "2");
        assertEquals(List.of(), pipelines.violations());

        pipelines.judge(2, null);
        pipelines.judge(1, "2");
        pipelines.acceptLoss();
        pipelines.judge(2, null);
        assertEquals(2, pipelines.violations().size());
    }

    @Test
    void findsOutdatedRefusedAndMissingFunctions() {
        Functions functions = new Functions();
        long first = functions.beginReplacement();
        functions.acknowledge(first);
        functions.settle();
        long unanswered = functions.beginReplacement();
        long refused = functions.beginReplacement();
        functions.refuse(refused);
        long last = functions.beginReplacement();
        functions.acknowledge(last);
        functions.judge(first, first);
        functions.judge(last, first);
        functions.judge(unanswered, last);
        assertEquals(List.of(), functions.violations());

        functions.judge(first, last);
        functions.judge(refused, first);
        functions.judge(Functions.MISSING, first);
        functions.acceptLoss();
        functions.judge(Functions.MISSING, last);
        assertEquals(3, functions.violations().size());
    }
}
