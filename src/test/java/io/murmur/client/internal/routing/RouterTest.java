package io.murmur.client.internal.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which node the router chooses for a call.
final class RouterTest {

    private final ScriptedTransport nodes = new ScriptedTransport("");

    /// Returns a key whose replicas are `n1`, `n2` and `n3`.
    private static String keyIn(String namespace) {
        return IntStream.range(0, 1_000)
                .mapToObj(number -> namespace + ":" + number)
                .filter(key -> TopologyReplies.partitionOf(key) == 1)
                .findFirst()
                .orElseThrow();
    }

    private int nodeFor(Object... words) {
        Attempt attempt = nodes.submit(words);
        nodes.answer(attempt, Reply.NULL);
        return ScriptedTransport.nodeOf(attempt);
    }

    @Test
    void raftKeysFollowTheLeaderOfTheirGroup() {
        assertEquals(0, nodeFor("GET", "key"));
        assertEquals(1, nodeFor("INCR", keyIn("spread")));

        nodes.leader = 2;
        nodes.pass(2_500);

        assertEquals(2, nodeFor("GET", "key"));
        assertEquals(3, nodeFor("INCR", keyIn("spread")));
    }

    @Test
    void paxosKeysAndLeaderlessIncrementsGoToTheFirstReachableReplica() {
        assertEquals(1, nodeFor("GET", keyIn("paxos")));
        assertEquals(1, nodeFor("INCR", keyIn("active")));

        nodes.cutOff = 1;
        nodes.pass(2_500);

        assertEquals(2, nodeFor("GET", keyIn("paxos")));
        assertEquals(2, nodeFor("INCR", keyIn("active")));
    }

    @Test
    void leaderlessReadsGoToTheNearestReplica() {
        nodes.roundTripMillis[1] = 40;
        nodes.roundTripMillis[2] = 40;
        nodes.roundTripMillis[3] = 5;
        nodes.pass(10_000);

        assertEquals(3, nodeFor("GET", keyIn("active")));
    }

    @Test
    void nearestReplicaChangesOnlyIfAnotherIsClearlyNearer() {
        System.arraycopy(new int[] {90, 60, 60, 60}, 0, nodes.roundTripMillis, 0, 4);
        nodes.pass(10_000);
        int favorite = nodeFor("GET", keyIn("active"));
        int other = favorite % 3 + 1;

        nodes.roundTripMillis[favorite] = 70;
        nodes.pass(10_000);
        assertEquals(favorite, nodeFor("GET", keyIn("active")));

        nodes.roundTripMillis[favorite] = 60;
        nodes.roundTripMillis[other] = 35;
        nodes.pass(10_000);
        assertEquals(other, nodeFor("GET", keyIn("active")));
        assertEquals(other, nodeFor("SET", keyIn("active"), "value"));
    }

    @Test
    void activeKeysShareANodeUntilItHasEnoughToBatch() {
        int favorite = nodeFor("GET", keyIn("active"));
        List<Integer> chosen = IntStream.range(0, 3 * Router.BATCHED_MAX)
                .mapToObj(_ -> ScriptedTransport.nodeOf(nodes.submit("GET", keyIn("active"))))
                .toList();

        assertEquals(Set.of(favorite), Set.copyOf(chosen.subList(0, Router.BATCHED_MAX)));
        assertEquals(Set.of(1, 2, 3), Set.copyOf(chosen));
    }

    @Test
    void paxosReadsShareAConnectionButWritesDoNot() {
        assertEquals(
                nodes.submit("GET", "paxos:a").link(),
                nodes.submit("GET", "paxos:a").link());
        assertNotEquals(
                nodes.submit("INCR", "paxos:a").link(),
                nodes.submit("INCR", "paxos:a").link());
    }

    @ParameterizedTest
    @CsvSource({"a, 3", "b, 1", "c, 2"})
    void prefersReplicaInOwnZoneButStillFollowsLeader(String zone, int replica) {
        ScriptedTransport zoned = new ScriptedTransport(zone);

        assertEquals(replica, ScriptedTransport.nodeOf(zoned.submit("GET", keyIn("active"))));
        assertEquals(0, ScriptedTransport.nodeOf(zoned.submit("GET", "key")));
    }

    @Test
    void callsThatCanFailOverDoNotWaitBehindOthers() {
        int lane = nodes.submit("PUBLISH", "channel", "message").link().connectionId();

        assertEquals(lane, nodes.submit("DEL", "paxos:a", "paxos:b").link().connectionId());
        for (String key : List.of("key", "spread:a", "paxos:a", "paxos:b", "active:a")) {
            assertNotEquals(lane, nodes.submit("SET", key, "value").link().connectionId());
        }
    }

    @Test
    void addressReusedByAnotherClusterGetsNoCalls() {
        nodes.foreign = 1;
        nodes.lose(nodes.submit("GET", keyIn("paxos")), true);
        nodes.answer(nodes.sent.getLast(), Reply.NULL);
        nodes.pass(1_000);

        assertEquals(2, nodeFor("GET", keyIn("paxos")));
    }
}
