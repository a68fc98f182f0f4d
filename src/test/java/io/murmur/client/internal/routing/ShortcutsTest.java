package io.murmur.client.internal.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests when the client prefers a near replica to the leader. The replicas are in Ohio (`n0`, the leader), Virginia
/// (`n1`) and Oregon (`n2`). The client is in Oregon.
final class ShortcutsTest {

    private final ScriptedTransport nodes = new ScriptedTransport("");

    @BeforeEach
    void placeNodes() {
        nodes.features = List.of("sequenced-once", "quorum-shortcuts", "local-reads");
        nodes.linkMillis = new int[][] {{0, 11, 49, 49}, {11, 0, 60, 60}, {49, 60, 0, 0}, {49, 60, 0, 0}};
        moveClient(49, 60, 0, 0);
    }

    private void moveClient(int... roundTripMillis) {
        System.arraycopy(roundTripMillis, 0, nodes.roundTripMillis, 0, roundTripMillis.length);
        nodes.pass(20_000);
    }

    private static String keyIn(String namespace, int partition) {
        return IntStream.range(0, 1_000)
                .mapToObj(number -> namespace + ":" + number)
                .filter(key -> TopologyReplies.partitionOf(key) == partition)
                .findFirst()
                .orElseThrow();
    }

    private int nodeFor(Object... words) {
        Attempt attempt = nodes.submit(words);
        nodes.answer(attempt, Reply.NULL);
        return ScriptedTransport.nodeOf(attempt);
    }

    @Test
    void readsAndWritesGoToTheReplicaAtTheClientsSite() {
        for (String key : List.of("key", keyIn("spread", 0), keyIn("paxos", 0))) {
            assertEquals(2, nodeFor("GET", key), key);
            assertEquals(2, nodeFor("INCR", key), key);
        }
    }

    @Test
    void nearNodeWithoutAReplicaIsNotUsed() {
        moveClient(49, 60, 30, 0);

        assertEquals(0, nodeFor("INCR", "key"));
    }

    @Test
    void nearerReplicaIsNotUsedIfItsLinkToTheLeaderCostsMore() {
        moveClient(45, 56, 20, 20);

        assertEquals(0, nodeFor("INCR", "key"));
    }

    @Test
    void leaderWithAFollowerAtItsOwnSiteIsAsFast() {
        nodes.linkMillis[0][1] = 0;
        nodes.pass(20_000);

        assertEquals(0, nodeFor("INCR", "key"));
    }

    @Test
    void busyLeaderInOneDataCentreKeepsItsCommands() {
        nodes.linkMillis = new int[4][4];
        moveClient(8, 0, 0, 0);

        assertEquals(0, nodeFor("INCR", "key"));
    }

    @Test
    void largerGroupHasNoShortcut() {
        nodes.replicas = 4;
        nodes.pass(20_000);

        assertEquals(0, nodeFor("INCR", "key"));
    }

    @Test
    void clusterWithoutShortcutsIsAskedAtTheLeader() {
        nodes.features = List.of("sequenced-once");
        nodes.pass(20_000);

        assertEquals(0, nodeFor("INCR", "key"));
    }

    @Test
    void twoRoundsAcrossGroupsAreFasterAtTheLeader() {
        assertEquals(0, nodeFor("MGET", keyIn("spread", 0), keyIn("spread", 4)));
        assertEquals(2, nodeFor("MGET", keyIn("spread", 0), keyIn("spread", 0)));
    }

    @Test
    void writeFailsOverWithItsIdAndLaterWritesReturnToTheNearReplica() {
        Attempt first = nodes.submit("INCR", "key");
        nodes.lose(first, true);
        Attempt second = nodes.sent.getLast();
        nodes.answer(second, Reply.integer(1));

        assertEquals(0, ScriptedTransport.nodeOf(second));
        assertEquals(ModelTransport.textOf(first), ModelTransport.textOf(second));
        assertEquals(0, nodeFor("INCR", "key"));
        nodes.pass(500);
        assertEquals(2, nodeFor("INCR", "key"));
    }

    @Test
    void replicaThatIsCutOffIsNotUsed() {
        nodes.cutOff = 2;
        nodes.pass(2_500);

        assertEquals(0, nodeFor("INCR", "key"));
    }

    @Test
    void followsAProposerThatIsNotTheFirstReplica() {
        moveClient(0, 0, 0, 0);
        nodes.proposerRank = 1;
        nodes.pass(2_500);

        assertEquals(1, nodeFor("INCR", keyIn("paxos", 0)));
    }

    @Test
    void jitterAndSlowProbesDoNotChangeTheRoute() {
        // The way through Oregon is faster by exactly the margin.
        moveClient(49, 60, 9, 9);

        Set<Integer> chosen = IntStream.range(0, 100)
                .mapToObj(step -> {
                    nodes.roundTripMillis[0] = 49 + step % 10;
                    nodes.roundTripMillis[2] = step % 5 == 0 ? 9 : 100;
                    nodes.pass(250);
                    return nodeFor("INCR", "key");
                })
                .collect(Collectors.toSet());

        assertEquals(Set.of(2), chosen);
    }
}
