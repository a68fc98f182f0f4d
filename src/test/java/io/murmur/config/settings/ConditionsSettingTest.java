package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.config.BadSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the setting `conditions` in configuration files and in plans.
final class ConditionsSettingTest {

    private static final String ON = "conditions=best-effort";

    private final Rules plain = rulesOf("");
    private final Rules allowed = rulesOf("default.conditions = best-effort");

    ConditionsSettingTest() throws BadSettings {}

    private static Rules rulesOf(String namespaces) throws BadSettings {
        var terms = Configurations.read("murmur.namespaces { " + namespaces + " }")
                .cluster()
                .terms();
        return new Rules(terms.replicas(), terms.settings());
    }

    private static Rules changed(Rules rules, String name, String... settings) {
        return ClusterRules.withNamespace(rules, name, List.of(settings));
    }

    private static List<String> namespacesWithConditions(Rules rules) throws BadSettings {
        return ClusterRules.read(rules).all().stream()
                .filter(Namespace::hasBestEffortConditions)
                .map(Namespace::name)
                .toList();
    }

    @Test
    void isStoredOnlyIfItIsOn() throws BadSettings {
        String released = "default{write-owners=2,read-owners=2,conflict=siblings,durability=fsync";
        assertEquals(released + "}" + SettingsText.WITH_DATABASES, plain.settings());
        assertEquals(released + "," + ON + "}" + SettingsText.WITH_DATABASES, allowed.settings());
        assertEquals(List.of(), namespacesWithConditions(plain));
        assertEquals(List.of("default"), namespacesWithConditions(allowed));
    }

    @Test
    void aPlanSwitchesItOnAndOff() throws BadSettings {
        assertEquals(allowed, changed(plain, "default", ON));
        assertEquals(plain, changed(allowed, "default", "conditions=off"));
        assertEquals(List.of("new"), namespacesWithConditions(changed(plain, "new", "protocol=passive", ON)));
    }

    @Test
    void isNotInherited() throws BadSettings {
        Rules configured = rulesOf("default.conditions = best-effort, carts {}, orders.protocol = raft");
        assertEquals(List.of("default"), namespacesWithConditions(changed(configured, "new")));
    }

    @Test
    void survivesOtherChanges() throws BadSettings {
        Rules passive = changed(allowed, "default", "protocol=passive", "size-max=1GiB");
        assertEquals(List.of("default"), namespacesWithConditions(ClusterRules.withReplicas(passive, "5")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void needsALeaderlessProtocol(String name) {
        String protocol = "protocol=" + name;
        String error = "murmur.namespaces.default.conditions needs protocol = active or passive, but the protocol is "
                + name + ", which has exact conditions without any setting";
        assertEquals(
                List.of(error),
                Configurations.problemsOf("murmur.namespaces.default { " + protocol + ", " + ON + " }"));
        Rules switched = changed(plain, "default", protocol);
        assertEquals(
                error,
                assertThrows(PlanRefused.class, () -> changed(switched, "default", ON))
                        .getMessage());
        assertThrows(PlanRefused.class, () -> changed(allowed, "default", protocol, ON));
        assertThrows(PlanRefused.class, () -> changed(plain, "new", protocol, ON));

        assertEquals(switched, changed(allowed, "default", protocol));
        assertEquals(switched, changed(allowed, "default", protocol, "conditions=off"));
    }

    @Test
    void errorSaysIfTheNamespaceIsMisspelled() {
        Rules raft = changed(plain, "default", "protocol=raft");
        String error = assertThrows(PlanRefused.class, () -> changed(raft, "actve", ON))
                .getMessage();
        assertTrue(error.startsWith("there is no namespace actve"), error);
    }

    @Test
    void namesTheAllowedValues() {
        String error = assertThrows(PlanRefused.class, () -> changed(plain, "default", "conditions=on"))
                .getMessage();
        assertTrue(error.contains("one of best-effort, off"), error);
    }

    @Test
    void warnsAboutLockLibraries() {
        assertEquals(
                List.of("murmur.namespaces.default" + ConditionsSetting.WARNING), ClusterRules.warningsOf(allowed));
        assertFalse(ClusterRules.warningsOf(plain).toString().contains("conditions"));
    }

    @Test
    void waitsUntilAllMembersCanReadIt() {
        ClusterRules.requireSupport(plain, feature -> feature.isAvailableAt(15));
        ClusterRules.requireSupport(allowed, feature -> feature.isAvailableAt(16));
        assertEquals(
                "not all members run a version that supports the setting conditions; upgrade all of them first",
                assertThrows(
                                PlanRefused.class,
                                () -> ClusterRules.requireSupport(allowed, feature -> feature.isAvailableAt(15)))
                        .getMessage());
    }
}
