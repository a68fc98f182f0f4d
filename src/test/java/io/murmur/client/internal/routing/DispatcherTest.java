package io.murmur.client.internal.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when the dispatcher retries a call, and which outcome the call gets.
final class DispatcherTest {

    private static final Reply OK = Reply.string("OK");

    private final ScriptedTransport nodes = new ScriptedTransport("");

    private Outcome outcome() {
        assertEquals(1, nodes.outcomes.size());
        return nodes.outcomes.getFirst();
    }

    @Test
    void slowReadIsAlsoSentToAnotherNodeAndTheFirstReplyCounts() {
        Attempt slow = nodes.submit("GET", "key");
        nodes.pass(100);
        assertEquals(2, nodes.sent.size());
        Attempt hedge = nodes.sent.getLast();
        assertNotEquals(slow.link().address(), hedge.link().address());

        nodes.answer(hedge, OK);
        nodes.answer(slow, Reply.NULL);

        assertEquals(OK, outcome().reply());
    }

    @Test
    void readOnAWatchingConnectionStaysThereAndItsLossIsNoValue() {
        Link watching = nodes.submit("WATCH", "active:key").link();
        nodes.answer(nodes.sent.getLast(), OK);
        nodes.outcomes.clear();
        Attempt read = nodes.submit(nodes.callOf(new Request(
                List.of(Command.of("GET", "active:key")), false, watching.connectionId(), watching, null, false)));
        nodes.pass(100);
        assertEquals(watching, read.link());
        assertEquals(2, nodes.sent.size());

        nodes.lose(read, true);

        assertEquals(Outcome.Kind.NOT_EXECUTED, outcome().kind());
    }

    @Test
    void hedgesAreLimitedToABurstAndATenthOfTheReads() {
        List<Attempt> reads = IntStream.range(0, 300)
                .mapToObj(key -> nodes.submit("GET", key))
                .toList();
        nodes.pass(30);
        assertEquals(300 + 100, nodes.sent.size());

        reads.subList(0, 50).forEach(read -> nodes.answer(read, OK));
        nodes.pass(200);

        assertEquals(300 + 100 + 5, nodes.sent.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "paxos:key", "active:key"})
    void slowWriteIsNotHedged(String key) {
        nodes.submit("SET", key, "value");
        nodes.pass(ScriptedTransport.TIMEOUT_MILLIS / 3);

        assertEquals(1, nodes.sent.size());
    }

    @Test
    void leaderlessIncrementIsRetriedOnlyIfItWasSurelyNotExecuted() {
        nodes.lose(nodes.submit("INCR", "active:key"), false);
        nodes.answer(nodes.sent.getLast(), Reply.error("OVERLOADED not executed"));
        nodes.lose(nodes.sent.getLast(), true);
        nodes.pass(1_000);

        assertEquals(3, nodes.sent.size());
        assertEquals(Outcome.Kind.UNKNOWN, outcome().kind());
        assertNull(outcome().retry());
    }

    @Test
    void continuedLeaderlessWriteWaitsForPreviousAttempt() {
        Request request = Request.of(Command.of("SET", "active:key", "value"));
        Attempt first = nodes.submit(nodes.callOf(request));
        nodes.pass(ScriptedTransport.TIMEOUT_MILLIS);

        nodes.submit(
                nodes.callOf(request).asRetryOf(Objects.requireNonNull(outcome().retry())));
        nodes.pass(100);
        assertEquals(List.of(first), nodes.sent);

        nodes.lose(first, true);
        nodes.pass(100);
        List<String> again =
                new ArrayList<>(ModelTransport.textOf(nodes.sent.getLast()).getFirst());
        again.add("FIRST");
        assertEquals(ModelTransport.textOf(first).getFirst(), again);
    }

    @ParameterizedTest
    @CsvSource({"INCR, key, 5000", "INCR, active:key, 10000", "KEYS, *, 10000"})
    void silentConnectionIsClosedEarlyOnlyIfItsCallCanFailOver(String name, String argument, int millis) {
        Attempt attempt = nodes.submit(name, argument);
        nodes.pass(millis - 100);
        assertEquals(List.of(), nodes.closed);

        nodes.pass(200);

        assertEquals(List.of(attempt.link()), nodes.closed);
    }

    @Test
    void writeFailsOverFromIsolatedNode() {
        Attempt attempt = nodes.submit("INCR", "key");
        nodes.cutOff = 0;
        nodes.pass(2_500);

        assertTrue(nodes.closed.contains(attempt.link()));
    }

    @Test
    void writeFailsOverFromStaleAddress() {
        Attempt attempt = nodes.submit("INCR", "key");
        nodes.moved = 0;
        nodes.pass(2_500);

        assertTrue(nodes.closed.contains(attempt.link()));
    }

    @Test
    void secondAttemptLeavesTimeForAThird() {
        Attempt first = nodes.submit("INCR", "key");
        nodes.pass(ScriptedTransport.TIMEOUT_MILLIS / 2 - 100);
        nodes.lose(first, true);
        nodes.pass(ScriptedTransport.TIMEOUT_MILLIS / 4 + 100);

        assertEquals(List.of(nodes.sent.getLast().link()), nodes.closed);
    }

    @Test
    void outcomeStaysUnknownIfRetryOfQueuedCommandIsRejected() {
        var request = new Request(List.of(Command.of("INCR", "key")), true, Request.ANY_CONNECTION, null, null, false);
        nodes.lose(nodes.submit(nodes.callOf(request)), true);

        nodes.answer(nodes.sent.getLast(), OK, Reply.error("ERR unknown command"), Reply.error("EXECABORT discarded"));

        assertEquals(Outcome.Kind.UNKNOWN, outcome().kind());
        assertEquals(List.of(), nodes.closed, "other calls share the connection");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ERR", "NOTSUPPORTED", "TRYAGAIN"})
    void scriptThatHasRaisedAnErrorMayHaveChangedKeys(String code) {
        nodes.answer(nodes.submit("EVAL", "...", 1, "key"), Reply.error(code + ModelStore.SCRIPT_ERROR));

        assertEquals(Outcome.Kind.FAILED, outcome().kind());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SOLDOUT none left", "NOPERM no, on @user_script:1.", "ERR f, on @user_function:1."})
    void storedErrorOfAScriptSettlesALostAttempt(String error) {
        nodes.lose(nodes.submit("EVAL", "...", 1, "key"), true);
        nodes.answer(nodes.sent.getLast(), Reply.error(error));

        assertEquals(Outcome.Kind.FAILED, outcome().kind());
    }

    @Test
    void errorOfAReadOnlyScriptIsNotRetried() {
        nodes.answer(nodes.submit("EVAL_RO", "...", 1, "key"), Reply.error("TRYAGAIN" + ModelStore.SCRIPT_ERROR));

        assertEquals(Outcome.Kind.NOT_EXECUTED, outcome().kind());
    }

    @Test
    void scriptThatASizeLimitHasRefusedIsNotExecuted() {
        nodes.answer(nodes.submit("EVAL", "...", 1, "key"), Reply.error("OOM command not allowed"));

        assertEquals(Outcome.Kind.NOT_EXECUTED, outcome().kind());
    }

    @Test
    void readFailsIfItsSessionWasRefused() {
        var request =
                new Request(List.of(Command.of("GET", "active:key")), false, Request.ANY_CONNECTION, null, "t", false);
        Reply refusal = Reply.error("ERR the token is malformed");

        nodes.answer(nodes.submit(nodes.callOf(request)), refusal, Reply.string("old"), Reply.error("ERR"), OK);

        assertEquals(Outcome.Kind.NOT_EXECUTED, outcome().kind());
        assertEquals(refusal, outcome().reply());
    }
}
