package io.murmur.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.ClusterRules;
import io.murmur.server.http.status.PlanDocument;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Applies files to the rules of a cluster, step by step as the nodes would, and checks the rules at the end. Settings
/// are those below `murmur.namespaces`.
final class OmissionsTest {

    private static final String KEEP = "--keep-protections";
    private static final String FEED = "a { protocol = raft, changes = 24h, changes-max = 8GiB }";

    @TempDir
    private Path folder = Path.of("");

    private @Nullable Integer featureLevel = Feature.ownLevel();
    private Map<String, String> environment = Map.of();
    private Rules rules = new Rules(1, "");
    private final List<String> warnings = new ArrayList<>();
    private List<String> notes = List.of();

    private Goal goalOf(String settings, String... options) throws Exception {
        Path file = Files.writeString(folder.resolve("murmur.conf"), """
            murmur {
              node { name = a, data = data }
              cluster.nodes = ["a=127.0.0.1:7355", "b=127.0.0.1:2", "c=127.0.0.1:3"]
              namespaces { %s }
            }
            """.formatted(settings));
        return CommandLine.populateCommand(new ApplyOptions(), options).goal(file, environment);
    }

    private void start(String settings, String... options) throws Exception {
        rules = goalOf(settings, options).rules();
    }

    private Decision decide(Goal goal) {
        var plan = new PlanDocument(
                1,
                "id",
                7,
                true,
                rules.replicas(),
                List.of(),
                null,
                null,
                "",
                false,
                List.of(),
                rules.settings(),
                featureLevel,
                null);
        return Reconciler.decide(goal, new ClusterFacts(plan, rules, goal.partitions(), true, null, List.of()));
    }

    private void apply(String settings, String... options) throws Exception {
        Goal goal = goalOf(settings, options);
        for (int round = 0; round < 5; round++) {
            Decision decision = decide(goal);
            var proceed = assertInstanceOf(Decision.Proceed.class, decision, decision::toString);
            notes = proceed.notes();
            if (proceed.steps().isEmpty()) {
                return;
            }
            Step step = proceed.steps().getFirst();
            warnings.addAll(step.warnings());
            List<String> words = List.of(step.changes().getFirst().split(" ", -1));
            rules = switch (words.getFirst()) {
                case "replicas" -> ClusterRules.withReplicas(rules, words.get(1));
                case "database" -> ClusterRules.withDatabase(rules, words.get(1), words.subList(2, words.size()));
                default -> ClusterRules.withNamespace(rules, words.get(1), words.subList(2, words.size()));
            };
        }
        throw new AssertionError("the steps do not end: " + decide(goal));
    }

    /// Checks values of the namespace `a`, given as `key=value` with spaces between them.
    private void assertHas(String expected) {
        List<String> values =
                RuleChanges.pairs(SettingsText.parse(rules.settings()).getOrDefault("a", new TreeMap<>()));
        assertTrue(values.containsAll(List.of(expected.split(" ", -1))), values::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.protocol = raft | protocol=raft changes=suspended-24h changes-max=8GiB
        default { protocol = raft, changes = off }, a {} | changes=suspended-24h changes-max=8GiB
        a { protocol = raft, changes-max = 1GiB } | changes=suspended-24h changes-max=1GiB
        a {} | protocol=raft changes=suspended-24h changes-max=8GiB
        a { protocol = raft, changes = 24h } | changes=24h changes-max=8GiB
        a { protocol = raft, changes = 1h, changes-max = 1GiB } | changes=1h changes-max=1GiB
        a { protocol = raft, changes = off } | changes=off changes-max=1GiB
        a.protocol = paxos | protocol=paxos changes=off
        """)
    void onlyStatedSettingsTakeEntriesFromAFeed(String file, String expected) throws Exception {
        start(FEED);
        apply(file);
        assertHas(expected);
    }

    @Test
    void suspendedFeedReturnsWithItsSettingOrIsDeletedOnRequest() throws Exception {
        start(FEED);
        Rules on = rules;
        apply("a.protocol = raft");
        assertEquals(
                List.of("the namespace a will suspend its change feed, and delete it after 24h unless changes is set"
                        + " again"),
                warnings);
        Rules suspended = rules;
        apply("a.protocol = raft", KEEP);
        assertEquals(suspended, rules);
        apply(FEED);
        assertEquals(on, rules);
        assertEquals(1, warnings.size());

        rules = suspended;
        environment = Map.of("MURMUR_NAMESPACES_A_CHANGES", "off");
        apply("a.protocol = raft");
        assertHas("changes=off");
        assertEquals("the namespace a will delete its change feed", warnings.getLast());
    }

    @Test
    void feedStaysOnWhileAMemberCannotSuspendIt() throws Exception {
        start(FEED);
        for (Integer level : new Integer[] {null, Feature.SUSPENDED_FEEDS.level() - 1}) {
            featureLevel = level;
            apply("a.protocol = raft");
            assertHas("changes=24h changes-max=8GiB");
            assertTrue(notes.getFirst().contains("To delete it, set changes = off"), notes::toString);
        }
        Rules suspended = ClusterRules.withNamespace(rules, "a", List.of("changes=suspended-24h"));
        assertThrows(
                PlanRefused.class,
                () -> ClusterRules.requireSupport(suspended, feature -> feature != Feature.SUSPENDED_FEEDS));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "suspended",
                "suspended-",
                "suspended-0s",
                "suspended-367d",
                "suspended-999999999999d",
                "suspended-off"
            })
    void refusesInvalidSuspensions(String value) {
        assertThrows(BadSettings.class, () -> start("a { protocol = raft, changes = " + value + " }"));
    }

    @Test
    void namespaceThatTheFileLacksKeepsItsFeed() throws Exception {
        start(FEED);
        assertInstanceOf(Decision.Refuse.class, decide(goalOf("")));
        apply("", "--keep-unlisted");
        assertHas("changes=24h changes-max=8GiB");
    }

    /// Each row is applied with the option, which must change nothing in `a`, and then without it, which must warn.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a { write-quorum = 3, read-quorum = 3 } | a {}
        a { protocol = raft, changes = 24h, changes-max = 8GiB } | a.protocol = raft
        a { protocol = raft, together = off, changes = 24h, changes-max = 8GiB } | a {}
        a { protocol = raft, changes = 24h } | default.protocol = paxos, a {}
        a { protocol = raft, together = off } | a {}
        a.protocol = paxos | a {}
        a.write-quorum = 3 | default.protocol = passive, a {}
        a.read-quorum = 1 | default.protocol = passive, a.read-quorum = 1
        a.when-full = refuse | a {}
        a { protocol = raft, max-staleness = 1s } | a.protocol = raft
        a.protocol = raft | default { protocol = raft, reads = stale }, a {}
        a {} | default { durability = os, sloppy = on, conflict = last-writer, read-repair = async }, a {}
        """)
    void rollbackKeepsEachOmittedProtection(String present, String file) throws Exception {
        start(present);
        var before = SettingsText.parse(rules.settings()).get("a");
        apply(file, KEEP);
        assertEquals(before, SettingsText.parse(rules.settings()).get("a"));
        assertTrue(notes.stream().anyMatch(note -> note.startsWith("The namespace a keeps ")), notes::toString);
        assertFalse(warnings.toString().contains("namespace a "), warnings::toString);
        apply(file);
        assertTrue(warnings.toString().contains("namespace a "), warnings::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a { size-max = 1GiB, when-full = refuse } | when-full=refuse size-max=unlimited
        a.size-max = 1GiB | when-full=auto size-max=1GiB
        a { size-max = 1GiB, when-full = evict-expiring } | when-full=evict-expiring size-max=1GiB
        a { size-max = 1GiB, when-full = evict } | when-full=auto size-max=unlimited
        """)
    void rollbackExposesNoKeyToTheEvictionOfADatabase(String present, String expected) throws Exception {
        String cache = " }, databases { 1 { size-max = 1GiB, when-full = evict }";
        start(present + cache);
        apply("a {}" + cache, KEEP);
        assertHas(expected);
        assertEquals(List.of(), warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a { write-quorum = 3, read-quorum = 3 } | a.write-quorum = majority | write-quorum=2 read-quorum=3 | true
        a.write-quorum = 3 | a.protocol = passive | protocol=passive write-quorum=1 | true
        a.when-full = refuse | a.when-full = auto | when-full=auto | true
        a { protocol = raft, changes = 1h, changes-max = 8GiB } | a { protocol = raft, changes = off } | changes=off changes-max=1GiB | true
        a {} | a.expendable = on | expendable=on | true
        a {} | a.conditions = best-effort | conditions=best-effort | true
        a { durability = os, write-quorum = 1, size-max = 1GiB } | a {} | durability=fsync write-quorum=2 size-max=unlimited | false
        """)
    void rollbackAppliesStatedSettingsAndHarmlessDefaults(String present, String file, String expected, boolean warns)
            throws Exception {
        start(present);
        apply(file, KEEP);
        assertHas(expected);
        assertEquals(warns, !warnings.isEmpty(), warnings::toString);
    }

    @Test
    void rollbackKeepsTheLargerNumberOfReplicasWithItsQuorums() throws Exception {
        start("a.write-quorum = 3", "--replicas=5");
        assertInstanceOf(Decision.Refuse.class, decide(goalOf("a {}")));
        apply("a {}", KEEP);
        assertEquals(5, rules.replicas());
        assertHas("write-quorum=5 read-quorum=3");
        assertInstanceOf(Decision.Refuse.class, decide(goalOf("a {}", KEEP, "--nodes=a,b,c")));
        apply("a {}", KEEP, "--replicas=7");
        assertHas("write-quorum=7 read-quorum=4");
    }
}
