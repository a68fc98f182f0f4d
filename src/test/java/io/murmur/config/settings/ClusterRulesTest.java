package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.bootstrap.durable.LeaderPlacement;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.bootstrap.durable.StoredFunctions;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.config.BadSettings;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// Tests changes to the number of replicas and to namespaces.
final class ClusterRulesTest {

    private final ClusterTerms terms;
    private final Rules rules;

    ClusterRulesTest() throws BadSettings {
        terms = Configurations.read("""
            murmur.namespaces {
              all { write-quorum = 3, read-quorum = 1 }
              cache { protocol = passive, write-quorum = 1, read-quorum = 1 }
              orders.protocol = raft
            }
            """).cluster().terms();
        rules = new Rules(terms.replicas(), terms.settings());
    }

    /// Returns the namespaces that nodes use while a plan changes the rules from `before` to `after`.
    private Namespaces inForce(Rules before, Rules after) throws BadSettings {
        FormedCluster first = FormedCluster.firstEpoch(
                new ClusterId(0, 1),
                terms,
                List.of(
                        new FormedCluster.Member("a", new NodeId(1)),
                        new FormedCluster.Member("b", new NodeId(2)),
                        new FormedCluster.Member("c", new NodeId(3))));
        var plan = new Planning.Plan(List.of(), first.partitionMap(), after, List.of(), 0, 0, false, null);
        return ClusterRules.effectiveNamespaces(new FormedCluster(
                first.cluster(),
                terms,
                first.members(),
                first.partitionMap(),
                before,
                first.stewards(),
                List.of(),
                new Planning(List.of(), plan, ""),
                LeaderPlacement.NONE,
                StoredFunctions.NONE,
                Links.NONE));
    }

    /// Returns each namespace with its W and R, as text.
    private String quorums(Rules before, Rules after) throws BadSettings {
        return inForce(before, after).all().stream()
                .map(one -> one.name() + " " + one.writeQuorum() + "/" + one.readQuorum())
                .collect(Collectors.joining(", "));
    }

    private String quorums(Rules settled) throws BadSettings {
        return quorums(settled, settled);
    }

    private Rules with(String name, String... settings) {
        return ClusterRules.withNamespace(rules, name, List.of(settings));
    }

    private static void assertRefused(String reason, Executable change) {
        String said = String.valueOf(assertThrows(PlanRefused.class, change).getMessage());
        assertTrue(said.contains(reason), said);
    }

    @Test
    void keepsQuorumsThatWereAMajorityOrAllOrOne() throws BadSettings {
        Rules five = ClusterRules.withReplicas(rules, "5");
        assertEquals("default 3/3, all 5/1, cache 1/1, orders 3/3", quorums(five));
        assertEquals("default 1/1, all 1/1, cache 1/1, orders 1/1", quorums(ClusterRules.withReplicas(rules, "1")));
        assertEquals(rules, ClusterRules.withReplicas(five, "3"));
    }

    @Test
    void rejectsInvalidReplicaCount() {
        for (String number : List.of("0", "65", "-1", "three", "", "99999999999")) {
            assertRefused("a whole number from 1 to 64", () -> ClusterRules.withReplicas(rules, number));
        }
        assertEquals(rules, ClusterRules.withReplicas(rules, "3"));
    }

    @Test
    void usesLargerQuorumsWhileRulesChange() throws BadSettings {
        Rules turned = with("all", "write-quorum=1", "read-quorum=3");
        assertEquals("default 2/2, all 3/3, cache 1/1, orders 2/2", quorums(rules, turned));
        assertEquals("default 2/2, all 1/3, cache 1/1, orders 2/2", quorums(turned));
        Rules five = ClusterRules.withReplicas(rules, "5");
        assertEquals(quorums(five), quorums(rules, five));
        assertEquals(quorums(five), quorums(five, rules));
    }

    @Test
    void countsWitnessesByTheOldAndTheNewRules() throws BadSettings {
        assertEquals(2, inForce(rules, rules).operationSourcesAt(0, 3));
        Rules weak = with("default", "write-quorum=1", "read-quorum=3");
        assertEquals(3, inForce(rules, weak).witnessesDuringPlan(Key.of("k"), 3));
        assertEquals(3, inForce(weak, rules).witnessesDuringPlan(Key.of("k"), 3));
        assertEquals(2, inForce(rules, with("accounts", "protocol=raft")).witnessesDuringPlan(Key.of("k"), 3));
        assertEquals(2, inForce(rules, ClusterRules.withReplicas(rules, "4")).witnessesDuringPlan(Key.of("k"), 3));
        assertEquals(
                3, inForce(rules, ClusterRules.withReplicas(rules, "4")).witnessesDuringPlan(Key.of("cache:k"), 3));
    }

    @Test
    void countsHoldersByTheSmallerWriteQuorum() throws BadSettings {
        Rules five = ClusterRules.withReplicas(rules, "5");
        assertEquals(2, inForce(rules, five).holdersOf(Key.of("k")));
        assertEquals(2, inForce(five, rules).holdersOf(Key.of("k")));
        assertEquals(3, inForce(rules, five).holdersOf(Key.of("all:k")));
        assertEquals(3, ClusterRules.read(five).holdersOf(Key.of("k")));
    }

    /// Two of the three replicas that had a write may have left. The plan back after an abort looks like a growth.
    @Test
    void needsAllWitnessesThatRemainOfFiveReplicas() throws BadSettings {
        Rules five = ClusterRules.withReplicas(rules, "5");
        assertEquals(3, inForce(five, rules).witnessesDuringPlan(Key.of("k"), 3));
        assertEquals(3, inForce(rules, five).witnessesDuringPlan(Key.of("k"), 3));
        assertEquals(3, inForce(five, rules).witnessesDuringPlan(Key.of("k"), 5));
    }

    @Test
    void copiesOperationIdsFromAllOtherReplicasUnlessAQuorumIsOne() throws BadSettings {
        Rules five = ClusterRules.withReplicas(rules, "5");
        assertEquals(2, inForce(rules, five).operationSourcesAt(0, 3));
        assertEquals(2, inForce(five, rules).operationSourcesAt(0, 3));
        assertEquals(3, inForce(five, rules).operationSourcesAt(0, 4));
        assertEquals(3, inForce(five, rules).operationSourcesAt(0, 5));
        Rules weak = with("default", "write-quorum=1", "read-quorum=3");
        assertEquals(3, inForce(weak, rules).operationSourcesAt(0, 3));
    }

    /// The partitions of `raft` namespaces are numbered in this order.
    @Test
    void appendsNewNamespaceRegardlessOfName() throws BadSettings {
        Rules added = with("accounts", "protocol=raft");
        assertEquals("default 2/2, all 3/1, cache 1/1, orders 2/2, accounts 2/2", quorums(added));
        assertEquals(
                SettingsText.namesIn(added.settings()),
                SettingsText.namesIn(ClusterRules.withReplicas(added, "2").settings()));
        assertTrue(added.settings().endsWith(SettingsText.WITH_DATABASES));
    }

    @Test
    void reservesTheKeysOfANamespaceUntilItIsAdded() throws BadSettings {
        Rules added = with("accounts", "protocol=raft");
        assertEquals(quorums(rules), quorums(rules, added));
        assertTrue(inForce(rules, added).isReserved(Key.of("accounts:1")));
        assertFalse(inForce(rules, added).isReserved(Key.of("accounts2:1")));
        assertFalse(inForce(added, added).isReserved(Key.of("accounts:1")));
    }

    @Test
    void givesANamespaceTheQuorumsOfItsNewProtocol() throws BadSettings {
        assertTrue(quorums(with("all", "protocol=passive")).contains("all 1/1"));
        assertTrue(quorums(with("cache", "protocol=active")).contains("cache 2/2"));
    }

    @Test
    void warnsOfQuorumsThatDoNotOverlap() {
        List<String> warnings = new ArrayList<>(ClusterRules.warningsOf(with("default", "read-quorum=1")));
        warnings.removeAll(ClusterRules.warningsOf(rules));
        assertTrue(warnings.toString().contains("murmur.namespaces.default"), warnings::toString);
    }

    @Test
    void reservesTheKeysOfANamespaceWhileTheirStorageChanges() throws BadSettings {
        assertEquals("all:1", reserved(with("all", "protocol=raft")));
        assertEquals("orders:1", reserved(with("orders", "protocol=active")));
        assertEquals("orders:1", reserved(with("orders", "together=off")));
        assertEquals("plain other:1", reserved(with("default", "protocol=raft")));
        assertEquals("", reserved(with("all", "protocol=passive")));
        assertEquals(rules, with("orders", "protocol=raft"));
        assertRefused("no meaning with protocol = raft", () -> with("orders", "conflict=last-writer"));
    }

    private String reserved(Rules after) throws BadSettings {
        Namespaces changing = inForce(rules, after);
        return Stream.of("plain", "other:1", "all:1", "cache:1", "orders:1")
                .filter(key -> changing.isReserved(Key.of(key)))
                .collect(Collectors.joining(" "));
    }

    /// These group numbers identify the logs and rows on disk.
    @Test
    void keepsRaftGroupsOfOtherNamespacesAndNeverReusesGroupNumbers() throws BadSettings {
        Rules led = with("default", "protocol=raft");
        assertEquals(List.of(0, 1, 2, 3), groupRanges(rules, led));
        assertEquals(List.of(4, 1, 2, 3), groupRanges(led, led));
        Rules back = ClusterRules.withNamespace(led, "default", List.of("protocol=active"));
        assertEquals(List.of(4, 1, 2, 3), groupRanges(led, back));
        Rules added = ClusterRules.withNamespace(back, "jobs", List.of("protocol=raft"));
        Rules again =
                ClusterRules.withReplicas(ClusterRules.withNamespace(added, "default", List.of("protocol=raft")), "2");
        assertEquals(List.of(7, 1, 2, 3, 6), groupRanges(again, again));
    }

    @Test
    void addsANamespaceInAFormThatTheReleasedVersionReads() {
        assertFalse(with("jobs", "protocol=raft").settings().contains(SettingsText.GROUP_RANGE));
    }

    private List<Integer> groupRanges(Rules before, Rules after) throws BadSettings {
        Namespaces namespaces = inForce(before, after);
        return IntStream.range(0, namespaces.all().size())
                .mapToObj(namespaces::groupRangeAt)
                .toList();
    }

    @Test
    void switchesTheCommitProtocolWithoutTouchingKeysOrGroups() throws BadSettings {
        Rules spread = with("bank", "protocol=raft", "together=off");
        Rules committing = ClusterRules.withNamespace(spread, "bank", List.of("commit=three-phase"));
        assertFalse(spread.settings().contains("commit"));
        assertFalse(inForce(spread, committing).hasReserved());
        assertEquals(groupRanges(spread, spread), groupRanges(committing, committing));
        assertEquals(
                CommitProtocol.OFF,
                inForce(spread, committing).of(Key.of("bank:1")).commit());
        assertEquals(
                CommitProtocol.THREE_PHASE,
                inForce(committing, committing).of(Key.of("bank:1")).commit());
        assertEquals(spread, ClusterRules.withNamespace(committing, "bank", List.of("commit=off")));
    }

    @Test
    void keepsACommitProtocolOnlyInSpreadRaftNamespaces() {
        assertRefused("with together = on", () -> with("orders", "commit=two-phase"));
        assertRefused("but the protocol is active", () -> with("all", "commit=two-phase"));
        assertRefused("but the protocol is paxos", () -> with("new", "protocol=paxos", "commit=two-phase"));
        assertRefused("one of off, two-phase, three-phase", () -> with("orders", "together=off", "commit=on"));
        Rules committing = with("orders", "together=off", "commit=two-phase");
        for (String change : List.of("together=on", "protocol=paxos", "protocol=active")) {
            assertFalse(
                    ClusterRules.withNamespace(committing, "orders", List.of(change))
                            .settings()
                            .contains("commit"),
                    change);
        }
    }

    @Test
    void inheritsACommitProtocolOnlyWhereItApplies() throws BadSettings {
        Namespaces read = Configurations.read("""
            murmur.namespaces {
              default { protocol = raft, together = off, commit = three-phase }
              a {}
              b.together = on
              c.protocol = paxos
              d.protocol = active
              e.commit = off
            }
            """).namespaces();
        assertEquals(
                List.of("three-phase", "three-phase", "off", "off", "off", "off"),
                read.all().stream().map(one -> one.commit().settingName()).toList());
        BadSettings refused =
                assertThrows(BadSettings.class, () -> Configurations.read("murmur.namespaces.a.commit = two-phase"));
        assertTrue(refused.problems().toString().contains("a.commit is two-phase, which needs protocol = raft"));
    }

    @Test
    void storesPaxosKeysInGroupsOfTheirOwn() throws BadSettings {
        Rules paxos = with("orders", "protocol=paxos");
        assertEquals("orders:1", reserved(paxos));
        assertEquals(List.of(0, 1, 2, 4), groupRanges(paxos, paxos));
        assertEquals(Namespace.paxos("orders", 2), inForce(paxos, paxos).of(Key.of("orders:1")));
        assertRefused("no meaning with protocol = paxos", () -> with("orders", "protocol=paxos", "together=off"));
        assertRefused("no meaning with protocol = paxos", () -> with("new", "protocol=paxos", "together=on"));
    }

    @Test
    void refusesRulesThatAnOlderMemberCouldNotRead() {
        CommonFeatures older = feature -> feature.isAvailableAt(5);
        Rules paxos = with("new", "protocol=paxos");
        Rules committing = with("orders", "together=off", "commit=two-phase");
        assertRefused("supports protocol = paxos", () -> ClusterRules.requireSupport(paxos, older));
        assertRefused("supports commit = two-phase", () -> ClusterRules.requireSupport(committing, older));
        ClusterRules.requireSupport(with("orders", "together=off"), older);
        ClusterRules.requireSupport(paxos, CommonFeatures.ALL);
        ClusterRules.requireSupport(committing, CommonFeatures.ALL);
    }

    @Test
    void rejectsSettingsThatAreInvalidInConfigurationFile() {
        assertRefused("KEY=VALUE", () -> with("all", "write-quorum"));
        assertRefused("the keys are", () -> with("all", "colour=red"));
        assertRefused("write-quorum", () -> with("all", "write-quorum=4"));
        assertRefused("protocol", () -> with("new", "protocol=chain"));
        for (String name : List.of("", ":", "a b", "a{b", "a:b", "n".repeat(300))) {
            assertThrows(PlanRefused.class, () -> with(name), name);
        }
    }

    @Test
    void conditionsChangeOnlyWhenThePlanEnds() throws BadSettings {
        Rules allowed = with("default", "conditions=best-effort");
        assertFalse(inForce(rules, allowed).defaultNamespace().hasBestEffortConditions());
        assertTrue(inForce(allowed, rules).defaultNamespace().hasBestEffortConditions());
    }

    @Test
    void expendableIsStoredOnlyIfSetAndIsNotInherited() throws BadSettings {
        assertFalse(rules.settings().contains("expendable"));
        Rules marked = ClusterRules.withNamespace(rules, "default", List.of("expendable=on"));
        assertTrue(rules.differsOnlyInLimits(marked));
        assertEquals(rules, ClusterRules.withNamespace(marked, "default", List.of("expendable=off")));
        assertEquals(
                List.of("default"),
                expendableIn(
                        ClusterRules.withNamespace(marked, "new", List.of()).settings()));
        assertEquals(
                List.of("default"),
                expendableIn(ClusterRules.withReplicas(marked, "5").settings()));
        assertEquals(
                List.of(),
                expendableIn(ClusterRules.withNamespace(marked, "default", List.of("protocol=raft"))
                        .settings()));
        assertEquals(
                List.of("default"),
                expendableIn(Configurations.read("murmur.namespaces { default.expendable = on, other {} }")
                        .cluster()
                        .terms()
                        .settings()));
        assertRefused("expendable has no meaning", () -> with("orders", "expendable=on"));
        assertRefused(
                "supports the setting expendable",
                () -> ClusterRules.requireSupport(marked, feature -> feature.isAvailableAt(14)));
    }

    private static List<String> expendableIn(String settings) {
        return SettingsText.namesIn(settings).stream()
                .filter(name ->
                        SettingsText.isExpendable(SettingsText.parse(settings).get(name)))
                .toList();
    }

    @Test
    void keepsTheGroupsOfOtherNamespacesWhenOneIsRemoved() throws BadSettings {
        Rules removed = ClusterRules.withoutNamespace(rules, "all");
        assertTrue(removed.settings().endsWith(",group-range=3,home-index=3} :{databases=16}"), removed.settings());
        assertEquals("all", inForce(rules, removed).reserved());
        assertEquals(ClusterRules.read(rules).all(), inForce(rules, removed).all());
    }

    @Test
    void remembersTheRangeOfARemovedNamespaceUntilAHigherOneIsUsed() {
        Rules removed = ClusterRules.withReplicas(ClusterRules.withoutNamespace(rules, "orders"), "5");
        assertTrue(removed.settings().endsWith("} :removed{group-range=3} :{databases=16}"), removed.settings());
        String added = ClusterRules.withNamespace(removed, "orders", List.of("protocol=raft"))
                .settings();
        assertTrue(added.endsWith(",group-range=4} :{databases=16}"), added);
    }

    @Test
    void removesNeitherDefaultNorAnUnknownNamespace() {
        assertThrows(PlanRefused.class, () -> ClusterRules.withoutNamespace(rules, "default"));
        assertEquals(
                "there is no namespace order; the namespaces are default, all, cache, orders",
                assertThrows(PlanRefused.class, () -> ClusterRules.withoutNamespace(rules, "order"))
                        .getMessage());
    }
}
