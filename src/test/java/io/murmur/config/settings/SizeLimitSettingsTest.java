package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.WhenFull;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.config.BadSettings;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `size-max` and `when-full` in configuration files, in epochs and in plans.
final class SizeLimitSettingsTest {

    private static final long GIB = 1L << 30;
    private static final Viewpoint VIEWPOINT = new Viewpoint(_ -> true, _ -> false, Map.of(), 0);
    private static final String LIMITED = """
        murmur.namespaces {
          default { protocol = raft, size-max = 8 GiB, when-full = evict-expiring }
          cache { protocol = passive, size-max = 2 GiB, when-full = evict }
          jobs { when-full = refuse }
          plain { protocol = paxos }
        }
        murmur.databases { 0.size-max = 3GB, 15 { size-max = 1G, when-full = evict } }
        """;

    private static FormedCluster formed(String configuration) throws BadSettings {
        return FormedCluster.firstEpoch(
                new ClusterId(0, 1),
                Configurations.read(configuration).cluster().terms(),
                List.of(
                        new FormedCluster.Member("a", new NodeId(1)),
                        new FormedCluster.Member("b", new NodeId(2)),
                        new FormedCluster.Member("c", new NodeId(3))));
    }

    private static Rules namespace(Rules rules, String name, String settings) {
        return ClusterRules.withNamespace(rules, name, List.of(settings.split(" ", -1)));
    }

    private static Rules database(Rules rules, String number, String settings) {
        return ClusterRules.withDatabase(rules, number, List.of(settings.split(" ", -1)));
    }

    private static FormedCluster commit(FormedCluster epoch, Planning.Change change) {
        return Orders.commit(Orders.draft(epoch, VIEWPOINT, List.of(change)), VIEWPOINT);
    }

    private static FormedCluster commit(FormedCluster epoch, Rules rules) {
        return commit(epoch, new Planning.Change(Planning.Kind.DATABASE, "1", "", rules));
    }

    private static List<SizeLimit> limitsOf(Namespaces namespaces) {
        return namespaces.all().stream().map(Namespace::limit).toList();
    }

    private static void assertRefused(String reason, Executable change) {
        String message = String.valueOf(assertThrows(PlanRefused.class, change).getMessage());
        assertTrue(message.contains(reason), message);
    }

    @Test
    void storesLimitsInTheEpochAndInheritsNone() throws BadSettings {
        Namespaces agreed = ClusterRules.effectiveNamespaces(
                FormedCluster.decode(formed(LIMITED).encode()));
        assertEquals(
                List.of(
                        new SizeLimit(8 * GIB, WhenFull.EVICT_EXPIRING),
                        new SizeLimit(2 * GIB, WhenFull.EVICT),
                        new SizeLimit(0, WhenFull.REFUSE),
                        SizeLimit.NONE),
                limitsOf(agreed));
        assertEquals(new SizeLimit(3_000_000_000L, WhenFull.AUTO), agreed.limitOfDatabase(0));
        assertEquals(SizeLimit.NONE, agreed.limitOfDatabase(1));
        assertEquals(new SizeLimit(GIB, WhenFull.EVICT), agreed.limitOfDatabase(15));
        assertTrue(formed(LIMITED).terms().hasDatabases());
        Rules added = namespace(formed(LIMITED).rules(), "added", "protocol=raft");
        assertEquals(SizeLimit.NONE, limitsOf(ClusterRules.read(added)).getLast());
        assertEquals(agreed.databaseLimits(), ClusterRules.read(added).databaseLimits());
    }

    @Test
    void removingAllLimitsRestoresTheTextOfEarlierVersions() throws BadSettings {
        String earlier = "default{write-owners=2,read-owners=2,conflict=siblings,durability=fsync}";
        assertEquals(earlier + SettingsText.WITH_DATABASES, formed("").rules().settings());
        for (Rules rules : List.of(formed("").rules(), new Rules(3, earlier))) {
            String limit = "size-max=1GiB when-full=evict";
            Rules limited = database(namespace(rules, "default", limit), "0", limit);
            assertTrue(rules.differsOnlyInLimits(limited));
            assertEquals(
                    rules, database(namespace(limited, "default", "size-max=unlimited"), "0", "size-max=unlimited"));
        }
    }

    @Test
    void namespaceKeepsRefusingWhenItsLimitIsRemoved() throws BadSettings {
        Rules limited = namespace(formed(LIMITED).rules(), "plain", "size-max=1GiB when-full=refuse");
        assertEquals(
                new SizeLimit(0, WhenFull.REFUSE),
                limitsOf(ClusterRules.read(namespace(limited, "plain", "size-max=unlimited")))
                        .getLast());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        namespaces.c.size-max = 2048 | A number without a unit counts bytes
        namespaces.c.size-max = 0 | must be unlimited or a size
        namespaces.c.size-max = -1 GiB | must be unlimited or a size
        namespaces.c.size-max = 99999 EiB | must be unlimited or a size
        namespaces.c { size-max = 2gb, when-full = evict } | such as 512MiB or 2GiB
        namespaces.c.when-full = evict | is evict, which needs a limit
        namespaces.c { size-max = 1 GiB, when-full = allkeys-lru } | allkeys-lru, use evict
        namespaces.c { size-max = 1 GiB, when-full = volatile-ttl } | volatile-ttl, use evict-expiring
        namespaces.c.maxmemory = 1 GiB | did you mean murmur.namespaces.c.size-max?
        maxmemory-policy = noeviction | set when-full in murmur.namespaces.NAME
        databases.16.size-max = 1 GiB | murmur.databases.16 is not a database
        databases.1.when-full = refuse | is refuse, which needs a limit
        databases.1.protocol = raft | murmur.databases.1.protocol is not a Murmur setting
        """)
    void explainsBadSetting(String setting, String expected) {
        List<String> problems = Configurations.problemsOf("murmur." + setting);
        assertEquals(1, problems.size(), problems::toString);
        assertTrue(problems.getFirst().contains(expected), problems::toString);
    }

    @Test
    void explainsBadPlan() throws BadSettings {
        Rules rules = formed("").rules();
        assertRefused("the numbers 0 to 15", () -> database(rules, "16", "size-max=1GiB"));
        assertRefused("the keys are size-max, when-full", () -> database(rules, "1", "protocol=raft"));
        assertRefused("instead of maxmemory, use size-max", () -> namespace(rules, "default", "maxmemory=1GiB"));
        assertRefused("without a space", () -> database(rules, "1", "size-max=1 GiB"));
        assertRefused("needs a limit", () -> namespace(rules, "default", "when-full=evict"));
    }

    @Test
    void limitsNeedSupportOfAllMembers() throws BadSettings {
        Rules rules = formed("").rules();
        CommonFeatures earlier = feature -> feature != Feature.SIZE_LIMITS;
        CommonFeatures oneDatabase = feature -> feature != Feature.DATABASES;
        Rules first = database(rules, "0", "size-max=1GiB");
        ClusterRules.requireSupport(rules, earlier);
        ClusterRules.requireSupport(first, oneDatabase);
        assertRefused("supports size limits", () -> ClusterRules.requireSupport(first, earlier));
        assertRefused(
                "supports size limits",
                () -> ClusterRules.requireSupport(namespace(rules, "default", "when-full=refuse"), earlier));
        assertRefused(
                "only database 0",
                () -> ClusterRules.requireSupport(database(rules, "1", "size-max=1GiB"), oneDatabase));
    }

    @Test
    void limitTakesEffectWithTheCommitAndNoMemberMustCatchUp() throws BadSettings {
        FormedCluster first = formed(LIMITED);
        Rules rules = namespace(first.rules(), "cache", "size-max=1GiB");
        FormedCluster next = commit(first, rules);
        assertEquals(rules, next.rules());
        assertNull(next.nextRules());
        assertEquals(List.of(), Objects.requireNonNull(next.planning().plan()).awaited());
        assertTrue(next.partitionMap().replicaSets().stream().allMatch(set -> set.epoch() == first.epoch()));
    }

    @Test
    void limitChangesBesideAPlanThatMovesReplicas() throws BadSettings {
        FormedCluster moving = commit(formed(LIMITED), new Planning.Change(Planning.Kind.BALANCE, "", ""));
        Rules rules = database(moving.rules(), "1", "size-max=1GiB");
        FormedCluster next = commit(moving, rules);
        assertEquals(rules, next.rules());
        assertEquals(
                Objects.requireNonNull(moving.planning().plan()).withRules(rules),
                next.planning().plan());
        assertEquals(rules, Orders.abort(next, VIEWPOINT).rules());
        Rules quorums = namespace(moving.rules(), "cache", "size-max=1GiB read-quorum=2");
        assertRefused("no other plan runs", () -> commit(moving, quorums));
    }

    @Test
    void limitsStayWhileAPlanChangesOtherRules() throws BadSettings {
        FormedCluster first = formed(LIMITED);
        FormedCluster changing = commit(first, namespace(first.rules(), "cache", "size-max=1GiB read-quorum=2"));
        Namespaces before = ClusterRules.effectiveNamespaces(first);
        Namespaces during = ClusterRules.effectiveNamespaces(changing);
        assertEquals(limitsOf(before), limitsOf(during));
        assertEquals(before.databaseLimits(), during.databaseLimits());
        assertFalse(Orders.mayChangeDuringPlan(changing, database(first.rules(), "1", "size-max=1GiB")));
    }

    @Test
    void reportsLimitsThatDifferFromTheEpoch() throws BadSettings {
        ClusterTerms edited = formed(
                        LIMITED + "murmur { databases.2.size-max = 1 GiB, namespaces.cache.size-max = 4G }")
                .terms();
        assertEquals(
                List.of(
                        "murmur.namespaces.cache.size-max is 4GiB in this node's configuration, but stays 2GiB, the"
                                + " value that the cluster has agreed on",
                        "murmur.databases.2.size-max is 1GiB in this node's configuration, but stays unlimited, the"
                                + " value that the cluster has agreed on"),
                AgreedSettings.of(edited, "a", formed(LIMITED)).overruled());
        assertTrue(String.valueOf(edited.differenceTo(formed(LIMITED).terms(), "on b"))
                .contains("murmur.databases.2.size-max is 1GiB here, but unlimited on b"));
    }
}
