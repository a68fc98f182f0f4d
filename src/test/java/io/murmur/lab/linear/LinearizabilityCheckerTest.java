package io.murmur.lab.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests histories that the checker must reject, and similar histories that it must accept. Timestamps are small
/// numbers.
final class LinearizabilityCheckerTest {

    private static final Reply ONE = Reply.number(1);

    private final LinearizabilityChecker checker = new LinearizabilityChecker(100_000);
    private final List<Operation> history = new ArrayList<>();

    @Test
    void rejectsStaleRead() {
        answered(10, 20, Replies.OK, "SET", "k", "1");
        answered(30, 40, Replies.OK, "SET", "k", "2");
        answered(50, 60, Reply.bulk("1"), "GET", "k");
        rejects(2, "k = \"2\"");
    }

    @Test
    void acceptsOldValueDuringWrite() {
        answered(10, 20, Replies.OK, "SET", "k", "1");
        answered(30, 60, Replies.OK, "SET", "k", "2");
        answered(50, 60, Reply.bulk("1"), "GET", "k");
        accepts();
    }

    @Test
    void rejectsLostUpdate() {
        answered(10, 30, ONE, "INCR", "k");
        answered(20, 40, ONE, "INCR", "k");
        rejects(2, "k = \"1\"");
    }

    @Test
    void rejectsDoubleIncrementAfterRetry() {
        unanswered(10, "INCR", "k");
        answered(30, 40, Reply.number(2), "INCR", "k");
        answered(50, 60, Reply.bulk("3"), "GET", "k");
        rejects(3, "k = \"2\"");
    }

    @Test
    void acceptsUnansweredIncrementTakingEffectAtAnyTime() {
        unanswered(10, "INCR", "k");
        answered(30, 40, ONE, "INCR", "k");
        answered(50, 60, Reply.bulk("1"), "GET", "k");
        answered(70, 80, Reply.bulk("2"), "GET", "k");
        accepts();
    }

    @Test
    void rejectsNonMonotonicRead() {
        answered(10, 20, Replies.OK, "SET", "k", "1");
        answered(30, 90, Replies.OK, "SET", "k", "2");
        answered(40, 50, Reply.bulk("2"), "GET", "k");
        answered(60, 70, Reply.bulk("1"), "GET", "k");
        rejects(3, "k = \"2\"");
    }

    @Test
    void rejectsUnansweredWriteThatIsReadAndThenDisappears() {
        unanswered(10, "SET", "k", "1");
        answered(20, 30, Reply.bulk("1"), "GET", "k");
        answered(40, 50, Replies.NULL, "GET", "k");
        rejects(3, "k = \"1\"");
    }

    @Test
    void rejectsTwoSuccessfulSetNxOnOneKey() {
        answered(10, 30, Replies.OK, "SET", "lock", "a", "NX");
        answered(20, 40, Replies.OK, "SET", "lock", "b", "NX");
        rejects(2, "lock = \"a\"");
    }

    @Test
    void rejectsReadOfFutureWrite() {
        answered(10, 20, Reply.bulk("1"), "GET", "k");
        answered(30, 40, Replies.OK, "SET", "k", "1");
        rejects(1, "k = nothing");
    }

    @Test
    void rejectsPartlyVisibleTransaction() {
        Request left = Request.of("SET", "a", "1");
        Request right = Request.of("SET", "b", "1");
        Reply done = Reply.array(Replies.OK, Replies.OK);
        history.add(Operation.transaction("c1", 10, new Operation.Outcome.Answered(90, done), left, right));
        answered(20, 30, Reply.bulk("1"), "GET", "a");
        answered(40, 50, Replies.NULL, "GET", "b");
        rejects(3, "b = \"1\"");
    }

    @Test
    void rejectsEffectOfRefusedOperation() {
        history.add(Operation.single("c1", 10, new Operation.Outcome.Refused(), "SET", "k", "1"));
        answered(30, 40, Reply.bulk("1"), "GET", "k");
        rejects(1, "k = nothing");
    }

    @Test
    void findsSingleViolationInLongHistory() {
        for (int i = 1; i <= 200; i++) {
            answered(10L * i, 10L * i + 15, Reply.number(i), "INCR", "k");
            answered(10L * i + 1, 10L * i + 9, Replies.OK, "SET", "k" + i, "1");
        }
        accepts();
        answered(2_100, 2_200, Reply.number(200), "INCR", "k");
        Verdict.NotLinearizable wrong = assertInstanceOf(Verdict.NotLinearizable.class, checker.check(history));
        assertEquals(List.of("k = \"200\""), wrong.possibleStates());
    }

    @Test
    void isUndecidedIfSearchIsTooLarge() {
        for (int i = 0; i < 20; i++) {
            unanswered(i, "APPEND", "k", Integer.toString(i));
        }
        answered(50, 60, Reply.bulk("none of these"), "GET", "k");
        assertInstanceOf(Verdict.Undecided.class, checker.check(history));
    }

    /// The complete search would try the sequences of the lost appends before the one that took effect.
    @Test
    void findsOrderAmongManyLostWrites() {
        for (int i = 0; i < 20; i++) {
            unanswered(i, "APPEND", "k", Integer.toString(i));
        }
        answered(50, 60, Reply.bulk("1719"), "GET", "k");
        assertEquals(new Verdict.Linearizable(), checker.check(history));
    }

    @Test
    void isUndecidedIfResultDependsOnTime() {
        answered(10, 20, Replies.OK, "SET", "k", "1", "PX", "5");
        answered(30, 40, Replies.NULL, "GET", "k");
        assertInstanceOf(Verdict.Undecided.class, checker.check(history));
    }

    private void answered(long sent, long end, Reply answer, String... command) {
        history.add(Operation.single("c" + history.size(), sent, new Operation.Outcome.Answered(end, answer), command));
    }

    private void unanswered(long sent, String... command) {
        history.add(Operation.single("c" + history.size(), sent, new Operation.Outcome.Unanswered(), command));
    }

    private void accepts() {
        assertEquals(new Verdict.Linearizable(), checker.check(history));
    }

    /// Asserts that the checker rejects the history.
    ///
    /// @param operations the expected number of operations in the counterexample
    private void rejects(int operations, String... possible) {
        Verdict.NotLinearizable wrong = assertInstanceOf(Verdict.NotLinearizable.class, checker.check(history));
        assertEquals(operations, wrong.counterexample().size(), wrong::toString);
        assertEquals(Stream.of(possible).toList(), wrong.possibleStates());
    }
}
