package io.murmur.cluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.Planning.Change;
import io.murmur.cluster.bootstrap.durable.Planning.Kind;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// Tests each change that an operator or a new node can request, and each refusal.
final class OrdersTest {

    private final PlannedCluster cluster = new PlannedCluster(4, 3, 16);

    private static Change change(Kind kind, String name) {
        return new Change(kind, name, "");
    }

    private static void assertRefused(String reason, Executable order) {
        String said = String.valueOf(assertThrows(PlanRefused.class, order).getMessage());
        assertTrue(said.contains(reason), said);
    }

    private void assertRefused(String reason, Change... changes) {
        assertRefused(reason, () -> cluster.draft(changes));
    }

    private void assertOutcome(String outcome) {
        assertEquals(new Planning(List.of(), null, outcome), cluster.formed().planning());
    }

    @Test
    void admitsANodeThatWaitsUntilAPlanGivesItItsShare() {
        cluster.admit("n5");
        assertEquals(State.WAITING, cluster.member("n5").state());
        assertFalse(Steps.hasWork(cluster.formed()));

        cluster.carryOut(change(Kind.JOIN, "n5"));
        assertEquals(State.ACTIVE, cluster.member("n5").state());
        cluster.names().forEach(name -> assertEquals(9.6, cluster.held(name), 1, name));
        assertOutcome("The last plan is done: join n5.");
    }

    @Test
    void givesANodeItsShareAtOnceUnlessRulesAreChanging() {
        cluster.commit(cluster.replicas(2));
        assertRefused("n5 joins afterwards", () -> cluster.admit(cluster.applicant("n5", true)));
        cluster.settle();
        cluster.admit(cluster.applicant("n5", true));
        cluster.settle();
        assertEquals(6.4, cluster.held("n5"), 1);
    }

    @Test
    void refusesApplicantsThatAreNotNewOrHaveNoToken() {
        NodeId lost = cluster.member("n4").node();
        NodeId fresh = new NodeId(99);
        cluster.down.add("n4");
        cluster.carryOut(change(Kind.LOSE, "n4"));
        assertNotAdmitted("murmur plan token shows it", new Orders.Applicant("n5", fresh, "new:1", false, false));
        assertNotAdmitted("was declared lost", new Orders.Applicant("n4", lost, "new:1", true, false));
        assertNotAdmitted(
                "is that of n1, or a copy",
                new Orders.Applicant("n5", cluster.member("n1").node(), "new:1", true, false));
        assertNotAdmitted("murmur plan replace n1", new Orders.Applicant("n1", fresh, "new:1", true, false));
        assertNotAdmitted("is the address of n2", new Orders.Applicant("n5", fresh, "N2.example:7355", true, false));
    }

    private void assertNotAdmitted(String reason, Orders.Applicant applicant) {
        assertRefused(reason, () -> cluster.admit(applicant));
    }

    @Test
    void refusesMoreMembersThanAClusterCanHave() {
        PlannedCluster full = new PlannedCluster(ClusterTerms.NODES_MAX, 1, 1);
        assertRefused("at most 1024 members", () -> full.admit("more"));
    }

    @Test
    void refusesJoinOfUnknownActiveOrUnreachableNode() {
        assertRefused("n5 has not asked to join yet", change(Kind.JOIN, "n5"));
        assertRefused("n1 already holds data", change(Kind.JOIN, "n1"));
        cluster.admit("n5");
        cluster.down.add("n5");
        assertRefused("could not fetch its replicas", change(Kind.JOIN, "n5"));
    }

    @Test
    void draftsAnnouncedNodeAndCommitsAfterItIsAdmitted() {
        cluster.draft(new Change(Kind.JOIN, "n5", PlannedCluster.addressOf("n5")));
        assertRefused("n5 has not asked to join yet", () -> cluster.order(Orders::commit));
        cluster.admit("n5");
        cluster.order(Orders::commit);
        cluster.settle();
        assertOutcome("The last plan is done: join n5=n5.example:7355.");
    }

    @Test
    void letsANodeLeaveAndJoinAgainWithItsDataDirectory() {
        Member was = cluster.member("n1");
        cluster.carryOut(change(Kind.LEAVE, "n1"));
        assertEquals(List.of("n2", "n3", "n4"), cluster.names());
        assertEquals(cluster.formed().nodes(), cluster.formed().stewards().nodes());
        assertEquals(16, cluster.held("n2"));

        cluster.admit(new Orders.Applicant("n1", was.node(), "n1:1", true, true));
        cluster.settle();
        assertEquals(12, cluster.held("n1"));
    }

    @Test
    void removesUnreachableWaitingNode() {
        cluster.admit("n5");
        cluster.down.add("n5");
        cluster.carryOut(change(Kind.LEAVE, "n5"));
        assertNull(cluster.formed().member("n5"));
        assertOutcome("The last plan is done: leave n5.");
    }

    @Test
    void refusesLeaveOfUnknownUnreachableOrRequiredNode() {
        assertRefused("n9 is not a member of the cluster; its members are n1, n2, n3, n4", change(Kind.LEAVE, "n9"));
        assertRefused(
                "needs 3 replicas, and 2 nodes would hold data", change(Kind.LEAVE, "n1"), change(Kind.LEAVE, "n2"));
        cluster.down.add("n1");
        assertRefused("add --lost", change(Kind.LEAVE, "n1"));
    }

    @Test
    void redistributesReplicasOfLostNode() {
        NodeId lost = cluster.member("n1").node();
        cluster.down.add("n1");
        cluster.carryOut(change(Kind.LOSE, "n1"));
        assertEquals(Set.of(lost), cluster.formed().lostNodes());
        assertFalse(cluster.map().involves(lost));
        assertOutcome("The last plan is done: leave n1 --lost.");
    }

    @Test
    void refusesToDeclareReachableNodeOrMajorityLost() {
        assertRefused("n1 is reachable and holds its data", change(Kind.LOSE, "n1"));
        assertRefused("n1 is reachable and holds its data", change(Kind.REPLACE, "n1"));
        cluster.down.addAll(List.of("n1", "n2"));
        cluster.commit(change(Kind.REPLACE, "n1"));
        assertRefused("without n2 some partitions have 1 of 3 replicas left", change(Kind.REPLACE, "n2"));
        assertRefused("murmur recover", change(Kind.LOSE, "n2"));
    }

    @Test
    void assignsReplicasOfLostNodeToReplacementWithoutToken() {
        cluster.carryOut(new Change(Kind.ZONE, "n1", "east"), new Change(Kind.WEIGHT, "n1", "80"));
        List<Integer> places = cluster.map().partitionsOf(cluster.member("n1").node());
        cluster.down.add("n1");
        cluster.carryOut(change(Kind.REPLACE, "n1"));
        assertNotNull(cluster.formed().planning().plan(), "it waits for the heir");

        NodeId heir = new NodeId(99);
        String address = PlannedCluster.addressOf("n1");
        cluster.admit(new Orders.Applicant("n1", heir, address, false, false));
        cluster.settle();
        assertEquals(new Member("n1", heir, address, false, "east", 80, State.ACTIVE), cluster.member("n1"));
        assertEquals(places, cluster.map().partitionsOf(heir));
        assertOutcome("The last plan is done: replace n1.");
    }

    @Test
    void assignsReplicasOfLostNodeToWaitingNode() {
        List<Integer> places = cluster.map().partitionsOf(cluster.member("n1").node());
        cluster.admit("n5");
        cluster.down.add("n1");
        assertRefused("n2 already holds data", new Change(Kind.REPLACE, "n1", "n2"));
        cluster.carryOut(new Change(Kind.REPLACE, "n1", "n5"));
        assertEquals(places, cluster.map().partitionsOf(cluster.member("n5").node()));
    }

    @Test
    void redistributesReplicasOfLostNodeIfReplacementNeverJoins() {
        cluster.down.add("n1");
        cluster.carryOut(change(Kind.REPLACE, "n1"));
        cluster.carryOut(change(Kind.LOSE, "n1"));
        assertEquals(cluster.formed().nodes(), cluster.map().nodes());
        assertOutcome("The last plan is done: replace n1, leave n1 --lost.");
    }

    @Test
    void awaitsNoSecondReplacementWhenFirstLeavesOrIsLost() {
        for (Kind kind : List.of(Kind.LEAVE, Kind.LOSE)) {
            PlannedCluster other = new PlannedCluster(4, 3, 16);
            other.down.add("n1");
            other.commit(change(Kind.REPLACE, "n1"));
            other.admit("n1");
            if (kind == Kind.LOSE) {
                other.down.add("n1");
            }
            other.carryOut(change(kind, "n1"));
            assertFalse(Steps.hasWork(other.formed()), kind.lowercaseName());
            assertEquals(other.formed().nodes(), other.map().nodes());
        }
    }

    @Test
    void placesReplicasByWeight() {
        cluster.carryOut(new Change(Kind.WEIGHT, "n1", "20"));
        assertEquals(
                List.of(3, 15, 15, 15),
                cluster.names().stream().map(cluster::held).toList());
        for (String weight : List.of("0", "10001", "-1", "1.5", "", "99999999999")) {
            assertRefused("a weight is a whole number from 1 to 10000", new Change(Kind.WEIGHT, "n1", weight));
        }
    }

    @Test
    void keepsReplicasAndStewardsOfOneZoneApart() {
        cluster.carryOut(new Change(Kind.ZONE, "n1", "east"), new Change(Kind.ZONE, "n2", "east"));
        assertEquals(
                List.of(8, 8, 16, 16),
                cluster.names().stream().map(cluster::held).toList());
        assertEquals(
                List.of("n1", "n3", "n4"),
                cluster.formed().stewards().nodes().stream()
                        .map(cluster.formed()::nameOf)
                        .toList());
        assertRefused("the name of a zone", new Change(Kind.ZONE, "n1", "far east"));
        assertRefused("the name of a zone", new Change(Kind.ZONE, "n1", "z".repeat(64)));
    }

    @Test
    void pinsAddressUnlessAnotherNodeHasIt() {
        assertRefused("is the address of n2", new Change(Kind.ADDRESS, "n1", PlannedCluster.addressOf("n2")));
        cluster.carryOut(new Change(Kind.ADDRESS, "n1", "moved:1"));
        assertEquals("moved:1", cluster.member("n1").address());
        assertTrue(cluster.member("n1").isAddressFixed());
        assertFalse(cluster.member("n2").isAddressFixed());
    }

    @Test
    void changesTheNumberOfReplicas() {
        assertRefused("needs 5 replicas, and 4 nodes would hold data", cluster.replicas(5));
        for (int count : List.of(4, 1, 3)) {
            cluster.carryOut(cluster.replicas(count));
            assertEquals(count, cluster.formed().rules().replicas());
            cluster.map()
                    .replicaSets()
                    .forEach(set -> assertEquals(count, set.nodes().size()));
        }
    }

    @Test
    void changesRulesOneAtATimeAndInANewEpochOfEachPartition() {
        assertRefused("the draft already has such a change", cluster.replicas(2), cluster.namespace("r"));
        cluster.commit(cluster.namespace("r"));
        cluster.map().replicaSets().forEach(set -> assertEquals(cluster.formed().epoch(), set.epoch()));
        assertRefused("while no other plan runs", cluster.replicas(2));
    }

    @Test
    void movesNothingToBalanceABalancedCluster() {
        cluster.carryOut(change(Kind.BALANCE, ""));
        cluster.map().replicaSets().forEach(set -> assertEquals(1, set.epoch()));
        assertOutcome("The last plan is done: balance.");
    }

    @Test
    void draftKeepsLastChangeOfEachKindAndHasNoEffectYet() {
        cluster.draft(new Change(Kind.WEIGHT, "n1", "50"), new Change(Kind.ZONE, "n1", "east"));
        cluster.draft(new Change(Kind.WEIGHT, "n1", "70"));
        assertEquals(
                "[zone n1 east, weight n1 70]",
                cluster.formed().planning().draft().toString());
        assertEquals(Member.DEFAULT_WEIGHT, cluster.member("n1").weight());
        assertFalse(Steps.hasWork(cluster.formed()));
        assertRefused(
                "at most 256 changes",
                IntStream.range(0, 255)
                        .mapToObj(i -> new Change(Kind.JOIN, "m" + i, "m:" + i))
                        .toArray(Change[]::new));
    }

    @Test
    void commitsAtOnceInOneEpochButNeverBesideADraftOrPlan() {
        List<Change> leave = List.of(change(Kind.LEAVE, "n4"));
        Viewpoint viewpoint = new Viewpoint(_ -> true, _ -> false, Map.of(), 0);
        var next = Orders.commitAtOnce(cluster.formed(), viewpoint, leave);
        assertEquals(cluster.formed().epoch() + 1, next.epoch());
        assertEquals(List.of(), next.planning().draft());
        assertEquals(leave, Objects.requireNonNull(next.planning().plan()).changes());

        List<Change> balance = List.of(change(Kind.BALANCE, ""));
        assertRefused("a draft or a running plan", () -> Orders.commitAtOnce(next, viewpoint, balance));
        cluster.draft(change(Kind.LEAVE, "n3"));
        assertRefused("a draft or a running plan", () -> Orders.commitAtOnce(cluster.formed(), viewpoint, balance));
    }

    @Test
    void refusesCommitPauseAndAbortWithoutDraftOrPlan() {
        assertRefused("there is nothing to commit", () -> cluster.order(Orders::commit));
        assertRefused("no plan is running", () -> cluster.order(Orders::abort));
        assertRefused("no plan is running", () -> cluster.order((last, view) -> Orders.pause(last, view, true)));
    }

    @Test
    void abortsTheDraftFirstAndThenThePlan() {
        cluster.admit(cluster.applicant("n5", true));
        cluster.step("n5");
        cluster.step("n5");
        cluster.draft(change(Kind.LEAVE, "n1"));
        cluster.order(Orders::abort);
        assertNotNull(cluster.formed().planning().plan());

        cluster.order(Orders::abort);
        assertOutcome("The last plan was aborted: join n5.");
        assertEquals(State.WAITING, cluster.member("n5").state());
        assertFalse(cluster.map().involves(cluster.member("n5").node()));
    }

    @Test
    void refusesToAbortWhileALostNodeHasReplicas() {
        cluster.down.add("n1");
        cluster.commit(change(Kind.LOSE, "n1"));
        assertRefused("n1 is permanently lost", () -> cluster.order(Orders::abort));
    }

    @Test
    void keepsAWaitingNodeThatStillHasRowsToHandOver() {
        cluster.commit(change(Kind.LEAVE, "n1"));
        while (cluster.held("n1") > 0) {
            assertTrue(cluster.step("n2") || cluster.step("n3") || cluster.step("n4"));
        }
        cluster.order(Orders::abort);
        assertEquals(State.WAITING, cluster.member("n1").state());
        cluster.down.add("n1");
        assertRefused("n1 cannot be reached", () -> cluster.draft(change(Kind.LEAVE, "n1")));
    }

    @Test
    void goesBackToTheOldNumberOfReplicasAfterAnAbort() {
        cluster.commit(cluster.replicas(4));
        IntStream.range(0, 3).forEach(_ -> cluster.step("n1"));
        assertEquals(4, cluster.map().replicationFactor());
        cluster.order(Orders::abort);
        assertEquals(4, cluster.formed().rules().replicas(), "the greater quorums hold on the way back");
        cluster.settle();
        assertEquals(3, cluster.formed().rules().replicas());
        assertEquals(3, cluster.map().replicationFactor());
    }

    @Test
    void replacesAStewardWhoseSeatIsVacant() {
        NodeId vacant = cluster.member("n1").node();
        cluster.order((last, view) ->
                Orders.renewStewards(last, new Viewpoint(view.isReachable(), vacant::equals, view.addresses(), 0)));
        assertEquals(
                cluster.formed().nodes().subList(1, 4),
                cluster.formed().stewards().nodes());
    }

    /// While a plan or a draft is replacing the current rules, the error message must name that plan or draft
    /// instead of referring to the current rules.
    @Test
    void errorNamesConflictingPlanOrDraft() {
        PlannedCluster three = new PlannedCluster(3, 3, 4);
        assertEquals(
                "the cluster already has these settings",
                Orders.nothingToChange(three.formed()).getMessage());
        three.draft(three.replicas(1));
        assertTrue(String.valueOf(Orders.nothingToChange(three.formed()).getMessage())
                .contains("another change: replicas 1"));
        three.order(Orders::commit);
        PlanRefused running = assertThrows(PlanRefused.class, () -> Orders.requireNoPlan(three.formed()));
        assertTrue(String.valueOf(running.getMessage()).contains("this plan is running: replicas 1"));

        three.settle();
        three.admit(three.applicant("n4", true));
        PlanRefused joining = assertThrows(PlanRefused.class, () -> three.draft(new Change(Kind.JOIN, "n4", "")));
        assertTrue(String.valueOf(joining.getMessage()).contains("gets its share from the running plan"));
    }
}
