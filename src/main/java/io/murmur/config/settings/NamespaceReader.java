package io.murmur.config.settings;

import com.typesafe.config.ConfigUtil;
import io.murmur.capacity.SizeLimit;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.Access;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Locality;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.config.ConfigReader;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads `murmur.namespaces`, and the limits in `murmur.databases`. The caller must already have filled in the values
/// that a namespace omits from the default namespace.
final class NamespaceReader {

    static final String DEFAULT = "default";

    static final String COMMIT = "commit";

    /// The settings that give up data, safety or writes. A namespace never inherits them, so it has to ask for each.
    static final List<String> NOT_INHERITED = List.of(
            SettingsText.ACCESS,
            SettingsText.SIZE_MAX,
            SettingsText.WHEN_FULL,
            SettingsText.EXPENDABLE,
            SettingsText.CONDITIONS,
            SettingsText.CHANGES,
            SettingsText.CHANGES_MAX);

    private static final String MAJORITY = "majority";
    private static final int NAMESPACES_MAX = 256;
    private static final Pattern NAME = Pattern.compile("[^:{}\\s\\p{Cntrl}]{1,64}");
    private static final Map<String, ConflictRule> CONFLICT_RULES = conflictRules();
    private static final Map<String, Boolean> DURABILITIES = durabilities();
    private static final Map<String, ReplicationProtocol> PROTOCOLS = protocols();
    private static final Map<String, ReadRepair> REPAIRS = repairs();
    private static final Map<String, CommitProtocol> COMMITS = commits();
    private static final Map<String, Access> ACCESSES = new TreeMap<>(Map.of(
            SettingsText.defaultOf(SettingsText.ACCESS), Access.READ_WRITE, SettingsText.READ_ONLY, Access.READ_ONLY));
    static final Map<String, Boolean> SWITCHES = switches();

    /// The result of reading the namespaces.
    ///
    /// @param canonical the settings as a text that does not depend on how they were written
    /// @param warnings one message for each setting that is allowed, but gives up a guarantee or has no effect
    record NamespaceSettings(Namespaces namespaces, String canonical, List<String> warnings) {}

    private final ConfigReader namespacesConfig;
    private final int replicas;
    private final List<String> warnings = new ArrayList<>();
    /// The names of the expendable namespaces. Only the settings text has this setting, since no command needs it.
    private final List<String> expendable = new ArrayList<>();

    private NamespaceReader(ConfigReader namespacesConfig, int replicas) {
        this.namespacesConfig = namespacesConfig;
        this.replicas = replicas;
    }

    /// Reads all namespaces.
    ///
    /// @param murmurConfig the settings below `murmur`
    /// @param names all namespaces except the default one, in ascending order
    static NamespaceSettings read(ConfigReader murmurConfig, List<String> names, int replicas) {
        return new NamespaceReader(murmurConfig.at("namespaces"), replicas)
                .readAll(names, murmurConfig.at("databases"));
    }

    private NamespaceSettings readAll(List<String> names, ConfigReader databasesConfig) {
        if (names.size() > NAMESPACES_MAX) {
            namespacesConfig
                    .problems()
                    .add(namespacesConfig.path() + " has " + names.size() + " names; at most " + NAMESPACES_MAX
                            + " are allowed");
        }
        Namespace defaultNamespace = readNamespace(DEFAULT);
        List<Namespace> named = names.stream().map(this::readNamespace).toList();
        StringBuilder canonical = new StringBuilder(toSettingsText(defaultNamespace));
        named.forEach(namespace -> canonical.append(' ').append(toSettingsText(namespace)));
        List<SizeLimit> databaseLimits = SizeLimitSettings.readDatabases(databasesConfig);
        canonical.append(SizeLimitSettings.toSettingsText(databaseLimits));
        return new NamespaceSettings(
                new Namespaces(defaultNamespace, named).withDatabaseLimits(databaseLimits),
                canonical.toString(),
                List.copyOf(warnings));
    }

    private Namespace readNamespace(String name) {
        ConfigReader namespaceConfig = namespacesConfig.at(ConfigUtil.joinPath(name), DEFAULT);
        if (!NAME.matcher(name).matches()) {
            namespacesConfig
                    .problems()
                    .add(namespaceConfig.path() + " is not a valid name; a namespace name has 1 to 64 characters,"
                            + " none of them a space, a colon or a brace");
        }
        int majority = Quorums.majorityOf(replicas);
        int writeQuorum = namespaceConfig.integerOrKeyword(MAJORITY, majority, "write-quorum", 1, replicas);
        int readQuorum = namespaceConfig.integerOrKeyword(MAJORITY, majority, "read-quorum", 1, replicas);
        ConflictRule conflict = namespaceConfig.choice("conflict", CONFLICT_RULES);
        boolean synced = namespaceConfig.choice("durability", DURABILITIES);
        ReplicationProtocol protocol = namespaceConfig.choice("protocol", PROTOCOLS);
        boolean together = namespaceConfig.choice("together", SWITCHES);
        CommitProtocol commit = namespaceConfig.choice(COMMIT, COMMITS);
        if (commit != CommitProtocol.OFF && !mayCommit(protocol.settingName(), nameOf(SWITCHES, together))) {
            namespacesConfig
                    .problems()
                    .add(namespaceConfig.pathOf(COMMIT) + " is " + commit.settingName()
                            + ", which needs protocol = raft and together ="
                            + " off"
                            + (protocol == ReplicationProtocol.RAFT
                                    ? "; with together = on, any keys can be in one transaction already"
                                    : ", but the protocol is " + protocol.settingName()));
        }
        if (namespaceConfig.choice(SettingsText.EXPENDABLE, SWITCHES)
                && protocol.kind(together) instanceof NamespaceKind.Leaderless) {
            expendable.add(name);
        }
        Namespace namespace = switch (protocol.kind(together)) {
            // A Raft or Paxos namespace ignores the leaderless settings that it inherits from the default namespace.
            case NamespaceKind.Raft _ ->
                together ? Namespace.raft(name, majority, true) : Namespace.spread(name, majority, commit);
            case NamespaceKind.Paxos _ -> Namespace.paxos(name, majority);
            case NamespaceKind.Leaderless _ ->
                readLeaderless(name, namespaceConfig, protocol, writeQuorum, readQuorum, conflict, synced);
        };
        Locality locality = LocalitySettings.read(namespaceConfig, protocol);
        if (locality.maxStalenessMillis() > 0 && !locality.readsStale()) {
            warnings.add(namespaceConfig.path() + ": max-staleness has no effect, since reads is linearizable");
        }
        boolean hasConditions = ConditionsSetting.read(namespaceConfig, protocol);
        if (hasConditions) {
            warnings.add(namespaceConfig.path() + ConditionsSetting.WARNING);
        }
        return namespace
                .withAccess(namespaceConfig.choice(SettingsText.ACCESS, ACCESSES))
                .withLocality(locality)
                .withLimit(SizeLimitSettings.readNamespace(namespaceConfig))
                .withBestEffortConditions(hasConditions)
                .withChanges(FeedSetting.read(namespaceConfig, protocol));
    }

    /// Returns whether a namespace with these values can have a commit protocol. Other namespaces do not inherit
    /// `commit` from the default namespace.
    static boolean mayCommit(@Nullable Object protocol, @Nullable Object together) {
        return ReplicationProtocol.RAFT.settingName().equals(protocol) && "off".equals(together);
    }

    private Namespace readLeaderless(
            String name,
            ConfigReader namespaceConfig,
            ReplicationProtocol protocol,
            int writeQuorum,
            int readQuorum,
            ConflictRule conflict,
            boolean synced) {
        if (protocol == ReplicationProtocol.PASSIVE && writeQuorum != 1) {
            namespacesConfig
                    .problems()
                    .add(namespaceConfig.path() + ".write-quorum is " + writeQuorum
                            + ", but its protocol is passive: a passive write is durable on one replica when it is"
                            + " acknowledged, so write-quorum must be 1");
        }
        warnAboutQuorums(namespaceConfig.path(), writeQuorum, readQuorum);
        ReadRepair repair = namespaceConfig.choice("read-repair", REPAIRS);
        boolean sloppy = namespaceConfig.choice("sloppy", SWITCHES);
        if (repair != ReadRepair.BLOCKING && 2 * readQuorum > replicas) {
            warnings.add(namespaceConfig.path()
                    + ": a later read may show an older value than an earlier one, although a read asks"
                    + " a majority, since read-repair is " + nameOf(REPAIRS, repair));
        }
        return new Namespace(name, writeQuorum, readQuorum, conflict, synced, protocol, repair, sloppy);
    }

    private void warnAboutQuorums(String path, int writeQuorum, int readQuorum) {
        String quorumDetails =
                " (replicas " + replicas + ", write-quorum " + writeQuorum + ", read-quorum " + readQuorum + ")";
        if (readQuorum + writeQuorum <= replicas) {
            warnings.add(path + ": a read may miss a write that was acknowledged before it, since read-quorum and"
                    + " write-quorum together do not exceed replicas" + quorumDetails);
        }
        if (2 * writeQuorum <= replicas) {
            warnings.add(path + ": a plain SET or DEL may fail to supersede a write that was acknowledged before it,"
                    + " since twice write-quorum does not exceed replicas" + quorumDetails);
        }
        if (2 * readQuorum <= replicas) {
            warnings.add(path + ": a later read may show an older value than an earlier one, since twice read-quorum"
                    + " does not exceed replicas" + quorumDetails);
        }
    }

    /// Returns the text with which the cluster stores a namespace, for example
    /// `orders{write-owners=2,read-owners=2,conflict=siblings,durability=fsync}`. The stored text uses the former
    /// names of the quorum keys. [SettingsText] parses it.
    private String toSettingsText(Namespace namespace) {
        return namespace.name() + "{write-owners=" + namespace.writeQuorum() + ",read-owners="
                + namespace.readQuorum() + ",conflict=" + nameOf(CONFLICT_RULES, namespace.conflict())
                + ",durability=" + nameOf(DURABILITIES, namespace.synced())
                // Omit default values, because clusters that were formed before a setting existed do not have that
                // setting.
                + (namespace.protocol() == ReplicationProtocol.ACTIVE
                        ? ""
                        : ",protocol=" + nameOf(PROTOCOLS, namespace.protocol()))
                + (namespace.repair() == ReadRepair.BLOCKING
                        ? ""
                        : ",read-repair=" + nameOf(REPAIRS, namespace.repair()))
                + (namespace.sloppy() ? ",sloppy=on" : "")
                + (namespace.isReadOnly() ? "," + SettingsText.ACCESS + "=" + SettingsText.READ_ONLY : "")
                + (expendable.contains(namespace.name()) ? "," + SettingsText.EXPENDABLE + "=on" : "")
                + (namespace.kind().equals(new NamespaceKind.Raft(false)) ? ",together=off" : "")
                + (namespace.commit() == CommitProtocol.OFF
                        ? ""
                        : ",commit=" + namespace.commit().settingName())
                + Stream.of(
                                LocalitySettings.storedValuesOf(namespace.locality()),
                                SizeLimitSettings.storedValuesOf(namespace.limit()),
                                ConditionsSetting.storedValuesOf(namespace.hasBestEffortConditions()),
                                FeedSetting.storedValuesOf(namespace.changes()))
                        .flatMap(values -> values.entrySet().stream())
                        .map(setting -> "," + setting.getKey() + "=" + setting.getValue())
                        .collect(Collectors.joining())
                + "}";
    }

    private static <T> String nameOf(Map<String, T> byName, T value) {
        return byName.entrySet().stream()
                .filter(entry -> entry.getValue().equals(value))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, ConflictRule> conflictRules() {
        Map<String, ConflictRule> byName = new LinkedHashMap<>();
        byName.put("siblings", ConflictRule.SIBLINGS);
        byName.put("last-writer", ConflictRule.LAST_WRITER);
        return byName;
    }

    private static Map<String, ReplicationProtocol> protocols() {
        Map<String, ReplicationProtocol> byName = new LinkedHashMap<>();
        for (ReplicationProtocol protocol : ReplicationProtocol.values()) {
            byName.put(protocol.settingName(), protocol);
        }
        return byName;
    }

    private static Map<String, CommitProtocol> commits() {
        Map<String, CommitProtocol> byName = new LinkedHashMap<>();
        for (CommitProtocol commit : CommitProtocol.values()) {
            byName.put(commit.settingName(), commit);
        }
        return byName;
    }

    private static Map<String, ReadRepair> repairs() {
        Map<String, ReadRepair> byName = new LinkedHashMap<>();
        byName.put("blocking", ReadRepair.BLOCKING);
        byName.put("async", ReadRepair.ASYNC);
        byName.put("off", ReadRepair.OFF);
        return byName;
    }

    private static Map<String, Boolean> switches() {
        Map<String, Boolean> byName = new LinkedHashMap<>();
        byName.put("on", true);
        byName.put("off", false);
        return byName;
    }

    private static Map<String, Boolean> durabilities() {
        Map<String, Boolean> byName = new LinkedHashMap<>();
        byName.put("fsync", true);
        byName.put("os", false);
        return byName;
    }
}
