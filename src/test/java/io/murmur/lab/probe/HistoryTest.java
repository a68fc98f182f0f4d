package io.murmur.lab.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests each check of a history, including a history that the check must reject.
final class HistoryTest {

    private final Records raft = new Records(Protocol.RAFT);
    private final List<Recorded> twoWrites = List.of(raft.write("old", 0, 10), raft.write("new", 20, 30));

    @Test
    void readIsStaleOnlyIfNewerWriteWasAcknowledgedBeforeIt() {
        History history = new History(twoWrites);
        assertTrue(history.isStale(raft.read(40, "old")));
        assertTrue(history.isStale(raft.read(15)));
        assertTrue(history.isStale(raft.read(15, "from an earlier history")));
        assertFalse(history.isStale(raft.read(5)));
        assertFalse(history.isStale(raft.read(25, "old")));
        assertFalse(history.isStale(raft.read(40, "new")));
        assertFalse(history.isStale(raft.read(40, "old", "new")));
    }

    @Test
    void acceptsEitherOverlappingWriteOrLateWriteWithUnknownOutcome() {
        History history = new History(List.of(
                raft.write(0, "unknown", 0, 1, Recorded.Outcome.UNKNOWN),
                raft.write("slow", 2, 50),
                raft.write("quick", 20, 30)));
        for (String value : List.of("unknown", "slow", "quick")) {
            assertFalse(history.isStale(raft.read(60, value)), value);
        }
    }

    @Test
    void remembersTheNewestWriteWhenAnOlderOneIsAcknowledgedLater() {
        History history =
                new History(List.of(raft.write("slow", 0, 50), raft.write("old", 5, 10), raft.write("new", 20, 30)));
        assertTrue(history.isStale(raft.read(60, "old")));
    }

    @Test
    void findsARefusedWriteThatTookEffect() {
        Recorded refused = raft.write(0, "no", 0, 1, Recorded.Outcome.REFUSED);
        assertEquals(0, new History(List.of(refused, raft.read(5))).refusedButRead());
        assertEquals(1, new History(List.of(refused, raft.read(5, "no"), raft.read(7, "no"))).refusedButRead());
    }

    @Test
    void findsNonMonotonicReadAndPartlyVisibleTransaction() {
        Recorded old = twoWrites.getFirst();
        Recorded newer = twoWrites.getLast();
        assertEquals(
                History.Linearizable.YES,
                new History(List.of(old, newer, raft.read(22, "old"), raft.read(25, "new"))).linearizable());
        assertEquals(
                History.Linearizable.NO,
                new History(List.of(old, newer, raft.read(22, "new"), raft.read(25, "old"))).linearizable());
        Records pair = new Records(Protocol.TWO_PHASE);
        Recorded both = pair.write("x", 0, 10);
        assertEquals(
                History.Linearizable.YES,
                new History(List.of(both, pair.read(2, "", ""), pair.read(5, "x", "x"))).linearizable());
        assertEquals(History.Linearizable.NO, new History(List.of(both, pair.read(5, "x", ""))).linearizable());
    }
}
