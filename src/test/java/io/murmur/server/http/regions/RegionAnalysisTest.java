package io.murmur.server.http.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.http.status.RegionFacts;
import io.murmur.server.http.status.RegionFacts.Groups;
import io.murmur.server.http.status.RegionFacts.Link;
import io.murmur.server.http.status.RegionFacts.Median;
import io.murmur.server.http.status.RegionFacts.Namespace;
import io.murmur.server.http.status.RegionsDocument;
import io.murmur.server.http.status.RegionsDocument.Advice;
import io.murmur.server.http.status.RegionsDocument.Leader;
import io.murmur.server.http.status.RegionsDocument.Measured;
import io.murmur.server.http.status.RegionsDocument.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The cluster has nodes in Ohio, Oregon and Virginia unless a test changes that. Figures are listed in the order of
/// the nodes' names.
final class RegionAnalysisTest {

    private static final List<String> OHIO_FIRST = List.of("oh", "va", "or");
    private static final List<String> OREGON_FIRST = List.of("or", "oh", "va");

    private final Map<String, String> zones = new TreeMap<>(Map.of("oh", "", "or", "", "va", ""));
    private final List<Link> links =
            new ArrayList<>(List.of(link("oh", "va", 11), link("oh", "or", 49), link("or", "va", 73)));
    private final Set<String> unavailable = new TreeSet<>();
    private final List<Median> medians = new ArrayList<>();
    private boolean isUpgraded = true;

    private static Link link(String from, String to, double millis) {
        return new Link(from, to, millis / 1000);
    }

    /// Adds a node with its round trips to the existing nodes, in milliseconds.
    private void addNode(String name, int... millis) {
        List<String> others = List.copyOf(zones.keySet());
        for (int index = 0; index < others.size(); index++) {
            links.add(link(others.get(index), name, millis[index]));
        }
        zones.put(name, "");
    }

    private static Groups led(List<String> replicas, String leader) {
        return new Groups(replicas, 1, Map.of(leader, 1));
    }

    private static Namespace raft(List<String> leaders, Groups... groups) {
        return new Namespace("orders", "raft", "off", 2, 2, leaders, false, false, List.of(groups));
    }

    private static Namespace raft(Groups... groups) {
        return raft(List.of(), groups);
    }

    private static Namespace other(String protocol, int writeQuorum, int readQuorum) {
        List<Groups> groups = List.of(new Groups(OHIO_FIRST, 16, null));
        return new Namespace("orders", protocol, "off", writeQuorum, readQuorum, List.of(), false, false, groups);
    }

    private RegionFacts viewOf(String node, Namespace namespace) {
        return new RegionFacts(
                RegionFacts.FORMAT,
                node,
                isUpgraded,
                zones.entrySet().stream()
                        .map(zone -> new RegionFacts.Node(
                                zone.getKey(), zone.getValue(), !unavailable.contains(zone.getKey())))
                        .toList(),
                links,
                List.of(namespace),
                List.of(node),
                medians.stream().filter(median -> median.node().equals(node)).toList());
    }

    private RegionsDocument analyse(Namespace namespace) {
        return RegionAnalysis.of(List.of(viewOf("va", namespace)));
    }

    private RegionsDocument analyseAllViews(Namespace namespace) {
        return RegionAnalysis.of(
                zones.keySet().stream().map(node -> viewOf(node, namespace)).toList());
    }

    private static RegionsDocument.Namespace orders(RegionsDocument regions) {
        return regions.namespaces().getFirst();
    }

    private static String millis(RegionsDocument regions, Function<Wait, @Nullable Double> figure) {
        return orders(regions).waits().stream()
                .map(wait -> {
                    Double seconds = figure.apply(wait);
                    return seconds == null ? "?" : String.valueOf(Math.round(seconds * 1000));
                })
                .collect(Collectors.joining(" "));
    }

    private static String writes(RegionsDocument regions) {
        return millis(regions, wait -> wait.expectedWriteSeconds());
    }

    private static String reads(RegionsDocument regions) {
        return millis(regions, wait -> wait.expectedReadSeconds());
    }

    private static String bounds(RegionsDocument regions) {
        return millis(regions, wait -> wait.lowerBoundSeconds());
    }

    private static List<Advice> allAdvice(RegionsDocument regions) {
        List<Advice> all = new ArrayList<>(regions.advice());
        all.addAll(orders(regions).advice());
        return all;
    }

    private static List<String> kinds(RegionsDocument regions) {
        return allAdvice(regions).stream().map(Advice::kind).toList();
    }

    private static Advice advice(RegionsDocument regions, String kind) {
        return allAdvice(regions).stream()
                .filter(advice -> advice.kind().equals(kind))
                .findFirst()
                .orElseThrow(() -> new AssertionError(kind + " is not in " + kinds(regions)));
    }

    @Test
    void findsTheBestLeaderAtTheBoundAndOffersOnlyLocalReads() {
        RegionsDocument regions = analyse(raft(led(OHIO_FIRST, "oh")));

        assertEquals("11 49 11", bounds(regions));
        assertEquals("11 49 11", writes(regions));
        assertEquals("11 49 11", reads(regions));
        assertEquals("Leader: oh, as chosen by the cluster.", orders(regions).placement());
        assertTrue(regions.summary().contains("no client waits longer"), regions.summary());
        assertEquals(List.of("local-reads"), kinds(regions));
        assertEquals(
                "Expected in orders: reads at or from 49 ms to 0 ms, at oh from 11 ms to 0 ms,"
                        + " at va from 11 ms to 0 ms.",
                advice(regions, "local-reads").gain());
    }

    @Test
    void expectsTheWaitOfTheActualLeaderAndNamesThePreferredOne() {
        RegionsDocument regions = analyse(raft(led(OHIO_FIRST, "va")));

        assertEquals("11 73 11", writes(regions));
        assertEquals(
                "Leader: va. Preferred: oh, as chosen by the cluster.",
                orders(regions).placement());
        assertEquals(
                List.of(new Leader("oh", 0, 1), new Leader("va", 1, 0)),
                orders(regions).leaders());
        assertEquals(List.of("handover", "local-reads"), kinds(regions));
        assertEquals(
                "Expected in orders: reads and writes at or from 73 ms to 49 ms.",
                advice(regions, "handover").gain());
        assertTrue(regions.summary().endsWith("longer than the lower bound in orders."), regions.summary());
    }

    @Test
    void averagesOverGroupsAndCountsThoseWithoutLeader() {
        RegionsDocument regions = analyse(raft(new Groups(OHIO_FIRST, 4, Map.of("oh", 2, "va", 1))));

        assertEquals("11 55 11", writes(regions));
        assertEquals(
                "Leaders: oh (2 groups), va (1 group), none at present (1 group). Preferred: oh, as chosen by the"
                        + " cluster.",
                orders(regions).placement());
    }

    @Test
    void advisesToRemoveASlowLeadersSetting() {
        Advice advice = advice(analyse(raft(List.of("or"), led(OREGON_FIRST, "or"))), "leaders");

        assertEquals(
                List.of("bin/murmur plan namespace orders 'leaders=[]'", "bin/murmur plan commit"), advice.commands());
        assertEquals(
                "Expected in orders: reads and writes at va from 73 ms to 11 ms, at oh from 49 ms to 11 ms.",
                advice.gain());
    }

    @Test
    void acceptsALeadersSettingThatSuitsTheOnlyClients() {
        medians.add(new Median("or", "orders", true, 0.050, 100));
        Namespace namespace = raft(List.of("or"), led(OREGON_FIRST, "or"));

        assertFalse(kinds(analyseAllViews(namespace)).contains("leaders"));
        assertTrue(
                kinds(RegionAnalysis.of(List.of(viewOf("or", namespace)))).contains("leaders"),
                "one node does not know that the others are idle");
    }

    @Test
    void saysThatAnAutomaticPlacementIsPending() {
        RegionsDocument regions = analyse(raft(led(OREGON_FIRST, "or")));

        assertEquals(List.of("placement", "local-reads"), kinds(regions));
        assertEquals(
                List.of("bin/murmur plan namespace orders leaders=oh", "bin/murmur plan commit"),
                advice(regions, "placement").commands());
    }

    @Test
    void advisesLeadersNearTheOnlyClientsOfFiveSites() {
        addNode("x", 80, 130, 70);
        addNode("y'", 90, 140, 80, 12);
        medians.add(new Median("y'", "orders", true, 0.140, 100));

        RegionsDocument regions = analyseAllViews(raft(led(List.of("va", "oh", "or", "x", "y'"), "va")));

        assertEquals("49 60 60 70 80", bounds(regions));
        assertEquals("81 143 70 140 150", writes(regions));
        Advice advice = advice(regions, "leaders");
        assertEquals(
                "bin/murmur plan namespace orders 'leaders=y'\\'''",
                advice.commands().getFirst());
        assertTrue(advice.gain().contains("at y' from 150 ms to 80 ms"), advice.gain());
        assertTrue(advice.gain().contains("at va from 70 ms to 160 ms"), "losses are shown too: " + advice.gain());
    }

    @Test
    void leavesOutADeadPreferredSiteAndShowsWhatItsReturnGains() {
        unavailable.add("oh");
        // The idle replica still names the failed leader.
        RegionsDocument regions = analyse(raft(led(OHIO_FIRST, "oh")));

        assertEquals("73 73", bounds(regions));
        assertEquals("73 73", writes(regions));
        assertTrue(regions.summary().contains("the lower bound of the remaining nodes"), regions.summary());
        assertEquals(
                "Leader: none at present. Preferred: oh, as chosen by the cluster.",
                orders(regions).placement());
        assertEquals(List.of("unavailable", "local-reads"), kinds(regions));
        assertEquals(
                "Expected in orders: reads and writes at va from 73 ms to 11 ms, at or from 73 ms to 49 ms.",
                advice(regions, "unavailable").gain());
    }

    @Test
    void expectsNothingWithoutAMajority() {
        unavailable.addAll(List.of("oh", "or"));
        RegionsDocument regions = analyse(raft(led(OHIO_FIRST, "va")));

        assertEquals("?", bounds(regions));
        assertEquals("?", writes(regions));
        assertEquals("Too few replicas are available to va, so some commands there fail.", regions.summary());
        assertEquals(List.of("unavailable"), kinds(regions));

        unavailable.add("va");
        assertEquals("", writes(analyse(raft(led(OHIO_FIRST, "va")))));
    }

    @Test
    void expectsNoShortcutsAndOffersNoNewSettingsDuringAnUpgrade() {
        isUpgraded = false;
        RegionsDocument regions = analyse(raft(led(OREGON_FIRST, "or")));

        assertEquals("98 49 122", writes(regions));
        assertEquals(List.of("upgrade"), kinds(regions));
        assertTrue(advice(regions, "upgrade").gain().contains("at va from 122 ms to 11 ms"));
    }

    @Test
    void doesNotMistakeUnmeasuredLinksForShortOnes() {
        links.clear();
        RegionsDocument regions = analyse(raft(led(OHIO_FIRST, "oh")));

        assertFalse(regions.oneSite());
        assertEquals("? ? ?", bounds(regions));
        assertEquals("? ? ?", writes(regions));
        assertTrue(regions.summary().startsWith("Some links are not measured yet."), regions.summary());
        assertEquals(List.of(), kinds(regions));
    }

    @Test
    void hasNothingToGainInOneDataCentre() {
        links.replaceAll(link -> link(link.from(), link.to(), 0.3));
        RegionsDocument regions = analyse(raft(List.of("or"), led(OREGON_FIRST, "va")));

        assertTrue(regions.oneSite());
        assertTrue(regions.summary().startsWith("There is nothing to gain: "), regions.summary());
        assertEquals(List.of(), kinds(regions));
    }

    @Test
    void takesTheFirstAvailableReplicaAsProposerAndOffersNoLocalReadsForPaxos() {
        RegionsDocument regions = analyse(other("paxos", 2, 2));
        assertEquals("Proposers: oh, as chosen by the cluster.", orders(regions).placement());
        assertEquals(List.of(), kinds(regions));

        unavailable.add("oh");
        assertEquals(
                "Proposers: va. Preferred: oh, as chosen by the cluster.",
                orders(analyse(other("paxos", 2, 2))).placement());
    }

    @Test
    void followsTheQuorumsOfLeaderlessNamespaces() {
        assertEquals("11 49 11", writes(analyse(other("active", 2, 2))));
        assertEquals(List.of(), kinds(analyse(other("active", 2, 2))));
        assertEquals("0 0 0", writes(analyse(other("passive", 1, 1))));

        RegionsDocument regions = analyse(other("active", 3, 1));
        assertEquals("49 73 73", writes(regions));
        assertEquals("0 0 0", reads(regions));
        assertEquals(List.of(), orders(regions).leaders());
        String gain = advice(regions, "quorum").gain();
        assertTrue(gain.contains("writes at va from 73 ms to 11 ms"), gain);
        assertTrue(gain.contains("reads at or from 0 ms to 49 ms"), gain);
    }

    @Test
    void expectsLocalStaleReadsAndAdvisesTwoPhase() {
        List<Groups> groups = List.of(led(OHIO_FIRST, "oh"));
        RegionsDocument regions =
                analyse(new Namespace("orders", "raft", "three-phase", 2, 2, List.of(), true, false, groups));

        assertEquals("0 0 0", reads(regions));
        assertEquals(List.of("two-phase"), kinds(regions));
        assertTrue(advice(regions, "two-phase").gain().contains("transactions at or from 98 ms to 49 ms"));
    }

    @Test
    void expectsNoBoundedStaleReadsOnANodeThatIsCutOff() {
        List<Groups> groups = List.of(led(OHIO_FIRST, "oh"));
        Namespace bounded = new Namespace("orders", "raft", "off", 2, 2, List.of(), true, true, groups);
        assertEquals("0 0 0", reads(analyse(bounded)));

        unavailable.addAll(List.of("oh", "or"));
        Namespace unbounded = new Namespace("orders", "raft", "off", 2, 2, List.of(), true, false, groups);
        assertTrue(reads(analyse(unbounded)).endsWith("0"));
        assertTrue(reads(analyse(bounded)).endsWith("?"));
    }

    @Test
    void sendsClientsOfANodeWithoutReplicaToItsNeighbour() {
        addNode("x", 49, 1, 73);
        RegionsDocument regions = analyse(raft(led(OHIO_FIRST, "oh")));

        assertEquals("11 49 11 60", writes(regions));
        Advice advice = advice(regions, "no-replica");
        assertTrue(advice.text().contains("Connect those clients to or,"), advice.text());
        assertEquals("Expected in orders: writes at x from 60 ms to 50 ms.", advice.gain());
    }

    @Test
    void advisesToMoveClientsThatAreFarFromAllReplicas() {
        addNode("x", 70, 130, 75);
        Advice advice = advice(analyse(raft(led(OHIO_FIRST, "oh"))), "no-replica");

        assertTrue(advice.text().contains("Run those clients next to oh."), advice.text());
        assertEquals("Expected in orders: writes at x from 81 ms to 11 ms.", advice.gain());
    }

    @Test
    void warnsIfAZoneOrASiteHasAMajority() {
        zones.putAll(Map.of("oh", "east", "va", "east", "or", "west"));
        assertTrue(advice(analyse(other("active", 2, 2)), "zones").text().contains("in one zone: east."));

        zones.put("oh", "middle");
        assertEquals(List.of(), kinds(analyse(other("active", 2, 2))));

        links.set(0, link("oh", "va", 0.4));
        assertTrue(advice(analyse(other("active", 2, 2)), "zones").text().contains("at one site, on oh and va."));
    }

    @Test
    void keepsMeasurementsApartAndReportsOnlyThoseFarAboveTheLinks() {
        medians.add(new Median("or", "orders", true, 0.055, 100));
        medians.add(new Median("oh", "orders", true, 0.500, 3));
        medians.add(new Median("va", "orders", false, 0.080, 50));
        medians.add(new Median("va", "elsewhere", true, 0.900, 50));
        RegionsDocument regions = analyseAllViews(other("active", 2, 2));

        Wait virginia = orders(regions).waits().getLast();
        assertEquals(new Measured(0.080, 50), virginia.measuredRead());
        assertNull(virginia.measuredWrite());
        assertEquals("11 49 11", reads(regions));
        assertTrue(advice(regions, "slow").text().startsWith("Clients at va wait"));
    }

    @Test
    void learnsLeadersFromNodesWithReplicasAndIgnoresANodeThatIsCutOff() {
        addNode("x", 49, 1, 73);
        RegionFacts withoutReplica = viewOf("x", raft(new Groups(OHIO_FIRST, 1, null)));
        RegionFacts withReplica = viewOf("oh", raft(led(OHIO_FIRST, "oh")));
        unavailable.addAll(List.of("oh", "or", "x"));
        RegionFacts cutOff = viewOf("va", raft(led(OHIO_FIRST, "va")));

        assertTrue(
                orders(RegionAnalysis.of(List.of(withoutReplica))).placement().startsWith("Leader: not known here."));
        RegionsDocument regions = RegionAnalysis.of(List.of(cutOff, withoutReplica, withReplica));
        assertEquals("x", regions.node());
        assertEquals(List.of(new Leader("oh", 1, 1)), orders(regions).leaders());
        assertEquals(List.of("oh", "va", "x"), regions.sampledNodes());
    }
}
