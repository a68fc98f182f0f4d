package io.murmur.cluster.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests step by step how nodes form a cluster. Node ids are the node names in hexadecimal.
class BootstrapDeciderTest {

    private static final ClusterTerms TERMS = BootstrapHarness.terms("a", "b", "c");

    private BootstrapHarness cluster = new BootstrapHarness();

    @BeforeEach
    void begin() {
        cluster = new BootstrapHarness();
    }

    private void startAll() {
        cluster.start("a", 0xA1, TERMS);
        cluster.start("b", 0xB1, TERMS);
        cluster.start("c", 0xC1, TERMS);
    }

    private FormedCluster clusterOf(String name) {
        return assertInstanceOf(BootstrapStatus.Member.class, cluster.statusOf(name))
                .formed();
    }

    @Test
    void formsClusterOnceAllNodesHaveReplied() {
        startAll();
        cluster.settle();
        FormedCluster formed = clusterOf("a");
        assertEquals(formed, clusterOf("b"));
        assertEquals(formed, clusterOf("c"));
        assertEquals(
                List.of(
                        new FormedCluster.Member("a", new NodeId(0xA1)),
                        new FormedCluster.Member("b", new NodeId(0xB1)),
                        new FormedCluster.Member("c", new NodeId(0xC1))),
                formed.members());
        assertEquals(2, formed.partitionMap().replicationFactor());
    }

    @Test
    void aSingleNodeFormsItsClusterAtOnce() {
        cluster.start("a", 0xA1, BootstrapHarness.terms("a"));
        assertEquals(1, clusterOf("a").members().size());
    }

    @Test
    void namesTheNodesItWaitsFor() {
        cluster.start("a", 0xA1, TERMS);
        cluster.start("b", 0xB1, TERMS);
        cluster.settle();
        assertEquals(new BootstrapStatus.WaitingFor(List.of("c")), cluster.statusOf("a"));
        assertInstanceOf(BootstrapPhase.Blank.class, cluster.phaseOf("a"));
    }

    @Test
    void onlyTheLowestNameProposes() {
        cluster.start("b", 0xB1, TERMS);
        cluster.start("c", 0xC1, TERMS);
        cluster.settle();
        assertEquals(new BootstrapStatus.WaitingFor(List.of("a")), cluster.statusOf("b"));
        assertInstanceOf(BootstrapPhase.Blank.class, cluster.phaseOf("b"));
    }

    @Test
    void continuesAfterARestartInEveryPhase() {
        cluster.deliverOnly(queued -> !queued.to().equals("a")
                || !(queued.message() instanceof BootstrapMessage.Answer answer)
                || answer.phase() instanceof BootstrapPhase.Blank);
        startAll();
        cluster.settle();
        assertInstanceOf(BootstrapPhase.Proposed.class, cluster.phaseOf("a"));
        assertInstanceOf(BootstrapPhase.Voted.class, cluster.phaseOf("b"));
        assertEquals(
                List.of("b", "c"),
                assertInstanceOf(BootstrapStatus.Voting.class, cluster.statusOf("a"))
                        .names());
        List.of("a", "b", "c").forEach(cluster::restart);
        cluster.deliverOnly(queued -> !queued.from().equals("a"));
        cluster.settle();
        assertInstanceOf(BootstrapPhase.Proposed.class, cluster.phaseOf("a"));
        cluster.deliverOnly(_ -> true);
        cluster.settle();
        FormedCluster formed = clusterOf("a");
        List.of("a", "b", "c").forEach(cluster::restart);
        assertEquals(formed, clusterOf("b"));
    }

    @Test
    void ignoresRepliesFromOtherRounds() {
        cluster.start("a", 0xA1, BootstrapHarness.terms("a", "b"));
        long round = cluster.roundOf("a");
        cluster.tell("a", blank("b", "b", 0xB1, round + 2));
        assertInstanceOf(BootstrapPhase.Blank.class, cluster.phaseOf("a"));
        cluster.tell("a", blank("b", "b", 0xB1, round));
        assertInstanceOf(BootstrapPhase.Proposed.class, cluster.phaseOf("a"));
    }

    private static BootstrapCommand blank(String asked, String name, long node, long round) {
        Introduction from = new Introduction(name, new NodeId(node), 7, 1);
        return new BootstrapCommand.ReplyReceived(new BootstrapMessage.Answer(
                asked, from, BootstrapHarness.terms("a", "b"), new BootstrapPhase.Blank(), round));
    }

    @Test
    void refusesABlankDataDirectoryAndNamesTheMissingId() {
        startAll();
        cluster.settle();
        cluster.start("b", 0xB2, TERMS);
        cluster.settle();
        assertInstanceOf(BootstrapPhase.Barred.class, cluster.phaseOf("b"));
        assertTrue(cluster.reasonsOf("b").contains("node b has the id 00000000000000b1"), cluster.reasonsOf("b"));
        cluster.stop("a");
        cluster.stop("c");
        cluster.restart("b");
        assertTrue(cluster.reasonsOf("b").contains("00000000000000b1"), "it remembers after a restart");
    }

    @Test
    void formsNoSecondClusterOnABlankDataDirectory() {
        startAll();
        cluster.settle();
        FormedCluster first = clusterOf("b");
        cluster.start("a", 0xA2, TERMS);
        cluster.settle();
        assertInstanceOf(BootstrapPhase.Barred.class, cluster.phaseOf("a"));
        cluster.start("a", 0xA1, TERMS);
        cluster.settle();
        assertEquals(first, clusterOf("a"), "the old data directory is taken back, even if its record is lost");
    }

    @Test
    void aNodeVotesForOnlyOneDataDirectoryOfTheProposer() {
        cluster.deliverOnly(queued -> !(queued.message() instanceof BootstrapMessage.Answer answer)
                || !(answer.phase() instanceof BootstrapPhase.Voted));
        startAll();
        cluster.settle();
        cluster.start("a", 0xA2, TERMS);
        cluster.deliverOnly(_ -> true);
        cluster.settle();
        assertInstanceOf(BootstrapPhase.Blank.class, cluster.phaseOf("a"));
        assertTrue(
                cluster.reasonsOf("a").contains("Restore the data directory 00000000000000a1"), cluster.reasonsOf("a"));
        assertTrue(cluster.reasonsOf("b").contains("now has the id 00000000000000a2"), cluster.reasonsOf("b"));
    }

    @Test
    void acceptsTheNewDataDirectoryOfANodeThatLostItsVote() {
        cluster.deliverOnly(queued -> !(queued.message() instanceof BootstrapMessage.Answer answer)
                || !(answer.phase() instanceof BootstrapPhase.Voted));
        startAll();
        cluster.settle();
        cluster.start("c", 0xC2, TERMS);
        cluster.deliverOnly(_ -> true);
        cluster.settle();
        assertEquals(new NodeId(0xC2), clusterOf("a").idOf("c"));
        assertEquals(clusterOf("a"), clusterOf("c"));
    }

    @Test
    void refusesAForeignCluster() {
        cluster.start("b", 0xB9, BootstrapHarness.terms("b"));
        cluster.settle();
        BootstrapRecord foreign = cluster.recordOf("b");
        cluster.start("a", 0xA1, TERMS);
        cluster.start("b", 0xB9, new ClusterTerms(List.of("a", "b", "c"), List.of(), 1, 4, "w=2"), foreign);
        cluster.start("c", 0xC1, TERMS);
        cluster.settle();
        assertTrue(cluster.reasonsOf("a").contains("which does not know node a"), cluster.reasonsOf("a"));
        assertInstanceOf(BootstrapStatus.Member.class, cluster.statusOf("b"));
    }

    @Test
    void refusesTwoDataDirectoriesWithOneId() {
        cluster.start("a", 0xA1, TERMS);
        cluster.start("b", 0xB1, TERMS);
        cluster.start("c", 0xB1, TERMS);
        cluster.settle();
        assertTrue(cluster.reasonsOf("a").contains("nodes b and c have the same id"), cluster.reasonsOf("a"));
        assertTrue(cluster.reasonsOf("b").contains("nodes b and c have the same id"), cluster.reasonsOf("b"));
    }

    @Test
    void refusesTwoNodesWithOneName() {
        cluster.start("a", 0xA1, BootstrapHarness.terms("a", "b", "c"));
        cluster.tell("a", blank("b", "b", 0xB1, cluster.roundOf("a")));
        cluster.tell("a", asked("b", 0xB7));
        assertTrue(cluster.reasonsOf("a").contains("two nodes have the name b"), cluster.reasonsOf("a"));
        cluster.settle();
        assertEquals("", cluster.reasonsOf("a"), "a question, which may be old, is forgotten after two rounds");
        cluster.tell("a", asked("a", 0xA7));
        assertTrue(cluster.reasonsOf("a").contains("two nodes have the name a"), cluster.reasonsOf("a"));
    }

    private static BootstrapCommand asked(String name, long node) {
        Introduction from = new Introduction(name, new NodeId(node), 7, 1);
        return new BootstrapCommand.RequestReceived(0, new BootstrapMessage.Request("a", from, 5, false, "b:1"));
    }

    @Test
    void refusesAnAddressThatLeadsToAnotherNode() {
        cluster.start("a", 0xA1, BootstrapHarness.terms("a", "b"));
        cluster.tell("a", blank("b", "x", 0xC1, cluster.roundOf("a")));
        assertTrue(cluster.reasonsOf("a").contains("of node b in murmur.cluster.nodes leads to node x"));
        assertInstanceOf(BootstrapPhase.Blank.class, cluster.phaseOf("a"));
    }

    @Test
    void reportsDifferingSettingWithBothValues() {
        assertDifference(
                BootstrapHarness.terms("a", "b", "d"),
                "murmur.cluster.nodes is [a, b, d] here, but [a, b, c] on node a");
        assertDifference(
                new ClusterTerms(TERMS.nodes(), List.of(), 3, 4, "w=2"),
                "murmur.cluster.replicas is 3 here, but 2 on node a");
        assertDifference(
                new ClusterTerms(TERMS.nodes(), List.of(), 2, 8, "w=2"),
                "murmur.cluster.partitions is 8 here, but 4 on node a");
        assertDifference(
                new ClusterTerms(TERMS.nodes(), List.of(), 2, 4, "w=1"),
                "murmur.namespaces is \"w=1\" here, but \"w=2\" on node a");
        assertDifference(
                new ClusterTerms(TERMS.nodes(), List.of("c"), 2, 4, "w=2"),
                "murmur.cluster.dangerously-form-without is [c] here, but [] on node a");
    }

    private void assertDifference(ClusterTerms mistaken, String sentence) {
        begin();
        cluster.start("a", 0xA1, TERMS);
        cluster.start("b", 0xB1, mistaken);
        cluster.start("c", 0xC1, TERMS);
        cluster.settle();
        assertTrue(cluster.reasonsOf("b").contains(sentence), cluster.reasonsOf("b"));
        assertInstanceOf(BootstrapStatus.Refused.class, cluster.statusOf("a"));
        assertInstanceOf(BootstrapPhase.Blank.class, cluster.phaseOf("a"));
    }

    @Test
    void formsWithoutExcludedNodesIfAllOthersExcludeThem() {
        ClusterTerms without = new ClusterTerms(TERMS.nodes(), List.of("a"), 2, 4, "w=2");
        cluster.start("b", 0xB1, without);
        cluster.start("c", 0xC1, without);
        cluster.settle();
        assertEquals(clusterOf("b"), clusterOf("c"));
        cluster.start("a", 0xA1, TERMS);
        cluster.settle();
        assertTrue(cluster.reasonsOf("a").contains("which does not know node a"), cluster.reasonsOf("a"));
        cluster.start("a", 0xA1, without);
        assertTrue(cluster.reasonsOf("a").contains("names a itself"), cluster.reasonsOf("a"));
    }

    @Test
    void doesNotExcludeAMemberOfAFormedCluster() {
        startAll();
        cluster.settle();
        ClusterTerms without = new ClusterTerms(TERMS.nodes(), List.of("c"), 2, 4, "w=2");
        cluster.start("a", 0xA2, without);
        cluster.start("b", 0xB2, without);
        cluster.settle();
        assertInstanceOf(BootstrapPhase.Barred.class, cluster.phaseOf("a"));
        cluster.stop("c");
        cluster.restart("a");
        cluster.restart("b");
        cluster.settle();
        assertInstanceOf(BootstrapStatus.Refused.class, cluster.statusOf("a"));
    }

    @Test
    void refusesADataDirectoryOfAnotherNode() {
        startAll();
        cluster.settle();
        cluster.start("c", 0xB1, TERMS, cluster.recordOf("b"));
        assertTrue(cluster.reasonsOf("c").contains("belongs to node b"), cluster.reasonsOf("c"));
    }

    @Test
    void aMemberServesDespiteLaterConfigurationChanges() {
        startAll();
        cluster.settle();
        FormedCluster formed = clusterOf("b");
        for (ClusterTerms changed : List.of(
                BootstrapHarness.terms("a", "b"),
                BootstrapHarness.terms("a", "b", "c", "d"),
                new ClusterTerms(TERMS.nodes(), List.of(), 3, 8, "w=9"))) {
            cluster.start("b", 0xB1, changed, cluster.recordOf("b"));
            assertEquals(formed, clusterOf("b"), changed::toString);
        }
    }

    @Test
    void refusesANodeListOfAnotherCluster() {
        startAll();
        cluster.settle();
        cluster.start("b", 0xB1, BootstrapHarness.terms("b", "x", "y"), cluster.recordOf("b"));
        assertTrue(cluster.reasonsOf("b").contains("whose other members are [a, c]"), cluster.reasonsOf("b"));
    }

    /// The node's vote was counted, but its configuration changed before it learned that the cluster was formed.
    @Test
    void joinsTheClusterItVotedForWithAChangedConfiguration() {
        cluster.deliverOnly(queued -> !queued.to().equals("c")
                || !(queued.message() instanceof BootstrapMessage.Answer answer)
                || !(answer.phase() instanceof BootstrapPhase.Member));
        startAll();
        cluster.settle();
        FormedCluster formed = clusterOf("a");
        assertInstanceOf(BootstrapPhase.Voted.class, cluster.phaseOf("c"));
        cluster.start("c", 0xC1, new ClusterTerms(TERMS.nodes(), List.of(), 3, 4, "w=2"), cluster.recordOf("c"));
        assertTrue(
                cluster.reasonsOf("c").contains("murmur.cluster.replicas is 3 here, but 2 in what this node voted for"),
                cluster.reasonsOf("c"));
        cluster.deliverOnly(_ -> true);
        cluster.settle();
        assertEquals(formed, clusterOf("c"));
    }

    @Test
    void refusesANodeAddedToAFormedCluster() {
        startAll();
        cluster.settle();
        cluster.start("d", 0xD1, BootstrapHarness.terms("a", "b", "c", "d"));
        cluster.settle();
        assertTrue(cluster.reasonsOf("d").contains("give it murmur.cluster.join-token"), cluster.reasonsOf("d"));
        assertInstanceOf(BootstrapStatus.Member.class, cluster.statusOf("a"));
    }

    @Test
    void refusesANodeMissingInItsOwnNodeList() {
        cluster.start("x", 0xA1, TERMS);
        assertTrue(cluster.reasonsOf("x").contains("murmur.node.name is x"), cluster.reasonsOf("x"));
    }

    @Test
    void memberSendsNoFurtherRequests() {
        startAll();
        cluster.settle();
        cluster.delivered();
        cluster.settle();
        assertEquals(List.of(), cluster.delivered());
    }
}
