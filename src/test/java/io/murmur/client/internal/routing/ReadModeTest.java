package io.murmur.client.internal.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests where stale reads and the commands of local sessions go, and what the client makes of their replies.
final class ReadModeTest {

    private static final Reply OK = Reply.string("OK");
    private static final Reply VALUE = Reply.string("value");
    private static final Reply NOPERM = Reply.error("NOPERM not allowed");
    private static final Command GET = Command.of("GET", "key");
    private static final Command INCR = Command.of("INCR", "key");

    private final ScriptedTransport nodes = new ScriptedTransport("");

    private Attempt submit(Request request) {
        return nodes.submit(nodes.callOf(request));
    }

    private Attempt submitInSession(Command command) {
        return submit(Request.inSession(command, "t1", ReadMode.LOCAL_SESSION));
    }

    private static String textOf(Attempt attempt) {
        return ModelTransport.textOf(attempt).toString();
    }

    /// Makes `n3` the nearest node, and `n2` the nearest replica of the default namespace.
    private void moveAwayFromLeader() {
        System.arraycopy(new int[] {50, 60, 10, 0}, 0, nodes.roundTripMillis, 0, 4);
        nodes.pass(10_000);
    }

    @Test
    void modeLastsForOneReadAndDoesNotApplyToWrites() {
        assertEquals(
                "[[KV.READS, STALE], [GET, key], [KV.READS, DEFAULT]]",
                textOf(submit(Request.of(GET, ReadMode.stale(0)))));
        assertEquals(
                "[[KV.READS, STALE, MAXAGE, 250], [GET, key], [KV.READS, DEFAULT]]",
                textOf(submit(Request.of(GET, ReadMode.stale(250)))));
        assertEquals(
                "[[KV.SESSION, BEGIN, LOCAL, t1], [GET, key], [KV.SESSION, TOKEN], [KV.SESSION, END]]",
                textOf(submitInSession(GET)));
        assertEquals(1, submit(Request.of(INCR, ReadMode.stale(0))).commands().size());
    }

    @Test
    void localReadsGoToTheNearestReplicaAndOtherwiseToTheLeader() {
        nodes.leader = 1;
        nodes.pass(2_500);
        Attempt equallyNear = submit(Request.of(GET, ReadMode.stale(0)));
        nodes.answer(equallyNear, OK, VALUE, OK);
        assertEquals(1, ScriptedTransport.nodeOf(equallyNear));

        nodes.leader = 0;
        moveAwayFromLeader();

        assertEquals(2, ScriptedTransport.nodeOf(submit(Request.of(GET, ReadMode.stale(0)))));
        assertEquals(2, ScriptedTransport.nodeOf(submitInSession(GET)));
        assertEquals(0, ScriptedTransport.nodeOf(submitInSession(INCR)));
        assertEquals(0, ScriptedTransport.nodeOf(submit(Request.of(GET))));
    }

    @Test
    void staleNamespaceIsReadNearbyOnConnectionsThatTheCacheDoesNotUse() {
        nodes.readsStale = true;
        moveAwayFromLeader();

        Attempt stale = submit(Request.of(GET));

        assertEquals(2, ScriptedTransport.nodeOf(stale));
        assertTrue(stale.link().isOnDemand());
        assertFalse(submit(Request.of(INCR)).link().isOnDemand());
        assertEquals(0, ScriptedTransport.nodeOf(submit(Request.of(GET, ReadMode.LINEARIZABLE))));
        assertEquals(0, ScriptedTransport.nodeOf(submit(Request.inSession(GET, "", ReadMode.DEFAULT))));
    }

    @Test
    void sessionsDoNotWaitForEachOtherUpToALimitOfConnections() {
        Attempt write = submitInSession(INCR);
        Attempt read = submitInSession(GET);
        assertNotEquals(write.link(), read.link());
        nodes.answer(read, OK, VALUE, Reply.string("t2"), OK);
        assertEquals(read.link(), submitInSession(GET).link());

        assertEquals(
                Router.LOCAL_SESSION_CONNECTIONS,
                IntStream.range(0, 500)
                        .mapToObj(_ -> submitInSession(GET).link())
                        .distinct()
                        .count());
    }

    @Test
    void refusedModeFailsTheReadOnlyWhereItMatters() {
        nodes.answer(submit(Request.of(GET, ReadMode.LINEARIZABLE)), NOPERM, VALUE, NOPERM);
        nodes.readsStale = true;
        nodes.pass(2_500);
        nodes.answer(submit(Request.of(GET, ReadMode.LINEARIZABLE)), NOPERM, VALUE, NOPERM);
        nodes.answer(submit(Request.of(GET, ReadMode.stale(10))), NOPERM, VALUE, NOPERM);

        assertEquals(
                List.of(VALUE, NOPERM, NOPERM),
                nodes.outcomes.stream().map(Outcome::reply).toList());
    }

    @Test
    void readWithoutANewTokenFails() {
        nodes.answer(submitInSession(GET), OK, VALUE, NOPERM, OK);

        assertEquals(Outcome.Kind.NOT_EXECUTED, nodes.outcomes.getFirst().kind());
    }

    @Test
    void writeOutsideTheSessionIsRetriedWithItsIdUntilItHasAToken() {
        Attempt first = submitInSession(INCR);
        nodes.answer(first, NOPERM, Reply.integer(1), NOPERM, OK);
        Attempt second = nodes.sent.getLast();
        assertEquals(List.of(), nodes.outcomes);
        assertEquals(textOf(first), textOf(second));

        nodes.answer(second, OK, Reply.integer(1), Reply.string("t2"), OK);

        assertEquals("t2", nodes.outcomes.getFirst().session());
    }

    @Test
    void errorOfTheCommandAdvancesTheSession() {
        nodes.answer(submitInSession(GET), OK, Reply.error("WRONGTYPE a hash"), Reply.string("t2"), OK);

        assertEquals("t2", nodes.outcomes.getFirst().session());
    }
}
