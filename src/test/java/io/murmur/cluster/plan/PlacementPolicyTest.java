package io.murmur.cluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning.Change;
import io.murmur.cluster.bootstrap.durable.Planning.Kind;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.QuorumCost;
import io.murmur.cluster.ring.Sites;
import io.murmur.lab.Network;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import io.murmur.testing.Tier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when leaders are placed, and where. The nodes n1, n2 and so on are assigned to the sites of a network in turn.
@Execution(ExecutionMode.CONCURRENT)
final class PlacementPolicyTest {

    private static final String RAFT = "default{protocol=raft}";
    private static final int STAY_SECONDS = 30;

    /// Long enough for two further placements, if the policy wanted them.
    private static final int LONG_SECONDS = Tier.choose(2 * STAY_SECONDS + 10, 600);

    private static final double[][] USA = profile("usa");

    /// Virginia, Ohio, Oregon, Ireland and Frankfurt.
    private static final double[][] FIVE_SITES = {
        {0, 11, 73, 71, 90}, {11, 0, 49, 80, 99}, {73, 49, 0, 127, 145}, {71, 80, 127, 0, 24}, {90, 99, 145, 24, 0}
    };

    private PlannedCluster cluster = new PlannedCluster(3, 3, 64, RAFT);
    private PlacementSettings settings = new PlacementSettings(true, STAY_SECONDS * 1_000L);
    private final Map<NodeId, PlacementPolicy> policies = new TreeMap<>();
    private long seconds;

    private static double[][] profile(String name) {
        return Objects.requireNonNull(Network.profile(name)).roundTripMillis().stream()
                .map(row -> row.stream().mapToDouble(Double::doubleValue).toArray())
                .toArray(double[][]::new);
    }

    private static double[][] triangle(double ab, double bc, double ac) {
        return new double[][] {{0, ab, ac}, {ab, 0, bc}, {ac, bc, 0}};
    }

    private LinkTimes timesOf(double[][] millis) {
        return timesOf(millis, () -> 1.0);
    }

    /// Returns the times of all links, each multiplied by a factor. Nodes of one site are 0.3 ms apart.
    private LinkTimes timesOf(double[][] millis, Supplier<Double> factors) {
        List<NodeId> nodes = cluster.formed().nodes();
        LinkTimes.Builder builder = LinkTimes.builder();
        for (int a = 0; a < nodes.size(); a++) {
            for (int b = 0; b < a; b++) {
                double time = Math.max(0.3, millis[siteOf(nodes.get(a), millis)][siteOf(nodes.get(b), millis)]);
                builder.put(nodes.get(a), nodes.get(b), Math.round(1_000 * time * factors.get()));
            }
        }
        return builder.build();
    }

    private static int siteOf(NodeId node, double[][] millis) {
        return (int) (node.bits() - 1) % millis.length;
    }

    /// Lets every running node check once a second, and returns the number of placements that were decided.
    private long run(int duration, Supplier<LinkTimes> measurements) {
        long before = cluster.formed().placement().changes();
        for (int second = 0; second < duration; second++) {
            LinkTimes times = measurements.get();
            Now now = new Now(++seconds * 1_000_000_000L, 0);
            cluster.formed().nodes().stream()
                    .filter(cluster.viewpoint().isReachable())
                    .forEach(node -> check(node, times, now));
        }
        return cluster.formed().placement().changes() - before;
    }

    private long run(int duration, double[][] millis) {
        return run(duration, () -> timesOf(millis));
    }

    private void check(NodeId node, LinkTimes times, Now now) {
        FormedCluster next = policies.computeIfAbsent(node, _ -> new PlacementPolicy(node, settings))
                .check(cluster.formed(), times, cluster.viewpoint().isReachable(), now);
        if (next != null) {
            assertEquals(epochsOf(cluster.map()), epochsOf(next.partitionMap()), "no partition gets a new epoch");
            cluster.order((_, _) -> next);
        }
    }

    private static List<Long> epochsOf(PartitionMap map) {
        return map.replicaSets().stream().map(PartitionMap.ReplicaSet::epoch).toList();
    }

    /// Returns the voters of each partition, best first.
    private List<List<NodeId>> orders() {
        FormedCluster formed = cluster.formed();
        List<String> leaders = Objects.requireNonNull(
                SettingsText.leadersIn(formed.rules().settings()).get("default"));
        return ContactOrder.of(formed.partitionMap()).stream()
                .map(formed.leaderOrder(leaders))
                .toList();
    }

    /// Returns for how many partitions each node has the place `place` in the order.
    private Map<String, Integer> counts(int place) {
        Map<String, Integer> counts = new TreeMap<>();
        orders().forEach(order ->
                counts.merge(Objects.requireNonNull(cluster.formed().nameOf(order.get(place))), 1, Integer::sum));
        return counts;
    }

    private Change leaders(String names) {
        String text = names.isEmpty() ? RAFT : "default{protocol=raft,leaders=" + names + "}";
        return new Change(Kind.NAMESPACE, "default", "leaders=" + names, new FormedCluster.Rules(3, text));
    }

    @ParameterizedTest
    @CsvSource({"usa, n2, n1", "europe, n2, n1", "atlantic, n1, "})
    void reachesTheLowerBoundFromEverySiteWithinFiveSeconds(String name, String first, @Nullable String second) {
        assertEquals(1, run(5, profile(name)));

        assertEquals(Map.of(first, 64), counts(0));
        if (second != null) {
            assertEquals(Map.of(second, 64), counts(1));
        }
        LinkTimes times = timesOf(profile(name));
        List<NodeId> voters = orders().getFirst();
        for (NodeId client : voters) {
            assertEquals(
                    QuorumCost.lowerBoundMicros(times, client, voters),
                    QuorumCost.waitMicros(times, client, voters.getFirst(), voters));
        }
        assertEquals(0, run(LONG_SECONDS, profile(name)));
    }

    @Test
    void leavesLeadersSpreadWhereLinksAreAboutEqual() {
        for (double[][] millis : List.of(
                profile("room"), profile("zones"), triangle(0.5, 3, 3), triangle(50, 50, 50), triangle(48, 50, 55))) {
            assertEquals(0, run(LONG_SECONDS, millis));
        }
        assertEquals(1, cluster.formed().epoch());
        assertEquals(ContactOrder.of(cluster.map()), orders());
    }

    @Test
    void ignoresSlowMeasurementsOfAStartingOrBusyNode() {
        for (int burst = 0; burst < 50; burst++) {
            assertEquals(0, run(3, triangle(0.3, 80, 80)) + run(1, profile("room")));
        }
    }

    @ParameterizedTest
    @CsvSource({"0.5, 4, 4", "0.3, 80, 80", "4, 80, 80"})
    void waitsTheMinimumStayIfOneSlowNodeExplainsTheTimes(double ab, double bc, double ac) {
        double[][] slow = triangle(ab, bc, ac);
        assertEquals(0, run(STAY_SECONDS, slow) + run(LONG_SECONDS, profile("room")));
        assertEquals(1, cluster.formed().epoch());
    }

    @Test
    void waitsTheMinimumStayIfTwoSlowNodesOfFiveExplainTheTimes() {
        cluster = new PlannedCluster(5, 3, 64, RAFT);
        double[][] slow = {
            {0, 0, 0, 40, 40}, {0, 0, 0, 40, 40}, {0, 0, 0, 40, 40}, {40, 40, 40, 0, 80}, {40, 40, 40, 80, 0}
        };
        assertEquals(0, run(STAY_SECONDS, slow));
        assertEquals(1, run(1, slow));
    }

    @Test
    void takesNoShortWaitAfterOneCheckWithoutFastLinks() {
        assertEquals(0, run(10, triangle(0.3, 80, 80)) + run(1, triangle(9, 80, 80)));
    }

    @Test
    void waitsTheMinimumStayForAFirstPlacementLongAfterTheStart() {
        assertEquals(0, run(LONG_SECONDS, profile("room")) + run(STAY_SECONDS, USA));
        assertEquals(1, run(1, USA));
    }

    @Test
    void proposesNothingWithoutLeadersOrLinkTimes() {
        assertEquals(0, run(LONG_SECONDS, () -> LinkTimes.NONE));
        cluster = new PlannedCluster(3, 3, 64);
        assertEquals(0, run(LONG_SECONDS, USA));
        cluster.carryOut(cluster.namespace("jobs"));
        assertEquals(1, run(5, USA));
    }

    /// The policy gets single samples here, which vary much more than the estimates of a real node.
    @ParameterizedTest
    @ValueSource(strings = {"usa", "europe", "atlantic", "zones"})
    void movesNothingUnderAJitterOfAFifth(String name) {
        run(5, profile(name));
        for (long seed : Seeds.of(2, 10).stream().toArray()) {
            Random random = new Random(seed);
            assertEquals(0, run(LONG_SECONDS, () -> timesOf(profile(name), () -> random.nextDouble(0.8, 1.2))));
        }
    }

    @Test
    void doesNotAlternateAroundTheMargin() {
        long changes = 0;
        for (int round = 0; round < 10; round++) {
            changes += run(2 * STAY_SECONDS, triangle(50, 50, 74)) + run(2 * STAY_SECONDS, triangle(50, 50, 70));
        }
        assertEquals(1, changes);
    }

    @Test
    void followsALastingChangeOnlyAfterTheMinimumStay() {
        run(5, USA);
        double[][] changed = triangle(11, 73, 49);
        assertEquals(0, run(STAY_SECONDS, changed) + run(1, USA) + run(STAY_SECONDS, changed));
        assertEquals(1, run(1, changed));
        assertEquals(Map.of("n1", 64), counts(0));
        assertEquals(0, run(STAY_SECONDS, USA));
    }

    @Test
    void spreadsLeadersAgainWhenLinksBecomeEqual() {
        List<List<NodeId>> spread = orders();
        run(5, USA);
        assertEquals(1, run(LONG_SECONDS, profile("room")));
        assertEquals(spread, orders());
    }

    @Test
    void spreadsLeadersAgainWhenSwitchedOff() {
        run(5, USA);
        settings = new PlacementSettings(false, settings.minimumStayMillis());
        policies.clear();
        assertEquals(1, run(LONG_SECONDS, USA));
        assertEquals(Sites.NONE, cluster.formed().placement().sites());
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n3"})
    void keepsThePlacementWhileANodeFailsAndReturns(String name) {
        run(5, USA);
        cluster.down.add(name);
        assertEquals(0, run(LONG_SECONDS, triangle(900, 900, 73)));
        cluster.down.clear();
        policies.clear();
        assertEquals(0, run(3, () -> LinkTimes.NONE) + run(10, triangle(200, 200, 73)) + run(LONG_SECONDS, USA));
    }

    @Test
    void sharesLeadersBetweenSitesThatAreAboutEquallyGood() {
        run(5, triangle(10, 70, 71));
        // When spread, the nodes lead 22, 21 and 21 partitions. Those of n3 go to their second replicas.
        assertEquals(Map.of("n1", 33, "n2", 31), counts(0));
    }

    @Test
    void sharesLeadersAmongTheNodesOfTheBestSite() {
        cluster = new PlannedCluster(6, 3, 64, RAFT);
        cluster.carryOut(cluster.formed().members().stream()
                .map(member -> new Change(Kind.ZONE, member.name(), "z" + siteOf(member.node(), USA)))
                .toArray(Change[]::new));
        assertEquals(1, run(LONG_SECONDS, USA));
        assertEquals(Map.of("n2", 32, "n5", 32), counts(0));
        assertEquals(Map.of("n1", 32, "n4", 32), counts(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    @Full
    void choosesALeaderNearTheBestForEachGroupOfFiveSites(int replicas) {
        cluster = new PlannedCluster(5, replicas, 64, RAFT);
        assertEquals(1, run(LONG_SECONDS, FIVE_SITES));

        LinkTimes times = timesOf(FIVE_SITES);
        for (List<NodeId> voters : orders()) {
            long chosen = totalWait(times, voters.getFirst(), voters);
            voters.forEach(other -> assertTrue(chosen <= 1.05 * totalWait(times, other, voters), voters::toString));
        }
    }

    private long totalWait(LinkTimes times, NodeId leader, List<NodeId> voters) {
        return cluster.formed().nodes().stream()
                .mapToLong(client -> QuorumCost.waitMicros(times, client, leader, voters))
                .sum();
    }

    /// Puts five sites at random points of a plane.
    @Test
    void choosesTheSecondLeaderForTheTimeWhenTheFirstIsDown() {
        for (long seed : Seeds.of(20, 100).stream().toArray()) {
            cluster = new PlannedCluster(5, 5, 8, RAFT);
            double[] coordinates = new Random(seed).doubles(10, 0, 200).toArray();
            double[][] millis = new double[5][5];
            for (int index = 0; index < 25; index++) {
                int a = index / 5;
                int b = index % 5;
                millis[a][b] = 3 + Math.hypot(coordinates[a] - coordinates[b], coordinates[5 + a] - coordinates[5 + b]);
            }
            Sites sites = Objects.requireNonNull(Sites.measure(cluster.formed().nodes(), timesOf(millis)));
            cluster.order((last, _) -> last.nextWithSites(sites));

            for (List<NodeId> voters : orders()) {
                long chosen = totalWaitWithoutFirst(timesOf(millis), voters.get(1), voters);
                for (NodeId other : voters.subList(2, 5)) {
                    assertTrue(chosen <= 1.051 * totalWaitWithoutFirst(timesOf(millis), other, voters), "seed " + seed);
                }
            }
        }
    }

    private static long totalWaitWithoutFirst(LinkTimes times, NodeId leader, List<NodeId> voters) {
        List<NodeId> running = voters.subList(1, voters.size());
        // Three of the four running voters are a majority of both four and five.
        return running.stream()
                .mapToLong(client -> QuorumCost.waitMicros(times, client, leader, running))
                .sum();
    }

    @Test
    void keepsADraftAndItsPreview() {
        cluster.admit("n4");
        cluster.draft(new Change(Kind.JOIN, "n4", ""));
        FormedCluster before = cluster.formed();
        var shown = Orders.preview(before, cluster.viewpoint()).planning().plan();

        assertEquals(1, run(5, USA));

        assertEquals(before.planning(), cluster.formed().planning());
        cluster.order(Orders::commit);
        assertEquals(
                Objects.requireNonNull(shown).target().replicaSets().stream()
                        .map(PartitionMap.ReplicaSet::nodes)
                        .toList(),
                Objects.requireNonNull(cluster.formed().planning().plan()).target().replicaSets().stream()
                        .map(PartitionMap.ReplicaSet::nodes)
                        .toList());
        assertEquals(Map.of("n2", 64), counts(0));
    }

    @Test
    void placesANodeThatJoinsWhileItsReplicasMove() {
        run(5, USA);
        cluster.admit("n4");
        cluster.commit(new Change(Kind.JOIN, "n4", ""));
        assertTrue(cluster.step("n4"));

        assertEquals(1, run(5, USA));

        assertTrue(Steps.hasWork(cluster.formed()));
        cluster.settle();
        assertNull(cluster.formed().planning().plan());
        assertTrue(counts(0).containsKey("n4"), counts(0)::toString);
        assertFalse(counts(0).containsKey("n3"), counts(0)::toString);
    }

    @Test
    void leavesTheClusterAsItWasFormed() {
        FormedCluster first = cluster.formed();
        run(5, USA);
        assertTrue(cluster.formed().isAsFormed());
        assertEquals(first.members(), cluster.formed().members(), "no address is recorded");
        assertEquals(ContactOrder.of(first.partitionMap()), ContactOrder.of(cluster.map()));
        cluster.draft(new Change(Kind.BALANCE, "", ""));
        assertFalse(cluster.formed().isAsFormed());
    }

    @Test
    void putsPreferredZonesAndNodesFirstAndTheOthersByTheirLinks() {
        run(5, USA);
        cluster.carryOut(new Change(Kind.ZONE, "n3", "west"), leaders("west"));
        assertEquals(List.of(Map.of("n3", 64), Map.of("n2", 64)), List.of(counts(0), counts(1)));
        cluster.carryOut(leaders("n1+west"));
        assertEquals(List.of(Map.of("n1", 64), Map.of("n3", 64)), List.of(counts(0), counts(1)));
        cluster.carryOut(leaders(""));
        assertEquals(Map.of("n2", 64), counts(0));
    }

    @Test
    void changesPreferredLeadersWhileANodeIsDown() {
        List<Long> epochs = epochsOf(cluster.map());
        cluster.down.add("n2");
        cluster.carryOut(leaders("n3"));
        assertTrue(cluster.formed().planning().outcome().startsWith(Steps.DONE));
        assertEquals(Map.of("n3", 64), counts(0));
        assertEquals(epochs, epochsOf(cluster.map()));
    }

    @Test
    void refusesAnUnknownPreferredLeader() {
        assertEquals(
                "leaders names ohio, which is neither a zone nor a node; the nodes are n1, n2, n3, and murmur plan"
                        + " zone gives them zones",
                assertThrows(PlanRefused.class, () -> cluster.draft(leaders("n1+ohio")))
                        .getMessage());
    }

    @Test
    void warnsAboutAPreferredLeaderThatLeavesAndUsesTheNext() {
        cluster = new PlannedCluster(4, 3, 64, RAFT);
        cluster.carryOut(leaders("n4+n3"));
        assertEquals(List.of(), PreferredLeaders.warningsOf(cluster.formed()));

        cluster.draft(new Change(Kind.LEAVE, "n4", ""));
        String warnings = PreferredLeaders.warningsOf(Orders.preview(cluster.formed(), cluster.viewpoint()))
                .toString();
        assertTrue(warnings.contains("the namespace default prefers leaders in n4"), warnings);

        cluster.order(Orders::commit);
        cluster.settle();
        assertEquals(Map.of("n3", 64), counts(0));
        cluster.carryOut(cluster.namespace("jobs"));
        assertEquals(1, PreferredLeaders.warningsOf(cluster.formed()).size());
    }
}
