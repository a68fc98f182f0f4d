package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.namespace.Locality;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.config.BadSettings;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the settings `leaders`, `reads` and `max-staleness` in files and plans.
final class LocalitySettingsTest {

    private static final String RAFT = "murmur.namespaces.default.protocol = raft\n";
    private static final String ALL_SET =
            RAFT + "murmur.namespaces.default { leaders = [east, b], reads = stale, max-staleness = 2 s }\n";
    private static final Locality SET = new Locality(List.of("east", "b"), true, 2_000);

    private static ClusterTerms termsOf(String configuration) throws BadSettings {
        return Configurations.read(configuration).cluster().terms();
    }

    private static Rules rulesOf(String configuration) throws BadSettings {
        return new Rules(3, termsOf(configuration).settings());
    }

    private static Rules changed(Rules rules, String... settings) {
        return ClusterRules.withNamespace(rules, "default", List.of(settings));
    }

    private static List<Locality> localitiesOf(Namespaces namespaces) {
        return namespaces.all().stream().map(Namespace::locality).toList();
    }

    @Test
    void inheritsEachSettingOnlyWhereItAppliesAndStoresItInTheEpoch() throws BadSettings {
        NodeSettings settings = Configurations.read(
                ALL_SET + "murmur.namespaces { a {}, b.protocol = paxos, c.protocol = active, d.leaders = [] }");
        FormedCluster formed = FormedCluster.firstEpoch(
                new ClusterId(0, 1),
                settings.cluster().terms(),
                List.of(
                        new FormedCluster.Member("a", new NodeId(1)),
                        new FormedCluster.Member("b", new NodeId(2)),
                        new FormedCluster.Member("c", new NodeId(3))));

        List<Locality> expected = List.of(
                SET,
                SET,
                new Locality(SET.leaders(), false, 0),
                Locality.DEFAULT,
                new Locality(List.of(), true, 2_000));
        assertEquals(expected, localitiesOf(settings.namespaces()));
        assertEquals(expected, localitiesOf(ClusterRules.effectiveNamespaces(FormedCluster.decode(formed.encode()))));
    }

    @Test
    void storesOnlySettingsThatDifferFromTheirDefaults() throws BadSettings {
        String released = "default{write-owners=2,read-owners=2,conflict=siblings,durability=fsync,protocol=raft";
        assertEquals(released + "}" + SettingsText.WITH_DATABASES, rulesOf(RAFT).settings());
        assertEquals(
                released + ",leaders=east+b,reads=stale,max-staleness=2000ms}" + SettingsText.WITH_DATABASES,
                rulesOf(ALL_SET).settings());
    }

    @Test
    void showsFoundersThatTheirLeadersDiffer() throws BadSettings {
        String difference = String.valueOf(termsOf(ALL_SET).differenceTo(termsOf(RAFT), "on node c"));
        assertTrue(difference.contains("default.leaders is [east,b] here, but [] on node c"), difference);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol = active, leaders = [a] | x.leaders needs protocol = raft or paxos, but the protocol is act",
                "protocol = paxos, reads = stale | x.reads needs protocol = raft, but the protocol is paxos",
                "protocol = active, max-staleness = 1 s | x.max-staleness needs protocol = raft",
                "leaders = a | different zones or node names",
                "leaders = [a, a] | different zones or node names",
                "leaders = [\"a+b\"] | different zones or node names",
                "leaders = [\"\"] | different zones or node names",
                "reads = local | one of linearizable, stale",
                "max-staleness = 0 | unbounded or a duration from 1 ms",
                "max-staleness = 2 d | unbounded or a duration from 1 ms to 1 day",
                "max-staleness = soon | unbounded or a duration from 1 ms"
            })
    void explainsAnInvalidSetting(String settings, String expected) {
        String problems = Configurations.problemsOf(RAFT + "murmur.namespaces.x { " + settings + " }")
                .toString();
        assertTrue(problems.contains(expected), problems);
    }

    @Test
    void warnsOfABoundWithoutStaleReads() throws BadSettings {
        assertEquals(
                List.of("murmur.namespaces.default: max-staleness has no effect, since reads is linearizable"),
                ClusterRules.warningsOf(changed(rulesOf(RAFT), "max-staleness=2s")));
        assertEquals(List.of(), ClusterRules.warningsOf(rulesOf(ALL_SET)));
    }

    @Test
    void plansTheSameRulesAsAFileGives() throws BadSettings {
        Rules plain = rulesOf(RAFT);
        Rules set = changed(plain, "leaders=east,b", "reads=stale", "max-staleness=2s");
        assertEquals(rulesOf(ALL_SET), set);
        assertEquals(set, changed(set, "leaders=[east, b]"));
        assertEquals(plain, changed(set, "leaders=[]", "reads=linearizable", "max-staleness=unbounded"));
        assertEquals(changed(set, "leaders=[]"), changed(set, "leaders="));
        assertEquals(set, ClusterRules.withReplicas(ClusterRules.withReplicas(set, "5"), "3"));
        assertNull(plain.storedDifferentlyBy(set));
        assertTrue(plain.mayChangeAtOnceTo(changed(plain, "leaders=a")));
        assertFalse(plain.mayChangeAtOnceTo(set));
    }

    @Test
    void dropsTheSettingsThatANewProtocolLacksButRefusesGivenOnes() throws BadSettings {
        Rules set = rulesOf(ALL_SET);
        assertTrue(changed(set, "protocol=paxos").settings().contains("protocol=paxos,leaders=east+b,group-range"));
        assertFalse(changed(set, "protocol=active").settings().contains("leaders"));
        assertThrows(PlanRefused.class, () -> changed(set, "protocol=paxos", "reads=stale"));
        assertThrows(PlanRefused.class, () -> changed(set, "leaders=a,,b"));
        assertThrows(PlanRefused.class, () -> changed(set, "leaders=a}b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"leaders=a", "reads=stale", "max-staleness=1s"})
    void refusesASettingThatAnOlderMemberCouldNotRead(String setting) throws BadSettings {
        CommonFeatures older = feature -> feature.isAvailableAt(10);
        Rules rules = changed(rulesOf(RAFT), setting);
        assertThrows(PlanRefused.class, () -> ClusterRules.requireSupport(rules, older));
        ClusterRules.requireSupport(rules, CommonFeatures.ALL);
        ClusterRules.requireSupport(rulesOf(RAFT), older);
    }
}
