package io.murmur.consensus.group.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.TestGroup;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogTimeTest {

    private static final long DAY = 86_400_000;

    private final List<TestGroup> three = TestGroup.three(Safeguards.ALL);
    private final TestGroup a = three.get(0);
    private final TestGroup b = three.get(1);
    private final TestGroup c = three.get(2);
    private long numbers;

    @BeforeEach
    void lead() {
        three.forEach(one -> one.mayTurnTimeBack = true);
        a.lead(b, c);
    }

    private void setClocks(long by) {
        three.forEach(one -> one.wallMillis += by);
    }

    private @Nullable Reply ask(TestGroup leader, String... command) {
        leader.submit(1, ++numbers, command);
        TestGroup.settle(a, b, c);
        return leader.answer(1, numbers);
    }

    @Test
    void keysExpireOnTimeAtEveryReplicaAfterTheClocksWereAhead() {
        setClocks(DAY);
        ask(a, "SET", "other", "v");
        setClocks(-DAY);
        ask(a, "SET", "lock", "mine", "PX", "500");
        // The next leader takes its time from the last entry, also while it does not trust the clocks.
        b.mayTurnTimeBack = false;
        b.lead(c);
        setClocks(499);
        b.expire();
        assertEquals(Reply.number(1), ask(b, "PTTL", "lock"));
        assertTrue(b.has("lock"));
        setClocks(1);
        b.expire();
        TestGroup.settle(a, b, c);
        ask(b, "SET", "other", "w");
        three.forEach(one -> assertFalse(one.has("lock")));
    }

    @Test
    void timeStandsStillWhileTheClocksAreALittleBehind() {
        ask(a, "SET", "k", "v", "PX", "100");
        setClocks(-LogTime.AHEAD_MILLIS_MAX);
        assertEquals(Reply.number(100), ask(a, "PTTL", "k"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET k", "KEYS *", "SCAN 0", "DBSIZE", "RANDOMKEY", "KV.LIST 0 10 0", "KV.COUNT 0 10"})
    void keyObservedAsExpiredStaysExpired(String command) {
        ask(a, "SET", "k", "v", "EX", "3600");
        setClocks(DAY);
        if (command.startsWith("KV.")) {
            ask(a, command.split(" ", -1));
        } else {
            a.transact(2, 1, Request.of(command.split(" ", -1)));
        }
        setClocks(-DAY);
        assertEquals(Reply.number(0), ask(a, "EXISTS", "k"));
    }
}
