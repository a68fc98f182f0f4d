package io.murmur.cli.plan;

import io.murmur.capacity.SizeLimit;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.ClusterRules;
import io.murmur.machine.Key;
import io.murmur.server.http.status.Sizes;
import io.murmur.server.http.status.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/// Compares the partitions, replicas, namespaces and size limits of a cluster with a [Goal]. It does no I/O.
///
/// Each change is computed with the functions that the nodes use, so the steps are known to end in the goal. A change
/// that would give up copies or keys is refused, because the file may be older than an operator's change by hand.
final class RuleChanges {

    static final String DEFAULT = "default";

    private static final String PROTOCOL = "protocol";
    private static final String TOGETHER = "together";
    private static final List<String> LEADERLESS_KEYS = List.of(
            "write-quorum",
            "read-quorum",
            "conflict",
            "durability",
            "read-repair",
            "sloppy",
            "expendable",
            "conditions");

    final List<Step> steps = new ArrayList<>();
    final List<String> mustBeEmpty = new ArrayList<>();
    final List<String> refusals = new ArrayList<>();
    final List<String> notes = new ArrayList<>();

    private final Goal goal;
    private final ClusterFacts cluster;

    /// The rules after the steps so far.
    private Rules rules;

    private RuleChanges(Goal goal, ClusterFacts cluster) {
        this.goal = goal;
        this.cluster = cluster;
        this.rules = cluster.rules();
    }

    /// Returns the changes. They have no steps if the node runs an earlier release.
    static RuleChanges of(Goal goal, ClusterFacts cluster) {
        RuleChanges changes = new RuleChanges(goal, cluster);
        changes.checkPartitionsAndReplicas();
        changes.checkUnlistedNamespaces();
        changes.findNamespacesThatMustBeEmpty();
        if (!cluster.isEarlierRelease()
                && goal.rules().replicas() >= cluster.rules().replicas()) {
            try {
                changes.addSteps();
            } catch (PlanRefused | BadSettings invalid) {
                changes.refusals.add(String.valueOf(invalid.getMessage()));
            }
        }
        return changes;
    }

    private void checkPartitionsAndReplicas() {
        if (goal.partitions() != cluster.partitions()) {
            refusals.add("murmur.cluster.partitions is " + goal.partitions() + ", but the partitions of a cluster"
                    + " cannot change. Set it to " + cluster.partitions() + ", or restore a backup into a new cluster");
        }
        int replicas = goal.rules().replicas();
        if (replicas < rules.replicas()) {
            refusals.add("the cluster keeps " + rules.replicas() + " replicas of each key, and the configuration"
                    + " only " + replicas + ". Correct the configuration, or drop the surplus replicas with:"
                    + new Step(List.of("replicas " + replicas), List.of(), true).commands());
        }
    }

    private void checkUnlistedNamespaces() {
        SettingsText.parse(rules.settings()).forEach((name, values) -> {
            if (goal.rules().hasNamespace(name)) {
                return;
            } else if (goal.keepsUnlisted()) {
                notes.add("The namespace " + name + " is not in the configuration, and stays as it is.");
                return;
            }
            refusals.add("the namespace " + name + " is not in the configuration."
                    + " Add it with its settings (" + String.join(" ", settingsOf(values))
                    + "), or leave it as it is with --keep-unlisted (in the Helm chart: keepUnlistedNamespaces)."
                    + " If it has no keys, you can remove it with:"
                    + new Step(List.of("remove-namespace " + name), List.of(), true).commands());
        });
    }

    /// Returns the settings that the protocol uses, except those that have their defaults.
    private static List<String> settingsOf(Map<String, String> values) {
        // Parsing fills in the defaults. The protocol is always shown, because it could be inherited.
        Map<String, String> defaults = valuesOf(new Rules(1, DEFAULT + "{protocol=none}"), DEFAULT);
        return pairs(differences(defaults, values));
    }

    private void findNamespacesThatMustBeEmpty() {
        for (String name : SettingsText.namesIn(goal.rules().settings())) {
            if (!storageOf(valuesOf(rules, name)).equals(storageOf(valuesOf(goal.rules(), name)))) {
                mustBeEmpty.add(name);
            }
        }
    }

    /// Returns a text that is equal for namespaces that store their keys in the same way.
    private static String storageOf(Map<String, String> values) {
        ReplicationProtocol protocol = ReplicationProtocol.fromSettingName(values.get(PROTOCOL));
        return protocol == null
                ? ""
                : protocol.kind(!"off".equals(values.get(TOGETHER))).toString();
    }

    /// Returns the refusal for a namespace of [#mustBeEmpty] that has a key in `database`.
    static String hiddenKeysMessage(Rules rules, String name, int database) {
        Map<String, String> values = valuesOf(rules, name);
        if (values.isEmpty()) {
            return "database " + database + " has keys that begin with \"" + name
                    + ":\", which the new namespace would hide. Delete them, or choose another name";
        }
        return "the namespace " + name + " has keys in database " + database + ", so its protocol cannot change. Keep"
                + " protocol = " + values.get(PROTOCOL) + ("off".equals(values.get(TOGETHER)) ? ", together = off" : "")
                + " in the configuration, delete the keys, or move them first with murmur plan commit --move-keys";
    }

    private void addSteps() throws BadSettings {
        int replicas = goal.rules().replicas();
        if (replicas != rules.replicas()) {
            add(
                    "replicas " + replicas,
                    List.of("" + rules.replicas()),
                    ClusterRules.withReplicas(rules, "" + replicas));
        }
        for (String name : SettingsText.namesIn(goal.rules().settings())) {
            addNamespaceStep(name);
        }
        for (int database = 0; database < Key.DATABASES; database++) {
            addDatabaseStep(database);
        }
        checkLimits(ClusterRules.read(cluster.rules()), ClusterRules.read(goal.rules()));
    }

    private void add(String change, List<String> previous, Rules next) throws BadSettings {
        // An earlier step may have raised a quorum that this one lowers again, so each is compared with the cluster.
        List<String> warnings = new ArrayList<>(Weakenings.between(cluster.rules(), next).stream()
                .map(Weakenings.Weakening::sentence)
                .distinct()
                .toList());
        steps.forEach(earlier -> warnings.removeAll(earlier.warnings()));
        steps.add(new Step(List.of(change), previous, !rules.mayChangeAtOnceTo(next), warnings));
        rules = next;
    }

    private void addNamespaceStep(String name) throws BadSettings {
        Map<String, String> current = valuesOf(rules, name);
        Map<String, String> wanted = valuesOf(goal.rules(), name);
        if (current.equals(wanted)) {
            return;
        }
        Map<String, String> given = differences(current.isEmpty() ? valuesOf(rules, DEFAULT) : current, wanted);
        if (current.isEmpty()) {
            given.put(PROTOCOL, Objects.requireNonNull(wanted.get(PROTOCOL)));
        }
        // A change has side effects on settings that it omits. For example, a switch to `passive` resets the quorums.
        // Name those settings too.
        given.putAll(differences(valuesOf(ClusterRules.withNamespace(rules, name, pairs(given)), name), wanted));
        Map<String, String> replaced = new TreeMap<>(current);
        replaced.keySet().retainAll(given.keySet());
        add(
                "namespace " + name + " " + String.join(" ", pairs(given)),
                pairs(replaced),
                ClusterRules.withNamespace(rules, name, pairs(given)));
    }

    private void addDatabaseStep(int database) throws BadSettings {
        Map<String, String> current = SettingsText.valuesOfDatabase(rules.settings(), database);
        Map<String, String> wanted = SettingsText.valuesOfDatabase(goal.rules().settings(), database);
        if (current.equals(wanted)) {
            return;
        } else if (database > 0 && !cluster.hasDatabases()) {
            refusals.add("murmur.databases." + database + " has a limit, but this cluster has only database 0."
                    + " murmur databases shows how to switch on the others");
        }
        add(
                "database " + database + " " + String.join(" ", pairs(wanted)),
                pairs(current),
                ClusterRules.withDatabase(rules, "" + database, pairs(wanted)));
    }

    /// Refuses each limit that would fall below the present size, because it would evict keys or stop writes at once.
    private void checkLimits(Namespaces current, Namespaces wanted) {
        Sizes sizes = cluster.sizes();
        if (sizes == null) {
            return;
        }
        for (Sizes.Size size : sizes.namespaces()) {
            checkLimit(
                    "namespace",
                    size,
                    current,
                    wanted,
                    namespaces -> namespaces.all().stream()
                            .filter(namespace -> namespace.name().equals(size.name()))
                            .map(namespace -> namespace.limit())
                            .findFirst()
                            .orElse(SizeLimit.NONE));
        }
        for (Sizes.Size size : sizes.databases()) {
            checkLimit(
                    "database",
                    size,
                    current,
                    wanted,
                    namespaces -> namespaces.limitOfDatabase(Integer.parseInt(size.name())));
        }
    }

    private void checkLimit(
            String kind,
            Sizes.Size size,
            Namespaces current,
            Namespaces wanted,
            Function<Namespaces, SizeLimit> limitIn) {
        SizeLimit before = limitIn.apply(current);
        SizeLimit after = limitIn.apply(wanted);
        boolean isLowered = after.isSet() && (!before.isSet() || after.bytesMax() < before.bytesMax());
        if (!isLowered || size.bytes() <= after.bytesMax()) {
            return;
        }
        String subject = kind + " " + size.name();
        steps.stream()
                .filter(step -> step.changes().getFirst().startsWith(subject + " "))
                .forEach(step -> refusals.add("the " + subject + " holds " + Texts.bytes(size.bytes())
                        + ", so the limit of " + Texts.bytes(after.bytesMax())
                        + " would evict keys or refuse writes at once. Raise it in the configuration, or lower it with:"
                        + step.commands()));
    }

    /// Returns the values of a namespace by key, or an empty map if there is no such namespace.
    private static Map<String, String> valuesOf(Rules rules, String name) {
        Map<String, String> values = SettingsText.parse(rules.settings()).getOrDefault(name, new TreeMap<>());
        SettingsText.GROUP_KEYS.forEach(values::remove);
        return values;
    }

    /// Returns the values of `wanted` that differ from `current`, and that the wanted protocol uses.
    private static Map<String, String> differences(Map<String, String> current, Map<String, String> wanted) {
        String protocol = wanted.get(PROTOCOL);
        boolean isRaft = ReplicationProtocol.RAFT.settingName().equals(protocol);
        Map<String, String> differences = new TreeMap<>(wanted);
        differences.entrySet().removeAll(current.entrySet());
        SettingsText.GROUP_KEYS.forEach(differences::remove);
        if (isRaft || ReplicationProtocol.PAXOS.settingName().equals(protocol)) {
            LEADERLESS_KEYS.forEach(differences::remove);
        }
        if (!isRaft) {
            differences.remove(TOGETHER);
        }
        return differences;
    }

    static List<String> pairs(Map<String, String> values) {
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
    }
}
