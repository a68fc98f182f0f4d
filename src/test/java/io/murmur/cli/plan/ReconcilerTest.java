package io.murmur.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.ClusterRules;
import io.murmur.config.settings.NodeSettings;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.Sizes;
import io.murmur.testing.Full;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the decisions of `murmur plan apply`. Unless a test changes them, the cluster and the goal are the nodes a to
/// d with default settings. Every setting counts as stated; [OmissionsTest] has files that omit some.
final class ReconcilerTest {

    private static final Rules DEFAULTS = rulesOf("");

    private final Map<String, PlanDocument.Node> members = new TreeMap<>();
    private Rules current = DEFAULTS;
    private PlanDocument.@Nullable Draft draft;
    private PlanDocument.@Nullable Progress running;
    private @Nullable Sizes sizes;
    private boolean isEarlierRelease;
    private boolean hasDatabases = true;

    private Rules wanted = DEFAULTS;
    private int partitions = 256;
    private List<String> nodes = List.of("a", "b", "c", "d");
    private Map<String, String> zones = Map.of();
    private boolean hasAllZones = true;
    private boolean keepsUnlisted;
    private boolean isBeforeRollout;

    ReconcilerTest() {
        nodes.forEach(name -> member(name, "active", true));
    }

    /// Returns the rules of a configuration file with these settings below `murmur`.
    private static Rules rulesOf(String settings) {
        try {
            ClusterTerms terms = NodeSettings.read(ConfigFactory.parseString("""
                murmur {
                  node { name = a, data = data }
                  cluster.nodes = ["a=127.0.0.1:7355", "b=127.0.0.1:2", "c=127.0.0.1:3"]
                  %s
                }
                """.formatted(settings)))
                    .cluster()
                    .terms();
            return new Rules(terms.replicas(), terms.settings());
        } catch (BadSettings invalid) {
            throw new AssertionError(invalid);
        }
    }

    private void member(String name, String state, boolean isReachable) {
        int replicas = state.equals("waiting") ? 0 : 192;
        members.put(name, new PlanDocument.Node(name, "", "", 100, state, isReachable, false, replicas, replicas));
    }

    private void runs(String change, boolean isPaused) {
        running = new PlanDocument.Progress(List.of(change), 8, 6, 2, isPaused, 1, 0, null, 3, List.of());
    }

    private void drafts(String change) {
        draft = new PlanDocument.Draft(List.of(change), null, 0, 0, 1, 0, false, 3, 3, List.of());
    }

    private Decision decide() {
        var plan = new PlanDocument(
                1,
                "id",
                7,
                true,
                current.replicas(),
                List.copyOf(members.values()),
                draft,
                running,
                "",
                false,
                List.of(),
                isEarlierRelease ? null : current.settings(),
                null,
                null);
        return Reconciler.decide(
                new Goal(
                        wanted,
                        (_, _) -> true,
                        partitions,
                        nodes,
                        zones,
                        hasAllZones,
                        keepsUnlisted,
                        false,
                        isBeforeRollout,
                        Map.of()),
                new ClusterFacts(plan, current, 256, hasDatabases, sizes, List.of()));
    }

    private Decision.Proceed proceed() {
        Decision decision = decide();
        return assertInstanceOf(Decision.Proceed.class, decision, decision::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        namespaces.default.write-quorum = 3 | '' | will lower its write-quorum from 3 to 2
        namespaces.default.read-quorum = 3 | '' | will lower its read-quorum from 3 to 2
        '' | namespaces.default.write-quorum = 3 |
        '' | namespaces.default.durability = os | will acknowledge writes before they are on disk
        '' | namespaces.default.sloppy = on | will use sloppy quorums
        '' | namespaces.default.conflict = last-writer | will hide all but the newest of concurrent values
        namespaces.default.protocol = raft | '' | will no longer be linearizable
        namespaces.default { size-max = 1GiB, when-full = refuse } | namespaces.default { size-max = 1GiB, when-full = evict } | will evict keys that it keeps now
        namespaces.default { size-max = 1GiB, when-full = evict } | namespaces.default { size-max = 1GiB, when-full = refuse } |
        namespaces.default.when-full = refuse, databases.1 { size-max = 1GiB, when-full = evict } | databases.1 { size-max = 1GiB, when-full = evict } | will evict keys that it keeps now
        '' | databases.1 { size-max = 1GiB, when-full = evict } | will evict keys that it keeps now
        namespaces.default { protocol = raft, changes = 24h } | namespaces.default { protocol = raft, changes = off } | will delete its change feed
        namespaces.default { protocol = raft, changes = 24h } | namespaces.default { protocol = raft, changes = 1h } | will keep less of its change feed
        namespaces.default { protocol = raft, changes = 1h } | namespaces.default { protocol = raft, changes = 1h, changes-max = 1MiB } | will keep less of its change feed
        namespaces.default.protocol = raft | namespaces.default { protocol = raft, changes = 1h, changes-max = 1MiB } |
        """)
    void warnsOfEachChangeThatWeakensANamespace(String before, String after, @Nullable String warning) {
        current = rulesOf(before);
        wanted = rulesOf(after);
        assertEquals(
                warning == null ? List.of() : List.of("the namespace default " + warning),
                proceed().steps().stream()
                        .flatMap(step -> step.warnings().stream())
                        .toList());
    }

    private static List<String> textsOf(List<Step> steps) {
        return steps.stream().map(step -> String.join(", ", step.changes())).toList();
    }

    private void assertSteps(String... steps) {
        assertEquals(List.of(steps), textsOf(proceed().steps()));
    }

    private void assertRefused(String... parts) {
        Decision decision = decide();
        List<String> reasons = assertInstanceOf(Decision.Refuse.class, decision, decision::toString)
                .reasons();
        assertEquals(parts.length, reasons.size(), reasons::toString);
        for (int index = 0; index < parts.length; index++) {
            assertTrue(reasons.get(index).contains(parts[index]), reasons.get(index));
        }
    }

    private void assertWaits(String part) {
        Decision decision = decide();
        String reason = assertInstanceOf(Decision.Wait.class, decision, decision::toString)
                .reason();
        assertTrue(reason.contains(part), reason);
    }

    @Test
    void doesNothingIfTheClusterMatchesEvenWithADraftARepairOrANodeDown() {
        drafts("weight a 200");
        runs("replace d", false);
        member("b", "active", false);
        assertSteps();
        nodes = List.of();
        member("e", "waiting", true);
        assertSteps();
    }

    @Test
    void changesMembersInOnePlanAndThenEachRuleInItsOwn() {
        member("e", "waiting", true);
        nodes = List.of("a", "b", "c", "e");
        zones = Map.of("e", "west");
        current = rulesOf("cluster.replicas = 1");
        wanted = rulesOf("namespaces { default.sloppy = on, orders.protocol = raft }, databases.1.size-max = 1GiB");
        assertSteps(
                "zone e west, join e, leave d",
                "replicas 3",
                "namespace default sloppy=on",
                "namespace orders protocol=raft",
                "database 1 size-max=1GiB when-full=auto");
        assertEquals(List.of("orders"), proceed().mustBeEmpty());
    }

    @Test
    void resetsRemovedSettingsAndChangesNamespacesThatInherit() {
        current = rulesOf("namespaces { logs.sloppy = on, cache.size-max = 1GiB }, databases.2.size-max = 1GiB");
        wanted = rulesOf("namespaces { default.conflict = last-writer, logs {}, cache.conflict = siblings }");
        assertSteps(
                "namespace default conflict=last-writer",
                "namespace cache size-max=unlimited",
                "namespace logs conflict=last-writer sloppy=off",
                "database 2 size-max=unlimited when-full=auto");
        assertEquals(
                "namespace cache size-max=unlimited (was size-max=1GiB)",
                proceed().steps().get(1).describe());
        assertEquals(List.of(), proceed().mustBeEmpty());
    }

    /// Executes the steps as a node does, from every variant of a namespace to every other one.
    @Test
    @Full
    void stepsEndInTheGoal() {
        List<String> variants = List.of(
                "protocol = active, write-quorum = 3, read-quorum = 1, durability = os, read-repair = off, sloppy = on",
                "protocol = passive, write-quorum = 1, read-quorum = 2, size-max = 1GiB, when-full = evict",
                "protocol = passive, write-quorum = 1, expendable = on, conditions = best-effort",
                "protocol = raft, leaders = [a, b], reads = stale, max-staleness = 2 s, when-full = refuse",
                "protocol = raft, together = off, commit = two-phase, size-max = 100000",
                "protocol = paxos, leaders = [c]");
        List<Rules> files = new ArrayList<>(List.of(DEFAULTS));
        for (String variant : variants) {
            files.add(rulesOf("namespaces { default { " + variant + " }, x {} }"));
            files.add(rulesOf("namespaces.x { " + variant + " }, databases.3 { size-max = 1GiB, when-full = evict }"));
        }
        keepsUnlisted = true;
        for (Rules from : files) {
            for (Rules to : files) {
                current = from;
                wanted = to;
                textsOf(proceed().steps()).forEach(this::execute);
                assertEquals(List.of(), proceed().steps(), from + " to " + to);
                assertEquals(List.of(), proceed().mustBeEmpty());
            }
        }
    }

    private void execute(String change) {
        List<String> words = List.of(change.split(" ", -1));
        List<String> settings = words.subList(2, words.size());
        current = words.getFirst().equals("database")
                ? ClusterRules.withDatabase(current, words.get(1), settings)
                : ClusterRules.withNamespace(current, words.get(1), settings);
    }

    @Test
    void onlyChangesOfStorageNeedAnEmptyNamespace() {
        current = rulesOf("namespaces { p {}, q.protocol = raft, r.protocol = raft, s {} }");
        wanted = rulesOf("""
            namespaces {
              p { protocol = passive, write-quorum = 1 }, q { protocol = raft, together = off }
              r { protocol = raft, reads = stale }, s.protocol = paxos, t {}
            }\
            """);
        assertEquals(List.of("q", "s", "t"), proceed().mustBeEmpty());
    }

    @Test
    void assignsKeysToTheNamespacesThatWouldHideThem() {
        List<String> existing = List.of("default", "old");
        assertEquals("new", KeySearch.hidingNamespace("new:a:b", existing, List.of("new")));
        assertEquals("old", KeySearch.hidingNamespace("old:", existing, List.of("old")));
        assertEquals("default", KeySearch.hidingNamespace("old", existing, List.of("default")));
        assertEquals("default", KeySearch.hidingNamespace("other:a", existing, List.of("default")));
        assertNull(KeySearch.hidingNamespace("old:a", existing, List.of("default", "new")));
        assertNull(KeySearch.hidingNamespace("newer:a", existing, List.of("new")));
    }

    @Test
    void reportsAllRefusalsAndLetsNoNodeLeave() {
        current = rulesOf("namespaces.byhand { protocol = raft, together = off }");
        wanted = rulesOf("cluster.replicas = 2");
        partitions = 64;
        nodes = List.of("a");
        isBeforeRollout = true;
        assertRefused(
                "Set it to 256",
                "murmur plan replicas 2\n    murmur plan commit",
                "settings (protocol=raft together=off)",
                "--nodes names 1");
    }

    @Test
    void keepsUnlistedNamespacesOnRequest() {
        current = rulesOf("namespaces.byhand.sloppy = on");
        keepsUnlisted = true;
        assertSteps();
        assertTrue(proceed().notes().getFirst().contains("byhand"));
    }

    @Test
    void refusesToLowerALimitBelowThePresentSize() {
        long size = 3L << 30;
        sizes = new Sizes(
                List.of(new Sizes.Size("default", 1, size, null, 0, 0, 0, 0)),
                List.of(new Sizes.Size("1", 1, size, null, 0, 0, 0, 0)),
                0);
        current = rulesOf("namespaces.default.size-max = 8GiB");
        wanted = rulesOf("namespaces.default.size-max = 2GiB, databases.1.size-max = 1GiB");
        assertRefused("murmur plan namespace default size-max=2GiB", "murmur plan database 1 size-max=1GiB");
        wanted = rulesOf("namespaces.default.size-max = 4GiB");
        assertSteps("namespace default size-max=4GiB");
        current = rulesOf("namespaces.default.size-max = 1GiB");
        wanted = rulesOf("namespaces.default.size-max = 2GiB");
        assertSteps("namespace default size-max=2GiB");
    }

    @Test
    void refusesLimitOfADatabaseThatIsSwitchedOff() {
        hasDatabases = false;
        wanted = rulesOf("databases.1.size-max = 1GiB");
        assertRefused("only database 0");
    }

    @Test
    void refusesUnknownLeadersAndZonesOfUnknownNodes() {
        wanted = rulesOf("namespaces.default { protocol = raft, leaders = [west, a] }");
        isBeforeRollout = true;
        assertRefused("leaders names west");
        hasAllZones = false;
        assertSteps();
        hasAllZones = true;
        zones = Map.of("b", "west");
        assertSteps();
        zones = Map.of("b", "west", "x", "east");
        assertRefused("--zone names x");
    }

    @Test
    void beforeTheRolloutOnlySurplusNodesLeave() {
        isBeforeRollout = true;
        member("e", "waiting", true);
        nodes = List.of("a", "b", "c", "e");
        zones = Map.of("a", "west");
        wanted = rulesOf("namespaces.orders.protocol = raft");
        assertSteps("leave d");
        assertEquals(
                List.of("namespace orders protocol=raft"), textsOf(proceed().afterRollout()));

        member("d", "leaving", true);
        runs("leave d", false);
        assertWaits("2 of 8 moves");
        members.remove("d");
        running = null;
        assertSteps();
    }

    @Test
    void waitsForNewNodesAndThenForTheirShare() {
        nodes = List.of("a", "b", "c", "d", "e");
        assertWaits("not members yet: e");
        isBeforeRollout = true;
        assertSteps();
        isBeforeRollout = false;
        member("e", "active", true);
        runs("join e", false);
        assertWaits("join e");
        running = null;
        assertSteps();
    }

    @Test
    void letsNoNodeLeaveWhileAWantedOneIsMissing() {
        nodes = List.of("a", "b", "c", "dd");
        assertWaits("not members yet: dd");
        isBeforeRollout = true;
        assertWaits("not members yet: dd");
    }

    @Test
    void removesASurplusNodeThatIsDownOnlyIfItHasNoData() {
        nodes = List.of("a", "b", "c");
        member("d", "active", false);
        assertRefused("murmur plan leave d --lost");
        member("d", "waiting", false);
        assertSteps("leave d");
    }

    @Test
    void refusesWhileAWantedNodeLeaves() {
        member("d", "leaving", true);
        runs("leave d", false);
        assertRefused("murmur plan abort");
    }

    @Test
    void refusesToWorkBesideADraftOrAPausedPlan() {
        drafts("zone a west");
        zones = Map.of("a", "");
        assertRefused("drafted other changes: zone a west");
        zones = Map.of();
        wanted = rulesOf("namespaces.default.sloppy = on");
        isBeforeRollout = true;
        assertRefused("drafted other changes");
        draft = null;
        runs("balance", true);
        assertRefused("murmur plan resume");
    }

    @Test
    void waitsForPlansOfOthers() {
        runs("namespace default sloppy=on", false);
        assertWaits("namespace default sloppy=on");
        runs("replace d", false);
        wanted = rulesOf("namespaces.default.sloppy = on");
        assertWaits("replace d");
        isBeforeRollout = true;
        assertSteps();
    }

    @Test
    void changesNoQuorumSettingWhileAMemberIsDown() {
        member("b", "active", false);
        wanted = rulesOf("namespaces.default { size-max = 1GiB, expendable = on }");
        assertSteps("namespace default expendable=on size-max=1GiB");
        wanted = rulesOf("namespaces.default.sloppy = on");
        assertWaits("these are down: b");
    }

    @Test
    void checksAnEarlierReleaseAndWaitsForItsUpgrade() {
        isEarlierRelease = true;
        current = new Rules(3, "default{protocol=active} r{protocol=raft,together=on,commit=off}");
        wanted = rulesOf("namespaces { default.protocol = raft, r.size-max = 1GiB }");
        assertWaits("earlier release");
        isBeforeRollout = true;
        assertEquals(new Decision.Proceed(List.of(), List.of(), List.of("default"), List.of()), decide());
        nodes = List.of("a", "b", "c");
        assertRefused("The members are a, b, c, d");
    }
}
