package io.murmur.cluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.Planning.Change;
import io.murmur.cluster.bootstrap.durable.Planning.Kind;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.ring.Moves;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests which epochs the nodes propose on their own, and what they wait for.
final class StepsTest {

    private static final Moves.Done NOTHING = new Moves.Done(Map.of(), Map.of());
    private static final Steps.NodeProgress IDLE = new Steps.NodeProgress(NOTHING, 0, Steps.KeySearchResult.UNKNOWN);

    private final PlannedCluster cluster = new PlannedCluster(4, 3, 64);

    private Planning.Plan plan() {
        return Objects.requireNonNull(cluster.formed().planning().plan());
    }

    @Test
    void proposesNothingWithoutAPlanOrBeforeItsPartIsDone() {
        assertFalse(cluster.step("n1"));
        cluster.admit(cluster.applicant("n5", true));
        assertTrue(cluster.step("n5", IDLE), "moves begin");
        assertFalse(cluster.step("n5", IDLE));
    }

    @Test
    void waitsUntilNodeHasCaughtUpInAllIncomingPartitions() {
        cluster.admit(cluster.applicant("n5", true));
        NodeId joining = cluster.member("n5").node();
        assertFalse(Steps.shouldDelayProposal(cluster.formed(), joining, NOTHING), "nothing moves yet");

        cluster.step("n5", IDLE);
        Map<Integer, Long> caughtUp = new TreeMap<>();
        Moves.Done done = new Moves.Done(caughtUp, Map.of());
        for (int partition = 0; partition < 64; partition++) {
            if (joining.equals(cluster.map().replicaSets().get(partition).nodeToCatchUp())) {
                assertTrue(Steps.shouldDelayProposal(cluster.formed(), joining, done));
                caughtUp.put(partition, cluster.map().epochOf(partition));
            }
        }
        assertFalse(Steps.shouldDelayProposal(cluster.formed(), joining, done));
        assertTrue(
                Steps.shouldDelayProposal(cluster.formed(), cluster.member("n1").node(), NOTHING),
                "more will leave it");
    }

    @Test
    void pauseFinishesRunningMovesAndStartsNoNewOnes() {
        cluster.admit(cluster.applicant("n5", true));
        cluster.step("n5");
        cluster.order((last, viewpoint) -> Orders.pause(last, viewpoint, true));
        cluster.settle();
        assertEquals(Moves.CONCURRENT_MAX, cluster.held("n5"));
        assertEquals(plan().moves() - Moves.CONCURRENT_MAX, Moves.remainingMoves(cluster.map(), plan().target()));

        cluster.order((last, viewpoint) -> Orders.pause(last, viewpoint, false));
        cluster.settle();
        assertEquals(38.4, cluster.held("n5"), 1);
    }

    @Test
    void removesLeavingNodeOnceItHoldsNoDataInLatestEpoch() {
        cluster.commit(new Change(Kind.LEAVE, "n1", ""));
        NodeId leaving = cluster.member("n1").node();
        assertFalse(
                cluster.step(
                        "n1", new Steps.NodeProgress(NOTHING, cluster.formed().epoch(), Steps.KeySearchResult.UNKNOWN)),
                "it has replicas");
        while (cluster.map().involves(leaving)) {
            Stream.of("n2", "n3", "n4", "n1").forEach(cluster::step);
        }
        long epoch = cluster.formed().epoch();
        assertFalse(cluster.step("n2"), "nobody else takes it out");
        assertFalse(cluster.step("n1", new Steps.NodeProgress(NOTHING, epoch - 1, Steps.KeySearchResult.UNKNOWN)));
        assertTrue(cluster.step("n1", new Steps.NodeProgress(NOTHING, epoch, Steps.KeySearchResult.UNKNOWN)));
        assertNull(cluster.formed().member("n1"));
        assertFalse(Steps.hasWork(cluster.formed()));
    }

    @Test
    void appliesRulesWhenAllMembersHaveCaughtUp() {
        cluster.commit(cluster.namespace("r"));
        cluster.down.add("n4");
        cluster.settle();
        assertEquals(List.of(cluster.member("n4").node()), plan().awaited());
        assertEquals("r", cluster.formed().reservedNamespace());
        assertFalse(
                Steps.mustSearchForKeys(cluster.formed(), cluster.member("n1").node()));

        cluster.down.clear();
        assertFalse(cluster.step("n4", IDLE));
        cluster.prefix = Steps.KeySearchResult.UNKNOWN;
        cluster.settle();
        assertEquals(PlannedCluster.SETTINGS, cluster.formed().rules().settings(), "the search has not ended");

        cluster.prefix = Steps.KeySearchResult.FREE;
        cluster.settle();
        assertEquals(
                List.of("default", "r"),
                SettingsText.namesIn(cluster.formed().rules().settings()));
    }

    /// The search asks only replicas, so it would miss a key that a fallback node holds for them.
    @Test
    void searchesForKeysOnlyWhenNoFallbackNodeHoldsAny() {
        // The first plan of a cluster reorders its replica lists, which would also count as a step.
        cluster.carryOut(new Planning.Change(Planning.Kind.BALANCE, "", ""));
        long before = cluster.formed().epoch();
        cluster.commit(cluster.namespace("r"));
        Map<Integer, Long> all = new TreeMap<>();
        IntStream.range(0, cluster.map().partitions().count())
                .forEach(partition -> all.put(partition, cluster.map().epochOf(partition)));
        var done = new Moves.Done(all, all);
        assertFalse(cluster.step("n1", new Steps.NodeProgress(done, before, Steps.KeySearchResult.UNKNOWN)));
        assertTrue(cluster.step(
                "n1", new Steps.NodeProgress(done, cluster.formed().epoch(), Steps.KeySearchResult.UNKNOWN)));
    }

    @Test
    void addsNoNamespaceThatWouldHideKeys() {
        cluster.prefix = Steps.KeySearchResult.USED;
        cluster.carryOut(cluster.namespace("r"));
        assertEquals(PlannedCluster.SETTINGS, cluster.formed().rules().settings());
        assertEquals(
                "The last plan has failed: keys begin with \"r:\", so that namespace was not added.",
                cluster.formed().planning().outcome());
    }

    @Test
    void allowsDroppingRowsLeftByAbortedPlan() {
        cluster.admit(cluster.applicant("n5", true));
        IntStream.range(0, 3).forEach(_ -> cluster.step("n5"));
        cluster.order(Orders::abort);
        assertTrue(Steps.hasWork(cluster.formed()));
        cluster.settle();
        assertFalse(Steps.hasWork(cluster.formed()));
        assertEquals(Moves.CONCURRENT_MAX, cluster.held("n5"));
        assertEquals(State.ACTIVE, cluster.member("n5").state());
    }

    @Test
    void changesAProtocolOnlyAfterAllMembersKnowOfItAndNoKeyWasFound() {
        cluster.prefix = Steps.KeySearchResult.USED;
        cluster.carryOut(cluster.defaultWithLeader());
        assertEquals(
                "The last plan has failed: the namespace default has keys, so it was not changed.",
                cluster.formed().planning().outcome());

        cluster.prefix = Steps.KeySearchResult.FREE;
        cluster.down.add("n3");
        cluster.carryOut(cluster.defaultWithLeader());
        assertEquals("default", cluster.formed().reservedNamespace());
        cluster.order(Orders::abort);
        assertNull(cluster.formed().reservedNamespace());
        assertEquals(PlannedCluster.SETTINGS, cluster.formed().rules().settings());

        cluster.down.clear();
        cluster.carryOut(cluster.defaultWithLeader());
        assertEquals("default{protocol=raft}", cluster.formed().rules().settings());
    }
}
