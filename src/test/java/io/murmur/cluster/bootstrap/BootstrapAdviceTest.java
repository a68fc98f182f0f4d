package io.murmur.cluster.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that the error message names a remedy whenever nodes refuse to form or join a cluster. Each test causes a
/// refusal, checks the message, and applies the remedies that the message names. Emptying a data directory is
/// simulated by starting on a new one.
class BootstrapAdviceTest {

    private static final ClusterTerms TERMS = BootstrapHarness.terms("a", "b", "c");

    private BootstrapHarness cluster = new BootstrapHarness();

    private void startAll() {
        cluster = new BootstrapHarness();
        cluster.start("a", 0xA1, TERMS);
        cluster.start("b", 0xB1, TERMS);
        cluster.start("c", 0xC1, TERMS);
    }

    private FormedCluster formAll() {
        startAll();
        return assertAllBelong();
    }

    /// Lets both other nodes vote for the proposal of `a`, but does not deliver the votes to `a`.
    private void voteOnly() {
        cluster.deliverOnly(queued -> !(queued.message() instanceof BootstrapMessage.Answer answer)
                || !(answer.phase() instanceof BootstrapPhase.Voted));
        cluster.settle();
        assertInstanceOf(BootstrapPhase.Voted.class, cluster.phaseOf("b"));
        assertInstanceOf(BootstrapPhase.Voted.class, cluster.phaseOf("c"));
        cluster.deliverOnly(_ -> true);
    }

    private void assertAdvised(String name, String advice) {
        String reasons = cluster.reasonsOf(name);
        assertTrue(reasons.contains(advice), () -> name + " says: " + reasons);
    }

    private FormedCluster assertAllBelong() {
        cluster.settle();
        FormedCluster formed = assertBelongs("a");
        assertEquals(formed, assertBelongs("b"));
        assertEquals(formed, assertBelongs("c"));
        return formed;
    }

    private FormedCluster assertBelongs(String name) {
        return assertInstanceOf(
                        BootstrapStatus.Member.class, cluster.statusOf(name), () -> name + cluster.reasonsOf(name))
                .formed();
    }

    @Test
    void advisesEmptyingCopiedDataDirectory() {
        startAll();
        cluster.start("c", 0xB1, TERMS);
        cluster.settle();
        assertAdvised("a", "the data directory of one is a copy of the other's; empty the copy");
        cluster.start("c", 0xC2, TERMS);
        assertAllBelong();
    }

    @Test
    void advisesRenamingNodesWithSameName() {
        cluster.start("a", 0xA1, TERMS);
        cluster.start("b", 0xB1, TERMS);
        cluster.deliverAll();
        cluster.startAt("elsewhere", "b", 0xC1, TERMS, BootstrapRecord.blank("b", new NodeId(0xC1)));
        cluster.deliverAll();
        assertAdvised("a", "two nodes have the name b");
        assertAdvised("a", "murmur.node.name must be different on every node");
        cluster.stop("elsewhere");
        cluster.start("c", 0xC1, TERMS);
        assertAllBelong();
    }

    @Test
    void advisesCorrectingWrongAddress() {
        cluster.start("a", 0xA1, TERMS);
        cluster.startAt("b", "c", 0xC1, TERMS, BootstrapRecord.blank("c", new NodeId(0xC1)));
        cluster.settle();
        assertAdvised("a", "the address of node b in murmur.cluster.nodes leads to node c");
        assertAdvised("a", "; correct the address");
        cluster.start("b", 0xB1, TERMS);
        cluster.start("c", 0xC1, TERMS);
        assertAllBelong();
    }

    @Test
    void advisesCorrectingWrongNameAtRightAddress() {
        cluster.start("a", 0xA1, TERMS);
        cluster.start("b", 0xB1, TERMS);
        cluster.startAt("c", "b", 0xC1, TERMS, BootstrapRecord.blank("b", new NodeId(0xC1)));
        cluster.settle();
        assertAdvised("a", "or murmur.node.name there");
        cluster.start("c", 0xC1, TERMS);
        assertAllBelong();
    }

    @Test
    void advisesAligningDifferentSettings() {
        startAll();
        cluster.start("b", 0xB1, new ClusterTerms(TERMS.nodes(), List.of(), 3, 4, "w=2"));
        cluster.settle();
        assertAdvised("b", "a cluster is formed only when all nodes agree");
        cluster.start("b", 0xB1, TERMS);
        assertAllBelong();
    }

    @Test
    void advisesRestoringLostDataDirectoryOfProposer() {
        startAll();
        voteOnly();
        BootstrapRecord lost = cluster.recordOf("a");
        cluster.start("a", 0xA2, TERMS);
        cluster.settle();
        assertAdvised("a", "Restore the data directory 00000000000000a1");
        cluster.start("a", 0xA1, TERMS, lost);
        assertAllBelong();
    }

    @Test
    void advisesEmptyingNodesThatVotedForLostCluster() {
        startAll();
        voteOnly();
        cluster.start("a", 0xA2, TERMS);
        cluster.settle();
        for (String voter : List.of("b", "c")) {
            assertAdvised(
                    "a",
                    "if no data directory of that cluster is left anywhere, empty the data directory of node " + voter);
            assertAdvised(voter, "empty the data directory of this node");
        }
        cluster.start("b", 0xB2, TERMS);
        cluster.start("c", 0xC2, TERMS);
        assertAllBelong();
    }

    @Test
    void advisesNewerStateForProposerRestoredFromOldCopy() {
        startAll();
        voteOnly();
        BootstrapRecord newer = cluster.recordOf("a");
        cluster.start("a", 0xA1, TERMS);
        cluster.settle();
        assertAdvised("a", "a data directory was rolled back; restore the newer one");
        cluster.start("a", 0xA1, TERMS, newer);
        assertAllBelong();
    }

    @Test
    void advisesNewerStateForMemberRestoredToBeforeItsVote() {
        startAll();
        voteOnly();
        BootstrapRecord older = cluster.recordOf("c");
        cluster.start("a", 0xA2, TERMS);
        cluster.start("b", 0xB2, TERMS);
        cluster.start("c", 0xC1, TERMS);
        FormedCluster formed = assertAllBelong();
        BootstrapRecord newer = cluster.recordOf("c");
        cluster.start("c", 0xC1, TERMS, older);
        cluster.settle();
        assertAdvised("c", "it was rolled back; restore the newer one");
        cluster.start("c", 0xC1, TERMS, newer);
        assertEquals(formed, assertAllBelong());
    }

    @Test
    void advisesReplacingBlankDataDirectoryWithOriginal() {
        FormedCluster formed = formAll();
        BootstrapRecord lost = cluster.recordOf("b");
        cluster.start("b", 0xB2, TERMS);
        cluster.settle();
        assertAdvised("b", "restore the data directory 00000000000000b1, or a copy of it");
        assertEquals(
                1,
                assertInstanceOf(BootstrapStatus.Refused.class, cluster.statusOf("b"))
                        .reasons()
                        .size(),
                "both others say the same");
        cluster.start("b", 0xB1, TERMS, lost);
        assertEquals(formed, assertAllBelong());
    }

    /// All nodes but one were lost. The remaining node has a blank data directory too, but it remembers the
    /// cluster.
    @Test
    void advisesStartingOrForgettingClusterSeenByBlankNode() {
        FormedCluster formed = formAll();
        List<BootstrapRecord> kept = List.of(cluster.recordOf("a"), cluster.recordOf("c"));
        cluster.start("b", 0xB2, TERMS);
        cluster.settle();
        cluster.start("a", 0xA2, TERMS);
        cluster.start("c", 0xC2, TERMS);
        cluster.settle();
        assertAdvised("a", "start the nodes of that cluster");
        assertAdvised("a", "If it is permanently lost, empty the data directory of b again");

        cluster.start("a", 0xA1, TERMS, kept.getFirst());
        cluster.start("c", 0xC1, TERMS, kept.getLast());
        cluster.settle();
        assertEquals(formed, assertBelongs("a"));
        assertEquals(formed, assertBelongs("c"));

        cluster.start("a", 0xA3, TERMS);
        cluster.start("b", 0xB3, TERMS);
        cluster.start("c", 0xC3, TERMS);
        assertNotEquals(formed, assertAllBelong());
    }

    @Test
    void advisesStoppingOrReconfiguringExtraNode() {
        FormedCluster formed = formAll();
        cluster.start("d", 0xD1, BootstrapHarness.terms("a", "b", "c", "d"));
        cluster.settle();
        assertAdvised("d", "if it belongs to another cluster, correct its murmur.cluster.nodes");
        cluster.stop("d");
        assertEquals(formed, assertAllBelong());
        cluster.start("d", 0xD1, BootstrapHarness.terms("d"));
        cluster.settle();
        assertNotEquals(formed, assertBelongs("d"));
    }

    @Test
    void advisesReturningForeignDataDirectoryOrCorrectingName() {
        FormedCluster formed = formAll();
        BootstrapRecord ofB = cluster.recordOf("b");
        BootstrapRecord ofC = cluster.recordOf("c");
        cluster.start("c", 0xB1, TERMS, ofB);
        assertAdvised("c", "use this data directory only for its own node, or correct the name");
        cluster.start("c", 0xC1, TERMS, ofC);
        assertEquals(formed, assertAllBelong());

        cluster.stop("b");
        cluster.start("c", 0xB1, TERMS, ofB);
        cluster.start("b", 0xB1, TERMS, ofB);
        assertEquals(formed, assertBelongs("b"));
    }

    @Test
    void advisesCorrectingForeignNodeListOrDataDirectory() {
        FormedCluster formed = formAll();
        BootstrapRecord record = cluster.recordOf("b");
        cluster.start("b", 0xB1, BootstrapHarness.terms("b", "x"), record);
        assertAdvised("b", "name them, or give this node the data directory that belongs to its configuration");
        cluster.start("b", 0xB1, TERMS, record);
        assertEquals(formed, assertAllBelong());
        cluster.start("b", 0xB2, BootstrapHarness.terms("b", "x"));
        cluster.start("x", 0xE1, BootstrapHarness.terms("b", "x"));
        cluster.settle();
        assertEquals(assertBelongs("x"), assertBelongs("b"));
    }

    @Test
    void advisesAddingNodeToItsOwnNodeList() {
        startAll();
        cluster.start("c", 0xC1, BootstrapHarness.terms("a", "b"));
        assertAdvised("c", "murmur.node.name is c, which is not among murmur.cluster.nodes");
        cluster.start("c", 0xC1, TERMS);
        assertAllBelong();
    }
}
