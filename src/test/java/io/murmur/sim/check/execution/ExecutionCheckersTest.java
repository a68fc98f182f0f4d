package io.murmur.sim.check.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.Key;
import io.murmur.sim.History;
import io.murmur.sim.World;
import io.murmur.sim.check.Checker;
import io.murmur.sim.check.execution.CallOrder.Visibility;
import io.murmur.sim.execution.Access;
import io.murmur.sim.execution.Action;
import io.murmur.sim.execution.Call;
import io.murmur.sim.execution.Cell;
import io.murmur.sim.execution.Tally;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Shows each checker histories that it must reject, and similar ones that it must accept. Times are in milliseconds.
class ExecutionCheckersTest {

    private static final Cell FIELD = new Cell(Key.of("hash"), "x");
    private static final Cell TEXT = new Cell(Key.of("text"), null);
    /// Adds 10,000.
    private static final Action INTEGER = new Action.Add(0, false);
    /// Adds 30,000.5.
    private static final Action FRACTION = new Action.Add(1, true);
    /// Writes 50.
    private static final Action PUT = new Action.Put(1, true);

    private static final Action REMOVE = new Action.Remove(true);
    private static final Action MISSING = new Action.Read(null);

    private final List<Access> accesses = new ArrayList<>();
    private Cell cell = FIELD;
    private CallOrder order = new CallOrder(Visibility.WRITES, false, (_, _) -> false);

    @Test
    void rejectsLostIncrement() {
        call(0, 1, INTEGER);
        call(2, 3, FRACTION);
        call(4, 5, shows("40000.5"));
        assertAccepted();

        call(6, 7, shows("10000"));
        assertRejected("not counted");
    }

    @Test
    void countsUnknownIncrementAtMostOnce() {
        add(new Call(1, 0, Call.Kind.EXECUTED, 0, 1, false, ""), FIELD, FRACTION);
        call(2, 3, MISSING);
        call(4, 5, shows("30000.5"));
        assertAccepted();

        call(6, 7, shows("60001"));
        assertRejected("counted twice");
    }

    /// Clients log no refused call, so nothing explains its effect.
    @Test
    void rejectsEffectOfRefusedIncrement() {
        call(0, 1, FRACTION);
        call(3, 4, shows("30000.5"));
        assertAccepted();
        call(3, 4, shows("40000.5"));
        assertRejected("not a sum");
    }

    @Test
    void rejectsEffectOfRefusedRenewal() {
        call(0, 1, PUT, expireAt(5));
        call(11, 12, shows("50"));
        assertRejected("shown though gone");
    }

    @Test
    void rejectsRenewalThatBuildsOnARefusedOne() {
        call(0, 1, PUT, expireAt(5));
        call(11, 12, expireAt(200));
        call(20, 21, shows("50"));
        assertRejected("shown though gone");
    }

    @Test
    void rejectsReadThatGoesBack() {
        add(new Call(1, 0, Call.Kind.EXECUTED, 0, 1, false, ""), FIELD, INTEGER);
        call(2, 3, shows("10000"));
        call(4, 5, MISSING);
        assertAccepted();

        order = new CallOrder(Visibility.WRITES_AND_READS, false, (_, _) -> false);
        assertRejected("not counted");
    }

    @Test
    void rejectsLostFraction() {
        call(0, 1, FRACTION);
        call(2, 3, shows("30000"));
        assertRejected("not a sum");
    }

    @Test
    void rejectsIncrementThatNoClientHasSent() {
        call(0, 1, INTEGER);
        call(2, 3, shows("40000"));
        assertRejected("not a sum");
    }

    @Test
    void rejectsIncrementThatOutlivesAPut() {
        call(0, 1, INTEGER);
        call(2, 3, PUT);
        call(4, 5, shows("10050"));
        assertRejected("counted though superseded");
    }

    @Test
    void letsConcurrentPutReplaceOnlyIncrementsThatItHasSeen() {
        call(0, 3, INTEGER);
        call(1, 2, shows("10000"), PUT);
        call(4, 5, shows("50"));
        assertAccepted();

        accesses.clear();
        call(0, 3, INTEGER);
        call(1, 2, MISSING, PUT);
        call(4, 5, shows("50"));
        assertRejected("not counted");
    }

    @Test
    void rejectsIncrementThatOutlivesItsExpiry() {
        call(0, 1, PUT, INTEGER);
        call(2, 3, expireAt(10));
        call(20, 21, shows("10000"));
        assertRejected("counted though expired");
    }

    @Test
    void letsConcurrentPutKeepAnIncrementOnlyOfAString() {
        incrementExpiresBesidePut(TEXT, 0, 5, PUT);
        assertAccepted();

        incrementExpiresBesidePut(FIELD, 0, 5, PUT);
        assertRejected("counted though expired");
    }

    @Test
    void letsConcurrentPutKeepAnIncrementOnlyUntilItsOwnTime() {
        incrementExpiresBesidePut(TEXT, 0, 5, PUT, expireAt(30));
        assertAccepted();

        incrementExpiresBesidePut(TEXT, 0, 5, PUT, expireAt(8));
        assertRejected("counted though expired");
    }

    @Test
    void letsOnlyATimelyPutKeepAnIncrement() {
        order = new CallOrder(Visibility.OWN_REPLICA, false, (_, _) -> false);
        incrementExpiresBesidePut(TEXT, 8, 9, PUT);
        assertAccepted();

        incrementExpiresBesidePut(TEXT, 11, 12, PUT);
        assertRejected("counted though expired");
    }

    @Test
    void rejectsIncrementThatIsKeptByAPutWhichItsExpiryHasSeen() {
        incrementExpiresBesidePut(TEXT, 0, 3, PUT);
        assertRejected("counted though expired");

        order = new CallOrder(Visibility.OWN_REPLICA, false, (_, _) -> false);
        assertAccepted();

        call(6, 7, shows("10050"), new Action.Add(1, false), expireAt(10));
        finalRead(22, 23, shows("40050"));
        assertRejected("counted though expired");
    }

    /// An increment gets the expiry time 10, and a read shows it afterwards with the value of the put.
    private void incrementExpiresBesidePut(Cell of, long startMillis, long endMillis, Action... put) {
        accesses.clear();
        cell = of;
        call(startMillis, endMillis, put);
        call(4, 5, INTEGER, expireAt(10));
        finalRead(20, 21, shows("10050"));
    }

    @Test
    void rejectsLostElement() {
        call(0, 1, REMOVE);
        call(2, 3, PUT);
        call(4, 5, MISSING);
        assertRejected("lost");
    }

    @Test
    void rejectsElementThatReturns() {
        call(0, 1, PUT);
        call(2, 3, REMOVE);
        call(2, 3, shows("50"));
        assertAccepted();

        call(4, 5, shows("50"));
        assertRejected("shown though gone");
    }

    @Test
    void rejectsValueThatWasReplaced() {
        call(0, 1, PUT);
        call(2, 3, new Action.Put(2, true));
        call(4, 5, shows("50"));
        assertRejected("shown though gone");
    }

    @Test
    void expiresFieldNeitherEarlyNorLate() {
        call(0, 1, PUT, expireAt(10));
        call(8, 9, shows("50"));
        call(11, 12, MISSING);
        assertAccepted();

        call(13, 14, shows("50"));
        assertRejected("shown though gone");
        call(6, 7, MISSING);
        assertRejected("lost");
    }

    @Test
    void acceptsExpiryThatIsExtendedInSteps() {
        call(0, 1, PUT, expireAt(10));
        call(8, 9, expireAt(20));
        call(18, 19, expireAt(30));
        call(28, 29, shows("50"));
        assertAccepted();
    }

    @Test
    void rejectsUnfinishedPersistThatMissesAnExpiry() {
        for (Call.Kind kind : List.of(Call.Kind.PLAIN, Call.Kind.EXECUTED)) {
            accesses.clear();
            call(0, 1, PUT, expireAt(10));
            add(new Call(1, 0, kind, 20 * World.MILLI, 21 * World.MILLI, false, ""), FIELD, expireAt(Long.MAX_VALUE));
            call(30, 31, shows("50"));
            assertRejected("shown though gone");
        }
    }

    @Test
    void letsOnlyAPlainSetReturnAfterARemovalHasSeenIt() {
        var plain = new Call(2, 0, Call.Kind.PLAIN, 0, 10 * World.MILLI, true, "plain");
        for (Cell written : List.of(TEXT, FIELD)) {
            assertEquals(List.of(), violations());
            cell = written;
            add(plain, cell, PUT);
            call(2, 3, shows("50"), REMOVE);
            call(11, 12, shows("50"));
        }
        assertRejected("shown though gone");
    }

    @Test
    void letsConcurrentPersistOutliveRemovalOnlyOfAnExpiredField() {
        call(0, 1, PUT);
        call(2, 3, expireAt(10));
        call(2, 30, expireAt(Long.MAX_VALUE));
        call(20, 21, REMOVE);
        call(40, 41, shows("50"));
        assertAccepted();

        call(5, 6, REMOVE);
        assertRejected("shown though gone");
    }

    @Test
    void rejectsExpiryThatWasCleared() {
        for (Action clearing : List.of(expireAt(Long.MAX_VALUE), new Action.Put(2, true))) {
            accesses.clear();
            call(0, 1, PUT, expireAt(10));
            call(2, 3, clearing);
            call(11, 12, MISSING);
            assertRejected("lost");
        }
    }

    @Test
    void letsPassiveCallMissWritesUnlessItHasASessionOrNodesAgree() {
        call(0, 1, INTEGER);
        call(2, 3, MISSING);
        order = new CallOrder(Visibility.OWN_REPLICA, false, (_, _) -> false);
        assertAccepted();

        order = new CallOrder(Visibility.OWN_REPLICA, true, (_, _) -> false);
        assertRejected("not counted");
        order = new CallOrder(Visibility.OWN_REPLICA, false, (_, _) -> true);
        assertRejected("not counted");
    }

    @Test
    void rejectsTwoWinnersWhileNodesAgree() {
        for (Action win : List.of(new Action.Acquire(), new Action.Take())) {
            accesses.clear();
            call(0, 2, win);
            call(1, 3, win);
            order = new CallOrder(Visibility.WRITES, false, (_, _) -> false);
            assertAccepted();

            order = new CallOrder(Visibility.WRITES, false, (_, _) -> true);
            assertRejected("two winners");
        }
    }

    @Test
    void acceptsSecondLockHolderOnlyAfterARelease() {
        call(0, 1, new Action.Acquire());
        call(2, 3, REMOVE);
        call(4, 5, new Action.Acquire());
        assertAccepted();

        call(6, 7, new Action.Acquire());
        assertRejected("two winners");
    }

    @Test
    void rejectsScriptThatIsSeenInPartWhileNodesAgree() {
        add(call(0, 3, INTEGER), TEXT, INTEGER);
        add(call(1, 2, shows("10000")), TEXT, MISSING);
        assertAccepted();

        order = new CallOrder(Visibility.WRITES, false, (_, _) -> true);
        assertRejected("seen in part");
    }

    @Test
    void rejectsConcurrentPushesThatAreShownInBothOrders() {
        call(0, 2, new Action.Push("a", false));
        call(1, 3, new Action.Push("b", false));
        call(4, 5, new Action.Sequence(List.of("b", "a")));
        assertAccepted();

        call(6, 7, new Action.Sequence(List.of("a", "b")));
        assertRejected("no single order");
    }

    @Test
    void rejectsValueThatIsShownTwice() {
        call(0, 1, new Action.Push("a", true), new Action.Sequence(List.of("a", "a")));
        assertRejected("no single order");
    }

    @Test
    void rejectsPushThatIsNotAtItsEnd() {
        call(0, 1, new Action.Push("a", false));
        call(2, 3, new Action.Push("b", true), new Action.Sequence(List.of("b", "a")));
        assertAccepted();

        call(4, 5, new Action.Push("c", false), new Action.Sequence(List.of("b", "c", "a")));
        assertRejected("out of order");
    }

    private static Action shows(String number) {
        return new Action.Read(new Tally(new BigDecimal(number)));
    }

    private static Action expireAt(long millis) {
        return new Action.Expire(millis == Long.MAX_VALUE ? millis : World.wallMillis(millis * World.MILLI), true);
    }

    private Call call(long startMillis, long endMillis, Action... actions) {
        var call = new Call(
                1,
                0,
                Call.Kind.EXECUTED,
                startMillis * World.MILLI,
                endMillis * World.MILLI,
                true,
                "call " + accesses.size());
        List.of(actions).forEach(action -> add(call, cell, action));
        return call;
    }

    private void finalRead(long startMillis, long endMillis, Action read) {
        long start = startMillis * World.MILLI;
        add(new Call(0, Call.NO_REPLICA, Call.Kind.FINAL, start, endMillis * World.MILLI, true, "final"), cell, read);
    }

    private void add(Call call, Cell cell, Action action) {
        accesses.add(new Access(call, accesses.size(), cell, action));
    }

    private List<String> violations() {
        History history = new History(new Partitions(1));
        List<Checker> checkers = List.of(
                new IncrementsCountOnce(accesses, order),
                new CellsMatchWrites(accesses, order, List.of()),
                new DecisionsHaveOneWinner(accesses, order),
                new ListsKeepOrder(accesses, order),
                new KeysChangeTogether(accesses, order));
        checkers.forEach(checker -> checker.check(history));
        return history.violations();
    }

    private void assertAccepted() {
        assertFalse(accesses.isEmpty());
        assertEquals(List.of(), violations());
    }

    private void assertRejected(String reason) {
        List<String> violations = violations();
        assertTrue(violations.stream().anyMatch(violation -> violation.startsWith(reason)), violations::toString);
    }
}
