package io.murmur.sim.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The smallest forms of the histories in which [PartitionRun] has found replicas and specification to disagree, and
/// histories in which the specification must reject expired data. See [WrittenHistory] for their notation.
class WrittenHistoriesTest {
    private static final int NO_ROWS = 0;
    private static final int ROWS = 1;

    private static final String EMPTY_HIDDEN_ROWS = """
        10 n2 SADD c; 20 exchange 0 1 2
        30 n1 SADD b; 40 n1 SREM b
        50 n2 SET_PXAT 900
        60 exchange 0 1 2; 70 n1 read\
        """;

    @Test
    void rowsWithoutElementsDoNotHideTheExpiryTime() {
        assertReads("string 900 until 900", ROWS, EMPTY_HIDDEN_ROWS);
        assertNotNull(new WrittenHistory(ROWS, Safeguards.without(Safeguard.END_EMPTY_SPANS))
                .play(linesOf(EMPTY_HIDDEN_ROWS)));
    }

    @Test
    void expiredFieldsOfAHiddenHashDoNotHideTheExpiryTime() {
        assertReads("string 900 until 900", ROWS, """
            10 n0 HSET 1 a b; 20 exchange 0 2
            30 n0 HPEXPIREAT 100 a; 40 n2 HPEXPIREAT 100 b
            50 n1 SET_PXAT 900
            60 exchange 0 1 2; 110 n1 read\
            """);
    }

    @Test
    void lifetimesOfReplacedFieldsDoNotHideTheExpiryTime() {
        assertReads("string 900 until 900", ROWS, """
            10 n1 HSET 1 a b; 20 exchange 0 1 2
            30 n1 HPEXPIREAT 500 a b
            40 n0 SET_PXAT 900
            50 exchange 0 1 2; 60 n0 read\
            """);
    }

    @Test
    void renewalKeepsTheRowsOfASecondLifeOfTheKey() {
        assertReads("set {c=, d=, e=, f=} until 9000", ROWS, """
            10 n0 SADD a b; 20 n0 PEXPIREAT 100
            110 n0 SADD c d; 120 n0 PEXPIREAT 200; 130 exchange 0 1
            140 n1 PEXPIREAT 9000
            210 n0 SADD e f
            220 exchange 0 1 2; 230 n2 read\
            """);
    }

    @Test
    void expiredRowsBetweenLiveOnesOfTheirWriterShowAgain() {
        assertReads("set {a=, b=, c=, d=, e=, f=} until 9000", ROWS, """
            10 n0 SADD a b; 20 n0 PEXPIREAT 100; 30 exchange 0 1
            40 n1 PEXPIREAT 9000
            110 n0 SADD c d; 120 n0 PEXPIREAT 200
            210 n0 SADD e f
            220 exchange 0 1 2; 230 n2 read\
            """);
    }

    @Test
    void renewalThatHasSeenEarlierRowsOfAWriterKeepsItsLaterOnes() {
        assertReads("set {c=, d=, e=, f=} until 9000", ROWS, """
            10 n1 SADD c d; 20 exchange 0 1
            30 n0 PEXPIREAT 100; 40 n1 PEXPIREAT 200
            110 n1 SADD c d e; 120 n0 SADD f
            210 n0 PEXPIREAT 9000
            220 exchange 0 1; 230 n1 read\
            """);
    }

    @Test
    void additionKeepsTheRenewalOfTheRowsThatItJoins() {
        assertReads("set {a=, b=, c=} until 9000", ROWS, """
            10 n0 SADD b c; 20 exchange 0 1
            30 n0 SADD b c; 40 n0 PEXPIREAT 100
            110 n1 PEXPIREAT 9000; 120 exchange 0 1
            130 n0 SADD a b; 140 n0 read\
            """);
    }

    @Test
    void additionDoesNotGetARenewalThatCameTooLateForAllOthers() {
        assertReads("set {b=, c=} until 8000", NO_ROWS, """
            10 n2 SADD b; 20 exchange 0 1 2
            30 n1 PEXPIREAT 100; 40 n0 SADD b
            110 n2 PEXPIREAT 9000; 130 n0 PEXPIREAT 8000
            140 exchange 0 1 2
            150 n1 SADD c; 160 n1 read\
            """);
    }

    @Test
    void renewalReachesAnAdditionThatALaterSeriesKeepsAlive() {
        assertReads("list 2", NO_ROWS, """
            10 n1 RPUSH 1; 20 n1 PEXPIREAT 9000; 30 exchange 0 1 2
            40 n2 LPOP; 50 n2 RPUSH 2
            60 n0 PEXPIREAT 100
            110 n2 PEXPIREAT 500
            120 n1 PERSIST
            130 exchange 0 1 2; 600 n0 read\
            """);
    }

    @Test
    void renewalReachesAnAdditionWhoseSeriesHasJoinedItsOwn() {
        assertReads("set {a=, b=, c=} until 9500", NO_ROWS, """
            10 n0 SADD c
            20 n1 SADD a; 30 n1 PEXPIREAT 100
            110 n1 SADD a b; 120 n1 PEXPIREAT 9000; 130 exchange 1 2
            140 n0 PEXPIREAT 9200
            150 n2 PEXPIREAT 9500
            160 exchange 0 1; 170 n1 PEXPIREAT 300
            180 exchange 0 1 2; 310 n2 read\
            """);
    }

    @Test
    void restOfAnExpiredSumStaysExpiredWhenItsDeadlineIsForgotten() {
        assertReads("none", NO_ROWS, """
            10 n0 INCRBY 2; 20 n0 PEXPIREAT 100; 30 exchange 0 1
            40 n0 INCRBY 8
            110 n1 INCRBY 32; 120 n1 PEXPIREAT 200
            210 n1 INCRBY 128; 220 n1 DEL
            230 exchange 0 1; 240 n1 read\
            """);
    }

    @Test
    void renewalDoesNotKeepASetValueThatHadExpiredAtItsReplica() {
        assertReads("string 2 until 9000", NO_ROWS, """
            10 n2 SET 50; 20 exchange 1 2
            30 n2 PEXPIREAT 100; 40 n1 PEXPIREAT 200
            110 n2 INCRBY 2; 120 n2 PEXPIREAT 9000
            210 exchange 1 2; 220 n1 read\
            """);
    }

    @Test
    void concurrentSetWithoutATimeKeepsASumBeyondItsExpiry() {
        assertAllowsOnly("string 51", """
            10 n0 SET 50
            20 n1 INCRBY 1; 30 n1 PEXPIREAT 100
            110 exchange 0 1\
            """);
    }

    @Test
    void setDoesNotKeepASumThatHasExpiredBeforeIt() {
        assertAllowsOnly("string 50", """
            20 n1 INCRBY 1; 30 n1 PEXPIREAT 100
            110 n0 SET 50
            120 exchange 0 1\
            """);
    }

    @Test
    void concurrentHsetDoesNotKeepASumBeyondTheExpiryOfItsField() {
        assertAllowsOnly("hash {a=50}", """
            10 n0 HSET 50 a
            20 n1 HINCRBY 1 a; 30 n1 HPEXPIREAT 100 a
            110 exchange 0 1\
            """);
    }

    @Test
    void sumExpiresIfOnlyADeletedSetHadKeptItAlive() {
        assertReads("string 2 until 900", NO_ROWS, """
            10 n1 INCRBY 1
            20 n0 SET_PXAT 100
            30 n2 SET_PXAT 9000
            110 n0 INCRBY 2; 120 n0 PEXPIREAT 900
            130 n2 DEL
            140 exchange 0 1 2; 150 n0 read\
            """);
    }

    @Test
    void elementExpiresIfOnlyADeletedRenewalHadKeptItAlive() {
        assertReads("none", NO_ROWS, """
            10 n2 SADD c; 20 exchange 0 1 2
            30 n0 PEXPIREAT 100; 40 n0 SADD a
            50 n2 PEXPIREAT 9000
            110 n1 PEXPIREAT 9500
            120 n2 DEL
            130 exchange 0 1 2; 140 n0 read\
            """);
    }

    @Test
    void deleteRemovesAPassedTimeThatHadLostToAPendingOne() {
        assertReads("list 2", NO_ROWS, """
            10 n2 RPUSH 1; 20 exchange 0 1 2
            30 n2 PEXPIREAT 9000; 40 exchange 0 2
            50 n0 LPOP; 60 n0 RPUSH 2
            70 n1 PEXPIREAT 100; 110 exchange 1 2
            120 n2 DEL
            130 exchange 0 1 2; 140 n0 read\
            """);
    }

    @Test
    void seriesOfRenewalsKeepsAnAdditionAliveForAConcurrentOne() {
        assertReads("set {a=, b=} until 9500", NO_ROWS, """
            10 n2 SADD a; 20 exchange 0 1 2
            30 n1 PEXPIREAT 9000; 40 exchange 1 2
            50 n2 PEXPIREAT 100; 110 n2 SADD b; 120 n2 PEXPIREAT 9500
            130 n1 PEXPIREAT 200
            210 exchange 0 1 2; 220 n0 read\
            """);
    }

    @Test
    void expireCountsAsHavingSeenTheRestOfASumThatItsReplicaHasReplaced() {
        assertReads("string 12 until 9500", NO_ROWS, """
            10 n0 INCRBY 1; 20 n0 PEXPIREAT 9000; 30 exchange 0 1 2
            40 n0 PEXPIREAT 100; 50 n0 INCRBY 2
            110 n1 SET 10; 120 n1 PEXPIREAT 9500
            130 exchange 0 1; 140 n1 read\
            """);
    }

    @Test
    void removedAdditionStillDecidesTheTypeOnlyOfALargeCollection() {
        String history = """
            10 n1 SADD b c
            20 n0 SET 5
            30 n1 SADD a; 40 n1 SREM a
            50 exchange 0 1 2; 60 n1 read\
            """;
        assertReads("set {b=, c=}", ROWS, history);
        assertReads("string 5", NO_ROWS, history);
    }

    @Test
    void rejectsExpiredElementOfAnEarlierLifeWithoutConcurrency() {
        assertAllowsOnly("set {c=} until 900", """
            10 n0 SADD a; 20 n0 PEXPIREAT 100
            110 n0 SADD b; 120 n0 PEXPIREAT 200
            210 n0 SADD c; 220 n0 PEXPIREAT 900\
            """);
    }

    @Test
    void rejectsExpiredElementIfOnlyAnotherAdditionIsConcurrent() {
        assertAllowsOnly("set {c=} until 900", """
            10 n0 SADD a; 20 n0 PEXPIREAT 100; 30 n1 SADD d
            110 n0 SADD b; 120 n0 PEXPIREAT 200
            210 n0 SADD c; 220 n0 PEXPIREAT 900
            230 exchange 0 1\
            """);
    }

    @Test
    void rejectsExpiredElementIfOnlyARenewalIsConcurrent() {
        assertAllowsOnly("set {b=, c=, d=} until 9000", """
            10 n0 SADD a; 20 n0 PEXPIREAT 100
            110 n0 SADD b; 120 n0 PEXPIREAT 200
            140 n1 SADD d; 150 n1 PEXPIREAT 9000
            210 n0 SADD c; 220 n0 PEXPIREAT 900
            230 exchange 0 1\
            """);
    }

    @Test
    void rejectsAdditionThatExpiredBeforeASeriesBegan() {
        assertAllowsOnly("set {a=} until 9000", """
            10 n0 SADD a; 20 exchange 0 1
            30 n0 SADD b; 40 n0 PEXPIREAT 100
            110 n1 PEXPIREAT 500; 120 n1 PEXPIREAT 9000
            130 exchange 0 1\
            """);
    }

    @Test
    void rejectsExpiredSumOfWhichARenewalHasSeenNothing() {
        assertAllowsOnly("string 10 until 9500", """
            10 n0 INCRBY 1; 20 n0 PEXPIREAT 100; 30 n0 INCRBY 2
            110 n1 SET 10; 120 n1 PEXPIREAT 9500
            130 exchange 0 1\
            """);
    }

    /// Checks that the specification rejects every other view at replica 0 after the history.
    private static void assertAllowsOnly(String expected, String lines) {
        var history = new WrittenHistory(NO_ROWS, Safeguards.ALL);
        assertNull(history.play(linesOf(lines)));
        assertEquals(expected, history.allowedAt(0, 300));
        assertNull(history.play(List.of("300 n0 read")));
    }

    private static void assertReads(String expected, int headElements, String lines) {
        var history = new WrittenHistory(headElements, Safeguards.ALL);
        assertNull(history.play(linesOf(lines)));
        assertEquals(expected, history.lastRead().toString());
    }

    private static List<String> linesOf(String text) {
        return List.of(text.split("[;\n]", -1));
    }
}
