package io.murmur.sim.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.bootstrap.BootstrapEvent;
import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Proposal;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Each checker accepts a correct history and rejects each incorrect one.
class CheckersTest {

    private static final NodeId A1 = new NodeId(0xA1);
    private static final NodeId A2 = new NodeId(0xA2);
    private static final NodeId B1 = new NodeId(0xB1);
    private static final NodeId B2 = new NodeId(0xB2);
    private static final ClusterTerms TERMS = new ClusterTerms(List.of("ant", "bee"), List.of(), 1, 1, "");

    private static FormedCluster cluster(long id, ClusterTerms terms, FormedCluster.Member... members) {
        return FormedCluster.firstEpoch(new ClusterId(0, id), terms, List.of(members));
    }

    private static FormedCluster.Member ant(NodeId node) {
        return new FormedCluster.Member("ant", node);
    }

    private static FormedCluster.Member bee(NodeId node) {
        return new FormedCluster.Member("bee", node);
    }

    private static Fact proposed(NodeId node, long cluster) {
        return new Fact.Kept(
                node, new BootstrapEvent.ClusterProposed(new Proposal(new ClusterId(0, cluster), "ant", node), TERMS));
    }

    private static Fact voted(NodeId node, long cluster) {
        return new Fact.Kept(
                node, new BootstrapEvent.VoteCast(new Proposal(new ClusterId(0, cluster), "ant", A1), TERMS));
    }

    private static Fact formed(NodeId node, FormedCluster cluster) {
        return new Fact.Kept(node, new BootstrapEvent.ClusterFormed(cluster));
    }

    private static Fact joined(NodeId node, FormedCluster cluster) {
        return new Fact.Kept(node, new BootstrapEvent.ClusterJoined(cluster));
    }

    private static int breaches(Checker checker, Fact... history) {
        List<String> violations = new ArrayList<>();
        checker.check(List.of(history), violations::add);
        return violations.size();
    }

    @Test
    void rejectsSecondClusterWhileFirstHasDataDirectory() {
        FormedCluster first = cluster(1, TERMS, ant(A1), bee(B1));
        FormedCluster second = cluster(2, TERMS, ant(A2), bee(B2));
        Fact[] badly = {formed(A1, first), new Fact.Gone(A1), formed(A2, second)};
        Fact[] well = {formed(A1, first), new Fact.Gone(A1), new Fact.Gone(B1), formed(A2, second)};
        assertEquals(1, breaches(new OneCluster(), badly));
        assertEquals(0, breaches(new OneCluster(), well));
    }

    @Test
    void acceptsSecondClusterThatLeavesOutRemainingNode() {
        FormedCluster first = cluster(1, TERMS, ant(A1), bee(B1));
        ClusterTerms without = new ClusterTerms(List.of("ant", "bee"), List.of("bee"), 1, 1, "");
        FormedCluster second = cluster(2, without, ant(A2));
        assertEquals(0, breaches(new OneCluster(), formed(A1, first), new Fact.Gone(A1), formed(A2, second)));
    }

    @Test
    void rejectsClusterWithoutAllDeclaredNodes() {
        FormedCluster all = cluster(1, TERMS, ant(A1), bee(B1));
        FormedCluster some = cluster(1, TERMS, ant(A1));
        assertEquals(
                0, breaches(new ClusterIncludesAllDeclaredNodes(), proposed(A1, 1), voted(B1, 1), formed(A1, all)));
        assertEquals(
                1, breaches(new ClusterIncludesAllDeclaredNodes(), proposed(A1, 1), voted(B1, 1), formed(A1, some)));
    }

    @Test
    void rejectsMemberThatDidNotVote() {
        FormedCluster all = cluster(1, TERMS, ant(A1), bee(B1));
        assertEquals(
                1, breaches(new ClusterIncludesAllDeclaredNodes(), proposed(A1, 1), voted(B2, 1), formed(A1, all)));
        assertEquals(
                1, breaches(new ClusterIncludesAllDeclaredNodes(), proposed(A1, 1), formed(A1, all), voted(B1, 1)));
    }

    @Test
    void rejectsSecondVote() {
        assertEquals(0, breaches(new DataDirectoriesVoteOnce(), voted(B1, 1), voted(B2, 2)));
        assertEquals(1, breaches(new DataDirectoriesVoteOnce(), voted(B1, 1), voted(B1, 2)));
    }

    @Test
    void rejectsJoiningAnotherClusterThanVotedFor() {
        FormedCluster other = cluster(2, TERMS, ant(A1), bee(B1));
        assertEquals(1, breaches(new DataDirectoriesVoteOnce(), voted(B1, 1), joined(B1, other)));
    }

    @Test
    void rejectsVoteAfterClusterWasSeen() {
        Fact seen = new Fact.Kept(B2, new BootstrapEvent.ClusterSeen(new ClusterId(0, 1), B1));
        assertEquals(1, breaches(new DataDirectoriesVoteOnce(), seen, voted(B2, 2)));
    }

    @Test
    void rejectsServingByNonMember() {
        FormedCluster cluster = cluster(1, TERMS, ant(A1), bee(B1));
        assertEquals(0, breaches(new OnlyMembersServe(), joined(B1, cluster), new Fact.Serving("bee", B1, cluster)));
        assertEquals(1, breaches(new OnlyMembersServe(), joined(B2, cluster), new Fact.Serving("bee", B2, cluster)));
        assertEquals(1, breaches(new OnlyMembersServe(), joined(B1, cluster), new Fact.Serving("ant", B1, cluster)));
    }

    @Test
    void rejectsServingBeforeTableIsDurable() {
        FormedCluster cluster = cluster(1, TERMS, ant(A1), bee(B1));
        assertEquals(1, breaches(new OnlyMembersServe(), new Fact.Serving("bee", B1, cluster), joined(B1, cluster)));
    }

    @Test
    void rejectsNodesThatNeverJoin() {
        var refused = new BootstrapStatus.Refused(List.of("a reason"));
        var waiting = new BootstrapStatus.WaitingFor(List.of("bee"));
        assertEquals(1, breaches(new NodesJoinOrReportWhyNot(), new Fact.Ended("ant", refused, true)));
        assertEquals(0, breaches(new NodesJoinOrReportWhyNot(), new Fact.Ended("ant", refused, false)));
        assertEquals(1, breaches(new NodesJoinOrReportWhyNot(), new Fact.Ended("ant", waiting, false)));
    }

    @Test
    void rejectsMembersWithDifferentTables() {
        var one = new BootstrapStatus.Member(cluster(1, TERMS, ant(A1), bee(B1)));
        var other = new BootstrapStatus.Member(cluster(1, TERMS, ant(A1), bee(B2)));
        assertEquals(
                1,
                breaches(
                        new NodesJoinOrReportWhyNot(),
                        new Fact.Ended("ant", one, true),
                        new Fact.Ended("bee", other, true)));
        assertEquals(
                0,
                breaches(
                        new NodesJoinOrReportWhyNot(),
                        new Fact.Ended("ant", one, true),
                        new Fact.Ended("bee", one, true)));
    }
}
