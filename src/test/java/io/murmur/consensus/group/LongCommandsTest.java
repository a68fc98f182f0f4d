package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LongCommandsTest {

    private static final long SECOND = 1_000_000_000;

    private final List<TestGroup> three = TestGroup.three(Safeguards.ALL);
    private final TestGroup a = three.get(0);
    private final TestGroup b = three.get(1);
    private final TestGroup c = three.get(2);

    @BeforeEach
    void lead() {
        a.lead(b, c);
    }

    private void assertOutOfTime(long number) {
        TestGroup.settle(a, b, c);
        Reply.Failure failure = assertInstanceOf(Reply.Failure.class, a.answer(1, number));
        assertTrue(failure.toString().contains("murmur.commands.time-max"), failure::toString);
    }

    @Test
    void abortsATransactionAtTheTimeLimitAndKeepsNothing() {
        a.nanosPerLook = 20 * SECOND;
        a.transact(1, 1, Request.of("SET", "k", "v"), Request.of("GET", "k"), Request.of("GET", "k"));
        assertOutOfTime(1);
        assertFalse(a.has("k"));
    }

    @Test
    void abortsAPatternAtTheTimeLimit() {
        a.submit(1, 1, "SADD", "s", "a".repeat(10_000));
        a.nanosPerLook = SECOND;
        a.submit(1, 2, "SSCAN", "s", "0", "MATCH", "*" + "a".repeat(5_000) + "b");
        assertOutOfTime(2);
    }

    @Test
    void longCommandReadsTheDiskInsteadOfStartingAgain() {
        a.onDisk.add(Key.of("cold"));
        a.nanosPerLook = SECOND;
        a.transact(1, 1, Request.of("GET", "k"), Request.of("GET", "cold"));
        TestGroup.settle(a, b, c);
        assertEquals(Reply.array(Replies.NULL, Replies.NULL), a.answer(1, 1));
    }

    @Test
    void commandThatHasFoundManyRowsReadsTheDiskInsteadOfStartingAgain() {
        a.onDisk.add(Key.of("cold"));
        a.submit(1, 1, ("EXISTS " + "k ".repeat(100) + "cold").split(" ", -1));
        TestGroup.settle(a, b, c);
        assertEquals(Replies.ZERO, a.answer(1, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void silentLeaderIsReplacedUnlessItIsBusy(boolean isBusy) {
        for (int round = 0; round < 3; round++) {
            for (TestGroup follower : List.of(b, c)) {
                if (isBusy) {
                    follower.busy.add(a.node);
                }
                follower.nanos += SECOND;
            }
            b.tick();
            b.seek();
            TestGroup.settle(b, c);
        }
        assertEquals(!isBusy, b.isLeader());
    }
}
