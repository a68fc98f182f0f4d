package io.murmur.config.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.murmur.capacity.WhenFull;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Access;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.plan.KeyMoves;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigReader;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.Problems;
import io.murmur.config.RedisNames;
import io.murmur.machine.Key;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Reads and changes the rules that a cluster stores in its epochs: the number of replicas, and the namespaces and
/// databases as a text ([SettingsText]). The rules are validated in the same way as a configuration file.
public final class ClusterRules {

    private static final String NAMESPACES = "namespaces";
    private static final String PROTOCOL = "protocol";
    private static final String PASSIVE = ReplicationProtocol.PASSIVE.settingName();
    private static final List<String> QUORUMS = List.of("write-quorum", "read-quorum");
    private static final int REPLICAS_MAX = 64;
    private static final String TOGETHER = "together";

    private ClusterRules() {}

    /// Returns the namespaces that are in effect. While a plan changes the rules, each quorum is the larger of its
    /// old and its new value, and a namespace is read-only if either rules say so.
    ///
    /// @throws BadSettings if a later version has stored settings that this version does not know
    static Namespaces effectiveNamespaces(FormedCluster formed) throws BadSettings {
        Namespaces current = read(formed.rules());
        FormedCluster.Rules next = formed.nextRules();
        KeyMove move = formed.keyMove();
        if (move != null) {
            return current.whileMoving(
                    move, next == null ? current : read(next), formed.rules().replicas());
        } else if (next == null) {
            return current;
        }
        Namespaces planned = read(next);
        List<Namespace> merged = new ArrayList<>();
        for (Namespace namespace : current.all()) {
            Namespace plannedNamespace = planned.all().stream()
                    .filter(other -> other.name().equals(namespace.name()))
                    .findFirst()
                    .orElse(namespace);
            merged.add(new Namespace(
                    namespace.name(),
                    Math.max(namespace.writeQuorum(), plannedNamespace.writeQuorum()),
                    Math.max(namespace.readQuorum(), plannedNamespace.readQuorum()),
                    namespace.conflict(),
                    namespace.synced(),
                    namespace.protocol(),
                    namespace.repair(),
                    namespace.sloppy(),
                    namespace.together(),
                    namespace.commit(),
                    namespace.locality(),
                    namespace.limit(),
                    namespace.hasBestEffortConditions(),
                    namespace.changes(),
                    plannedNamespace.isReadOnly() ? Access.READ_ONLY : namespace.access()));
        }
        return new GroupNumbering(formed.rules().settings())
                .applyTo(new Namespaces(merged.getFirst(), merged.subList(1, merged.size())))
                .withDatabaseLimits(current.databaseLimits())
                .whileChanging(
                        formed.reservedNamespace(), current, formed.rules().replicas(), planned, next.replicas());
    }

    /// Returns the namespaces and the limits of the databases.
    ///
    /// @throws BadSettings if a later version has stored settings that this version does not know
    public static Namespaces read(FormedCluster.Rules rules) throws BadSettings {
        return new GroupNumbering(rules.settings())
                .applyTo(read(valuesOf(rules), databaseValuesOf(rules), rules.replicas())
                        .namespaces());
    }

    /// Returns the values by namespace and key. The namespaces keep the order that they have in the text.
    private static Map<String, Map<String, String>> valuesOf(FormedCluster.Rules rules) {
        var parsed = SettingsText.parse(rules.settings());
        Map<String, Map<String, String>> values = new LinkedHashMap<>();
        for (String name : SettingsText.namesIn(rules.settings())) {
            values.put(name, new TreeMap<>(parsed.getOrDefault(name, Collections.emptySortedMap())));
        }
        values.values().forEach(namespace -> SettingsText.GROUP_KEYS.forEach(namespace::remove));
        return values;
    }

    /// Returns the values by key of each database, in the order of their numbers.
    private static List<Map<String, String>> databaseValuesOf(FormedCluster.Rules rules) {
        return IntStream.range(0, Key.DATABASES)
                .<Map<String, String>>mapToObj(database -> SettingsText.valuesOfDatabase(rules.settings(), database))
                .toList();
    }

    private static NamespaceReader.NamespaceSettings read(
            Map<String, Map<String, String>> texts, List<Map<String, String>> databases, int replicas)
            throws BadSettings {
        Problems problems = new Problems();
        Config reference = ConfigurationFile.reference();
        Config fallback =
                reference.getConfig(ConfigUtil.joinPath(ConfigurationFile.ROOT, NAMESPACES, NamespaceReader.DEFAULT));
        Map<String, Object> values = new LinkedHashMap<>();
        texts.forEach((name, settings) -> settings.forEach((key, value) -> {
            if (fallback.hasPath(key)) {
                values.put(
                        ConfigUtil.joinPath(ConfigurationFile.ROOT, NAMESPACES, name, key),
                        key.equals(SettingsText.LEADERS) ? SettingsText.elementsOf(value) : value);
            } else {
                problems.add(unknownSetting(NAMESPACES + "." + name + "." + key));
            }
        }));
        for (int database = 0; database < databases.size(); database++) {
            String prefix = "databases." + database + ".";
            databases.get(database).forEach((key, value) -> {
                if (SizeLimitSettings.KEYS.contains(key)) {
                    values.put(ConfigurationFile.ROOT + "." + prefix + key, value);
                } else {
                    problems.add(unknownSetting(prefix + key));
                }
            });
        }
        ConfigReader all = ConfigReader.of(ConfigFactory.parseMap(values, "the plan"), reference, problems)
                .at(ConfigurationFile.ROOT);
        List<String> namespaceNames = texts.keySet().stream()
                .filter(name -> !name.equals(NamespaceReader.DEFAULT))
                .toList();
        var read = NamespaceReader.read(all, namespaceNames, replicas);
        problems.throwIfAny();
        return read;
    }

    private static String unknownSetting(String path) {
        return "the cluster was formed with murmur." + path
                + ", which this version does not know; start a later version";
    }

    private static FormedCluster.Rules rulesOf(
            Map<String, Map<String, String>> values,
            List<Map<String, String>> databases,
            int replicas,
            FormedCluster.Rules before) {
        return rulesOf(values, databases, replicas, before, new GroupNumbering(before.settings()));
    }

    private static FormedCluster.Rules rulesOf(
            Map<String, Map<String, String>> values,
            List<Map<String, String>> databases,
            int replicas,
            FormedCluster.Rules before,
            GroupNumbering numbering) {
        try {
            String suffix = before.settings().endsWith(SettingsText.WITH_DATABASES) ? SettingsText.WITH_DATABASES : "";
            String canonical = read(values, databases, replicas).canonical();
            var rules = new FormedCluster.Rules(replicas, withGroupNumbers(canonical, before, numbering) + suffix);
            if (rules.settings().length() > ClusterTerms.SETTINGS_LENGTH_MAX) {
                throw new PlanRefused("the settings of all namespaces must not exceed "
                        + ClusterTerms.SETTINGS_LENGTH_MAX + " characters");
            }
            return rules;
        } catch (BadSettings invalid) {
            throw new PlanRefused(String.join("; ", invalid.problems()));
        }
    }

    /// Returns the settings text after a change, with the numbers of the groups.
    private static String withGroupNumbers(String canonical, FormedCluster.Rules before, GroupNumbering numbering) {
        var after = new FormedCluster.Rules(before.replicas(), canonical);
        String changedNamespace = before.storedDifferentlyBy(after);
        if (changedNamespace != null && after.hasNamespace(changedNamespace)) {
            numbering.assignUnusedRange(changedNamespace);
        } else if (changedNamespace != null) {
            numbering.remove(changedNamespace);
        }
        return numbering.addTo(canonical);
    }

    /// Returns the rules for a new run of a move to `target`, whose groups get numbers that were never used.
    public static KeyMoves.RunRules forNewRun(FormedCluster.Rules current, FormedCluster.Rules target) {
        GroupNumbering numbering = new GroupNumbering(current.settings());
        numbering.skipRange();
        return new KeyMoves.RunRules(
                rulesOf(valuesOf(current), databaseValuesOf(current), current.replicas(), current, numbering),
                rulesOf(valuesOf(target), databaseValuesOf(target), target.replicas(), current));
    }

    /// Returns one warning for each guarantee that the rules give up.
    public static List<String> warningsOf(FormedCluster.Rules rules) {
        try {
            return read(valuesOf(rules), databaseValuesOf(rules), rules.replicas())
                    .warnings();
        } catch (BadSettings invalid) {
            return invalid.problems();
        }
    }

    /// Returns the rules with another number of replicas. A quorum that was a majority stays a majority, and a quorum
    /// of all replicas stays all replicas.
    ///
    /// @throws PlanRefused if the resulting rules are invalid
    public static FormedCluster.Rules withReplicas(FormedCluster.Rules rules, String number) {
        int replicas = number.matches("[0-9]{1,2}") ? Integer.parseInt(number) : 0;
        if (replicas < 1 || replicas > REPLICAS_MAX) {
            throw new PlanRefused("the number of replicas must be a whole number from 1 to " + REPLICAS_MAX);
        }
        Map<String, Map<String, String>> values = valuesOf(rules);
        for (Map<String, String> namespace : values.values()) {
            boolean isPassive = PASSIVE.equals(namespace.get(PROTOCOL));
            QUORUMS.forEach(key -> namespace.computeIfPresent(
                    key,
                    (_, quorum) -> isPassive && quorum.equals("1")
                            ? quorum
                            : "" + scaleQuorum(Integer.parseInt(quorum), rules.replicas(), replicas)));
        }
        return rulesOf(values, databaseValuesOf(rules), replicas, rules);
    }

    private static int scaleQuorum(int quorum, int before, int replicas) {
        if (quorum == Quorums.majorityOf(before)) {
            return Quorums.majorityOf(replicas);
        }
        return quorum == before ? replicas : Math.min(quorum, replicas);
    }

    /// Returns the rules with a namespace added or changed. A new namespace inherits omitted settings from the
    /// default namespace, except for its size limit, `expendable` and `conditions`.
    ///
    /// @param settings the settings, each as `key=value`
    /// @throws PlanRefused if the resulting rules are invalid
    public static FormedCluster.Rules withNamespace(FormedCluster.Rules rules, String name, List<String> settings) {
        Map<String, Map<String, String>> values = valuesOf(rules);
        Map<String, String> before = values.get(name);
        Map<String, String> after =
                new TreeMap<>(before == null ? Objects.requireNonNull(values.get(NamespaceReader.DEFAULT)) : before);
        if (before == null) {
            NamespaceReader.NOT_INHERITED.forEach(key -> after.put(key, SettingsText.defaultOf(key)));
        }
        Map<String, String> givenSettings = parsePairs("namespace", settings, after.keySet());
        String protocol = givenSettings.getOrDefault(PROTOCOL, after.getOrDefault(PROTOCOL, ""));
        // A switch to or from `passive` resets the quorums to the defaults of the new protocol.
        if (protocol.equals(PASSIVE) != PASSIVE.equals(after.get(PROTOCOL))) {
            QUORUMS.forEach(key -> after.put(key, protocol.equals(PASSIVE) ? "1" : "majority"));
        }
        after.putAll(givenSettings);
        SizeLimitSettings.resetWhenFullIfUnlimited(after, givenSettings, WhenFull.REFUSE);
        if (!givenSettings.containsKey(NamespaceReader.COMMIT)
                && !NamespaceReader.mayCommit(protocol, after.get(TOGETHER))) {
            after.put(NamespaceReader.COMMIT, CommitProtocol.OFF.settingName());
        }
        for (String key : LocalitySettings.KEYS) {
            if (!givenSettings.containsKey(key) && !LocalitySettings.applies(key, protocol)) {
                after.put(key, SettingsText.defaultOf(key));
            }
        }
        if (!givenSettings.containsKey(ConditionsSetting.KEY) && !ConditionsSetting.applies(protocol)) {
            after.put(ConditionsSetting.KEY, ConditionsSetting.OFF);
        }
        if (!givenSettings.containsKey(SettingsText.CHANGES)
                && !ReplicationProtocol.RAFT.settingName().equals(protocol)) {
            after.put(SettingsText.CHANGES, SettingsText.defaultOf(SettingsText.CHANGES));
        }
        ReplicationProtocol knownProtocol = ReplicationProtocol.fromSettingName(protocol);
        // Released versions accept any setting for a new namespace with a protocol that they know. So this check
        // covers only existing namespaces and `paxos`.
        if (knownProtocol != null && (before != null || knownProtocol == ReplicationProtocol.PAXOS)) {
            givenSettings.forEach((key, value) -> {
                if (!key.equals(PROTOCOL) && (before == null || !value.equals(before.get(key)))) {
                    requireApplicable(key, knownProtocol);
                }
            });
        }
        values.put(name, after);
        try {
            return rulesOf(values, databaseValuesOf(rules), rules.replicas(), rules);
        } catch (PlanRefused refused) {
            throw before != null
                    ? refused
                    : new PlanRefused(
                            "there is no namespace " + name + ", and it cannot be added: " + refused.getMessage());
        }
    }

    /// Returns the rules without a namespace.
    ///
    /// @throws PlanRefused if there is no such namespace, or if it is the default namespace
    public static FormedCluster.Rules withoutNamespace(FormedCluster.Rules rules, String name) {
        Map<String, Map<String, String>> values = valuesOf(rules);
        if (name.equals(NamespaceReader.DEFAULT)) {
            throw new PlanRefused("the namespace default cannot be removed, because it has all other keys");
        } else if (values.remove(name) == null) {
            throw new PlanRefused(
                    "there is no namespace " + name + "; the namespaces are " + String.join(", ", values.keySet()));
        }
        return rulesOf(values, databaseValuesOf(rules), rules.replicas(), rules);
    }

    /// Returns the rules with another size limit for a numbered database.
    ///
    /// @param settings the settings, each as `key=value`
    /// @throws PlanRefused if the resulting rules are invalid
    public static FormedCluster.Rules withDatabase(FormedCluster.Rules rules, String number, List<String> settings) {
        int database = SizeLimitSettings.DATABASE_NAMES.indexOf(number);
        if (database < 0) {
            throw new PlanRefused(number + " is not a database; " + SizeLimitSettings.DATABASE_RANGE);
        }
        List<Map<String, String>> databases = databaseValuesOf(rules);
        Map<String, String> values = databases.get(database);
        Map<String, String> givenSettings = parsePairs("database", settings, values.keySet());
        values.putAll(givenSettings);
        SizeLimitSettings.resetWhenFullIfUnlimited(values, givenSettings, WhenFull.AUTO);
        return rulesOf(valuesOf(rules), databases, rules.replicas(), rules);
    }

    /// Refuses a setting that the protocol would ignore. [NamespaceReader] checks `commit`, `conditions` and the
    /// [LocalitySettings], and every protocol has the [SizeLimitSettings].
    private static void requireApplicable(String key, ReplicationProtocol protocol) {
        // The argument is `together`, which makes no difference here.
        String reason = switch (protocol.kind(true)) {
            case NamespaceKind.Leaderless _ -> null;
            case NamespaceKind.Raft _ ->
                key.equals(TOGETHER)
                        ? null
                        : "which has only the settings access, together, commit, leaders, reads, max-staleness,"
                                + " size-max, when-full, changes and changes-max";
            case NamespaceKind.Paxos _ -> "which has only the settings access, leaders, size-max and when-full";
        };
        if (reason != null
                && !key.equals(SettingsText.ACCESS)
                && !key.equals(NamespaceReader.COMMIT)
                && !key.equals(ConditionsSetting.KEY)
                && !LocalitySettings.KEYS.contains(key)
                && !FeedSetting.KEYS.contains(key)
                && !SizeLimitSettings.KEYS.contains(key)) {
            throw new PlanRefused(key + " has no meaning with protocol = " + protocol.settingName() + ", " + reason);
        }
    }

    /// Rejects rules that at least one member could not read.
    ///
    /// @throws PlanRefused if the rules use a feature that not all members support
    public static void requireSupport(FormedCluster.Rules rules, CommonFeatures features) {
        for (Map<String, String> namespace : valuesOf(rules).values()) {
            String commit = namespace.get(NamespaceReader.COMMIT);
            if (ReplicationProtocol.PAXOS.settingName().equals(namespace.get(PROTOCOL))
                    && !features.has(Feature.PAXOS)) {
                throw unsupported("protocol = paxos");
            } else if (!CommitProtocol.OFF.settingName().equals(commit) && !features.has(Feature.TRANSACTIONS)) {
                throw unsupported("commit = " + commit);
            }
            for (String key : LocalitySettings.KEYS) {
                Feature needed = key.equals(LocalitySettings.LEADERS) ? Feature.LEADER_PLACEMENT : Feature.LOCAL_READS;
                if (!SettingsText.defaultOf(key).equals(namespace.get(key)) && !features.has(needed)) {
                    throw unsupported("the setting " + key);
                }
            }
            if (SettingsText.isExpendable(namespace) && !features.has(Feature.SELF_REPAIR)) {
                throw unsupported("the setting " + SettingsText.EXPENDABLE);
            } else if (hasLimit(namespace) && !features.has(Feature.SIZE_LIMITS)) {
                throw unsupported("size limits");
            } else if (!ConditionsSetting.OFF.equals(namespace.get(ConditionsSetting.KEY))
                    && !features.has(Feature.LEADERLESS_COMMANDS)) {
                throw unsupported("the setting " + ConditionsSetting.KEY);
            } else if (FeedSetting.isSet(namespace) && !features.has(Feature.CHANGE_FEEDS)) {
                throw unsupported("change feeds");
            } else if (FeedSetting.isSuspended(namespace) && !features.has(Feature.SUSPENDED_FEEDS)) {
                throw unsupported("suspended change feeds");
            }
        }
        if (!SettingsText.readOnlyIn(rules.settings()).isEmpty() && !features.has(Feature.READ_ONLY)) {
            throw unsupported("the setting " + SettingsText.ACCESS);
        }
        List<Map<String, String>> databases = databaseValuesOf(rules);
        if (databases.stream().anyMatch(ClusterRules::hasLimit) && !features.has(Feature.SIZE_LIMITS)) {
            throw unsupported("size limits");
        } else if (databases.stream().skip(1).anyMatch(ClusterRules::hasLimit) && !features.has(Feature.DATABASES)) {
            throw new PlanRefused(
                    "this cluster has only database 0; murmur databases shows how to switch on the others");
        }
    }

    private static boolean hasLimit(Map<String, String> values) {
        return SizeLimitSettings.KEYS.stream()
                .anyMatch(key -> !SettingsText.defaultOf(key).equals(values.get(key)));
    }

    private static PlanRefused unsupported(String setting) {
        return new PlanRefused(
                "not all members run a version that supports " + setting + "; upgrade all of them first");
    }

    private static Map<String, String> parsePairs(String subject, List<String> settings, Set<String> keys) {
        Map<String, String> pairs = new TreeMap<>();
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            if (pair.length < 2 || !keys.contains(pair[0])) {
                throw new PlanRefused("each setting of a " + subject + " must be KEY=VALUE, and the keys are "
                        + String.join(", ", keys) + hintFor(pair[0]));
            }
            pairs.put(pair[0], pair[1]);
        }
        return pairs;
    }

    /// Returns advice for a word that is not a key, or an empty string if there is none.
    private static String hintFor(String word) {
        String replacement = RedisNames.settingFor(word);
        if (replacement != null) {
            return "; instead of " + word + ", use " + replacement;
        }
        return word.matches("(?i)[kmgt]i?b?") ? "; write a size without a space, as in size-max=2GiB" : "";
    }

    /// Returns the namespaces of rules that a cluster or a configuration has already accepted.
    public static Namespaces namespacesOf(FormedCluster.Rules rules) {
        try {
            return read(rules);
        } catch (BadSettings unreadable) {
            // A change is drafted only if all members can read its rules.
            throw new IllegalStateException(unreadable);
        }
    }
}
