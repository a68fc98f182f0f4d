package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.rows.Spool;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when a gateway merges a spool. `SpoolSimulationTest` runs whole regions.
final class SpoolQuorumTest {

    private static final RowLimits ROWS = new RowLimits(2, 4, 0);
    private static final NodeId SELF = new NodeId(1);
    private static final Spool.Id ID = new Spool.Id(0, 2, SELF, 1);

    private final RowLane gateway = new RowLane(1, ROWS, Safeguards.ALL);

    private void start(int replicas, int reachable, boolean isLinked) {
        List<NodeId> nodes =
                LongStream.rangeClosed(1, replicas).mapToObj(NodeId::new).toList();
        ClusterState cluster = TestCluster.of(SELF, TestCluster.map(1, nodes), node -> node.bits() <= reachable);
        var east = new LinkedCluster(new ClusterId(0, 2), null, false, LinkedCluster.UP, 0, LinkedCluster.UP, false);
        gateway.setCluster(
                isLinked
                        ? cluster.withLinked(new LinkedClusters(new ClusterId(0, 1), List.of(east), Set.of(), false))
                        : cluster);
    }

    /// Sends the only page of a spool, which is too large to be merged at once, and returns the type of the reply.
    private Class<?> spool(String key) {
        RowDelta page =
                new RowLane(3, TestCluster.INCARNATION, ROWS, Safeguards.ALL).write("SADD " + key + " a b c d e f g");
        return Objects.requireNonNull(
                        gateway.handle(new ReplicaRequest.SpoolRows(RowLane.ROUTING, Key.of(key), ID, 0, page, 0)))
                .getClass();
    }

    private void report(long replica, int pages) {
        gateway.handleFrom(
                new NodeId(replica), new ReplicaRequest.SpoolHeld(RowLane.ROUTING, Key.of("k"), ID, pages, false));
    }

    private boolean isMerged(String key) {
        return gateway.object(0, Key.of(key)).isKnown();
    }

    @ParameterizedTest
    @CsvSource({
        "k, 1, 1, Stored",
        "k, 3, 1, Refused",
        "k, 3, 2, Postponed",
        "passive:k, 3, 1, Stored",
        "passive:k, 3, 3, Postponed"
    })
    void mergesAloneOnlyIfTheNamespaceNeedsNoOtherReplica(String key, int replicas, int reachable, String reply) {
        start(replicas, reachable, true);

        assertEquals(reply, spool(key).getSimpleName());
        assertEquals(reply.equals("Stored"), isMerged(key));
    }

    @Test
    void mergesAloneWhileAMemberCannotSpool() {
        start(3, 3, true);
        gateway.features = feature -> feature != Feature.SPOOLS;

        assertEquals(ReplicaReply.Stored.class, spool("k"));
        assertTrue(isMerged("k"));
    }

    @Test
    void waitsForThreeOfFiveReplicas() {
        start(5, 5, true);
        spool("k");
        report(2, 1);
        report(2, 1);
        report(3, 0);
        assertFalse(isMerged("k"));

        report(3, 1);

        assertEquals(ReplicaReply.Stored.class, spool("k"));
        assertTrue(isMerged("k"));
    }

    @Test
    void givesUpOnReplicasThatDoNotAnswer() {
        start(3, 3, true);
        Class<?> reply = spool("k");
        for (int second = 0; second < 30 && reply == ReplicaReply.Postponed.class; second++) {
            gateway.advance(1_000);
            reply = spool("k");
        }

        assertEquals(ReplicaReply.Refused.class, reply);
        assertFalse(isMerged("k"));
    }

    @Test
    void doesNotAcknowledgeAPageThatItDiscards() {
        start(3, 3, false);

        assertEquals(ReplicaReply.Refused.class, spool("k"));
    }
}
