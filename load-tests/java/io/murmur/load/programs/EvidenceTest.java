package io.murmur.load.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.load.programs.Program.Delivery;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which notes [Evidence] accepts, and which it reports as violations.
final class EvidenceTest {
    private static List<String> judge(Delivery delivery, String notes) {
        return new Evidence(List.of(notes.split(", "))).violations(delivery);
    }

    @Test
    void allowsLostJobOnlyAfterInterruptedPop() {
        String notes = "done 1, accepted 1, accepted 2, killed, ";
        List<String> lost = List.of("accepted and never done: [2]");
        assertEquals(lost, judge(Delivery.POPPED, notes + "cut"));
        assertEquals(lost, judge(Delivery.RESERVED, notes + "cut pop"));
        assertEquals(List.of(), judge(Delivery.POPPED, notes + "cut pop"));
    }

    @Test
    void allowsDroppedJobOnlyAfterBrokenConnection() {
        String notes = "done 1, accepted 2, popped 2, killed";
        assertEquals(List.of("accepted and never done: [2]"), judge(Delivery.POPPED, notes));
        assertEquals(List.of(), judge(Delivery.POPPED, notes + ", cut"));
    }

    @Test
    void allowsMissedMessageOnlyAfterKill() {
        String notes = "accepted 1, accepted 2, accepted 3, accepted 4, done 1, done 2, done 4";
        assertEquals(List.of("accepted and never done: [3]"), judge(Delivery.PUBLISHED, notes));
        assertEquals(List.of(), judge(Delivery.PUBLISHED, notes + ", killed"));
    }

    @Test
    void allowsOneDuplicatePerBrokenConnection() {
        assertEquals(List.of(), judge(Delivery.RESERVED, "done 1, killed, cut, error lost, done 1"));
        assertEquals(
                List.of("2 repeats, but only 1 cut connections"),
                judge(Delivery.RESERVED, "done 1, killed, cut, done 1, done 1"));
    }

    @Test
    void neverAllowsTwoHoldersOfALock() {
        String notes = "enter a, enter b, leave a, done 1, killed, cut, enter a";
        assertEquals(List.of(), judge(Delivery.DIRECT, notes));
        assertEquals(List.of("two clients held the lock b in line 8"), judge(Delivery.DIRECT, notes + ", enter b"));
    }

    @Test
    void failsProgramThatOnlyGetsErrors() {
        assertEquals(
                List.of("nothing was done", "an error although no connection was closed: ERR"),
                judge(Delivery.DIRECT, "ready, error ERR, finished"));
    }
}
