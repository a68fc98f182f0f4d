package io.murmur.cluster.selfrepair;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the namespaces whose settings let one disk hold the only copy of an acknowledged write. Self-repair gives up
/// no node while such a namespace is not expendable.
public final class SoleCopies {

    /// With fewer replicas, self-repair never acts, whatever the namespaces.
    private static final int REPLICAS_MIN = 3;

    private SoleCopies() {}

    /// Returns a warning for each namespace that keeps self-repair from acting.
    public static List<String> warningsOf(FormedCluster.Rules rules) {
        List<String> warnings = new ArrayList<>();
        SettingsText.parse(rules.settings()).forEach((name, values) -> {
            String weakness = weaknessOf(values);
            if (weakness != null && !SettingsText.isExpendable(values) && rules.replicas() >= REPLICAS_MIN) {
                warnings.add("self-repair will wait for an operator whenever a node is lost, because of the namespace "
                        + name + ", " + weakness + ". If it may lose its newest writes, set expendable = on for it,"
                        + " in a running cluster with murmur plan namespace " + name + " expendable=on");
            }
        });
        return warnings;
    }

    /// Returns whether two other disks can supply every acknowledged write of a member, unless its namespace is
    /// expendable.
    public static boolean areRuledOut(FormedCluster formed) {
        return formed.partitionMap().replicaSets().stream()
                        .allMatch(set -> set.nodes().size() >= REPLICAS_MIN
                                && Collections.disjoint(set.nodes(), formed.lostNodes()))
                && SettingsText.parse(formed.rules().settings()).values().stream()
                        .allMatch(values -> weaknessOf(values) == null || SettingsText.isExpendable(values));
    }

    /// Returns a clause that names the weak setting of a namespace, or null if it has none.
    static @Nullable String weaknessOf(Map<String, String> values) {
        if ("1".equals(values.get("write-quorum"))) {
            return "whose write-quorum is 1";
        }
        // A member that has lost unsynced writes in a power failure does not know that, and reports no damage.
        return "os".equals(values.get("durability")) ? "whose durability is os" : null;
    }
}
