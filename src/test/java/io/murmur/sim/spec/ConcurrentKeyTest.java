package io.murmur.sim.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Each test plays a history on two sides of a network partition, and names all views that are allowed afterwards.
class ConcurrentKeyTest {
    private static final int LEFT = 0;
    private static final int RIGHT = 1;

    private final long[] seen = new long[2];
    private ConcurrentKey key = new ConcurrentKey(false);
    private int steps;
    private long now = 1;

    @Test
    void rejectsReplyThatTheReplicaCannotGive() {
        write(LEFT, Verb.INCRBY, 5, "5");
        var unaware = new Step(1, RIGHT, 10, 0, new Command(Verb.INCRBY, List.of(), 1, 0));
        assertEquals(new Mismatch("wrong reply to INCRBY", "1"), key.write(unaware, "6"));
    }

    @Test
    void acceptsAllowedViewAndRejectsAnother() {
        write(LEFT, Verb.SET, 10, "OK");
        write(RIGHT, Verb.INCRBY, 1, "1");
        assertNull(key.read(-1, now, textOf("11")));
        assertNotNull(key.read(-1, now, textOf("10")));
    }

    @Test
    void expiresIncrementWithConcurrentSet() {
        write(LEFT, Verb.SET_PXAT, 100, "OK");
        write(RIGHT, Verb.INCRBY, 1, "1");
        assertAllows(99, "string 101 until 100");
        assertAllows(100, "none");
    }

    @Test
    void keepsConcurrentSetValueBeyondExpire() {
        write(LEFT, Verb.SET, 1, "OK");
        heal();
        write(LEFT, Verb.SET, 2, "OK");
        write(RIGHT, Verb.PEXPIREAT, 100, "1");
        assertAllows(100, "string 2");
    }

    @Test
    void keepsRenewedDataDespiteLateAddition() {
        write(LEFT, Verb.HSET, 1, "1", "a");
        write(LEFT, Verb.PEXPIREAT, 100, "1");
        heal();
        write(LEFT, Verb.PEXPIREAT, 900, "1");
        now = 200;
        write(RIGHT, Verb.HSET, 2, "1", "b");
        assertAllows(300, "hash {a=1, b=2} until 900");
    }

    @Test
    void extendsUnseenElementOnlyWhileItIsAlive() {
        write(LEFT, Verb.SADD, 0, "1", "a");
        write(LEFT, Verb.PEXPIREAT, 100, "1");
        now = 150;
        write(LEFT, Verb.SADD, 0, "1", "b");
        write(LEFT, Verb.PEXPIREAT, 300, "1");
        write(RIGHT, Verb.SADD, 0, "1", "c");
        write(RIGHT, Verb.PEXPIREAT, 900, "1");
        assertAllows(400, "set {b=, c=} until 900");
    }

    @Test
    void keepsAdditionMadeAfterUnknownExpiryButNotSumThatSpansIt() {
        write(LEFT, Verb.HINCRBY, 1, "1", "a");
        heal();
        write(RIGHT, Verb.PEXPIREAT, 100, "1");
        now = 200;
        write(LEFT, Verb.HINCRBY, 2, "3", "a");
        write(LEFT, Verb.HINCRBY, 4, "4", "b");
        assertAllows(300, "hash {b=4}");
    }

    @Test
    void dropsPendingTimeWithDeleteButKeepsPassedOne() {
        write(RIGHT, Verb.SADD, 0, "1", "a");
        write(LEFT, Verb.SADD, 0, "1", "b");
        write(LEFT, Verb.PEXPIREAT, 100, "1");
        write(LEFT, Verb.DEL, 0, "1");
        assertAllows(150, "set {a=}");
        write(LEFT, Verb.SADD, 0, "1", "b");
        write(LEFT, Verb.PEXPIREAT, 200, "1");
        now = 250;
        write(LEFT, Verb.DEL, 0, "0");
        assertAllows(300, "none");
    }

    @Test
    void removesHiddenValueWithLastElement() {
        write(LEFT, Verb.SET, 1, "OK");
        write(RIGHT, Verb.SADD, 0, "1", "a");
        heal();
        write(LEFT, Verb.SADD, 0, "1", "b");
        write(LEFT, Verb.SREM, 0, "1", "a");
        assertAllows(now, "set {b=}");
        write(LEFT, Verb.SREM, 0, "1", "b");
        assertAllows(now, "none");
    }

    @Test
    void keepsHighestOfConcurrentScores() {
        write(LEFT, Verb.ZADD_GT, 900, "1", "a");
        write(RIGHT, Verb.ZADD_GT, 20, "1", "a");
        assertAllows(now, "zset {a=900}");
    }

    @Test
    void allowsBothResultsForSeriesOfRenewals() {
        write(LEFT, Verb.SADD, 0, "1", "a");
        write(LEFT, Verb.PEXPIREAT, 500, "1");
        heal();
        write(LEFT, Verb.SADD, 0, "1", "b");
        write(LEFT, Verb.PEXPIREAT, 100, "1");
        now = 200;
        write(RIGHT, Verb.PEXPIREAT, 900, "1");
        assertAllows(300, "set {a=} until 900 or set {a=, b=} until 900");
        assertEquals(Set.of(Choices.Corner.SERIES_OF_RENEWALS), key.corners());
    }

    @Test
    void allowsRowsToLiveAsLongAsTheLatestOfTheirWriter() {
        key = new ConcurrentKey(true);
        write(LEFT, Verb.SADD, 0, "1", "a");
        heal();
        write(RIGHT, Verb.PEXPIREAT, 100, "1");
        now = 200;
        write(LEFT, Verb.SADD, 0, "1", "b");
        assertAllows(300, "set {b=} or set {a=, b=}");
    }

    /// @param number the value, the increment or the expiry time
    private void write(int side, Verb verb, long number, String reply, String... names) {
        var step = new Step(steps++, side, now++, seen[side], new Command(verb, List.of(names), number, number));
        assertNull(key.write(step, reply));
        seen[side] |= 1L << step.index();
    }

    private void heal() {
        Arrays.fill(seen, seen[LEFT] | seen[RIGHT]);
    }

    private void assertAllows(long millis, String views) {
        assertEquals(views, ConcurrentKey.anyOf(key.viewsAt(seen[LEFT] | seen[RIGHT], millis).stream()));
    }

    private static View textOf(String value) {
        return new View("string", new TreeMap<>(Map.of("", value)), View.NEVER, new TreeMap<>());
    }
}
