package io.murmur.config.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.murmur.access.AccessSettings;
import io.murmur.cluster.bootstrap.BootstrapLimits;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.plan.PlacementSettings;
import io.murmur.cluster.selfrepair.SelfRepairSettings;
import io.murmur.cluster.selfrepair.SoleCopies;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigReader;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.MemoryPlan;
import io.murmur.config.MissingVariable;
import io.murmur.config.Problems;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.machine.transfer.TransferLimits;
import io.murmur.server.http.HttpServerSettings;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.transport.tls.TlsSettings;
import io.murmur.transport.wire.FrameLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a complete configuration into [NodeSettings]. It reads every block even if earlier blocks have problems, so
/// that all problems are reported at once.
final class SettingsReader {

    private static final String NAMESPACES = "murmur.namespaces";
    /// The keys whose values restrict access by nodes or clients more than their defaults do. A missing variable in
    /// one of them causes a warning.
    private static final Pattern SECURITY_KEYS = Pattern.compile("murmur\\.(?:cluster\\.nodes"
            + "|tls\\.(?:clients|client-certificates|nodes)|access\\.users\\..*\\.(?:passwords?|rules))");

    private final Config config;
    private final @Nullable MemoryPlan memory;
    private final Problems problems;
    private final ConfigReader murmurConfig;
    private final Path baseDirectory;

    /// @param complete a configuration in which every key of `reference.conf` is set
    /// @param baseDirectory the directory against which relative paths are resolved
    SettingsReader(ConfigurationFile.Complete complete, Path baseDirectory, Problems problems) {
        this.baseDirectory = baseDirectory;
        this.config = withInheritedValues(complete.config());
        this.memory = complete.memory();
        this.problems = problems;
        this.murmurConfig =
                ConfigReader.of(config, ConfigurationFile.reference(), problems).at(ConfigurationFile.ROOT);
    }

    /// Fills in the values that a named namespace omits from the default namespace.
    private static Config withInheritedValues(Config complete) {
        Config namespaces = complete.getConfig(NAMESPACES);
        Config defaults = namespaces.getConfig(NamespaceReader.DEFAULT);
        Config reference = ConfigurationFile.reference().getConfig(NAMESPACES + "." + NamespaceReader.DEFAULT);
        Config result = complete;
        for (String name : namespaces.root().keySet()) {
            String key = ConfigUtil.joinPath(name);
            Config configured = namespaces.getConfig(key);
            Config merged = configured.withFallback(defaults);
            Map<String, Object> values = merged.root().unwrapped();
            // A namespace that cannot have a commit protocol must not inherit one.
            if (!configured.hasPathOrNull(NamespaceReader.COMMIT)
                    && !NamespaceReader.mayCommit(values.get("protocol"), values.get("together"))) {
                merged = merged.withValue(
                        NamespaceReader.COMMIT, ConfigValueFactory.fromAnyRef(CommitProtocol.OFF.settingName()));
            }
            for (String setting : LocalitySettings.KEYS) {
                if (!configured.hasPathOrNull(setting) && !LocalitySettings.applies(setting, values.get("protocol"))) {
                    merged = merged.withValue(setting, reference.getValue(setting));
                }
            }
            for (String setting : NamespaceReader.NOT_INHERITED) {
                if (!configured.hasPathOrNull(setting)) {
                    merged = merged.withValue(setting, reference.getValue(setting));
                }
            }
            result = result.withValue(NAMESPACES + "." + key, merged.root());
        }
        return result;
    }

    private List<String> namedNamespaces() {
        return config.getObject(NAMESPACES).keySet().stream()
                .filter(name -> !name.equals(NamespaceReader.DEFAULT))
                .sorted()
                .toList();
    }

    /// Returns the settings, or throws an exception with all problems.
    ///
    /// @param earlierWarnings warnings about the configuration as a whole
    NodeSettings readAll(List<String> earlierWarnings) throws BadSettings {
        ClusterReader clusterReader = new ClusterReader(murmurConfig, baseDirectory);
        NodePlace place = clusterReader.readPlace();
        int replicas = clusterReader.replicas();
        var namespaces = NamespaceReader.read(murmurConfig, namedNamespaces(), replicas);
        SizeLimitSettings.checkDatabaseNames(murmurConfig.at("databases"));
        ClusterSettings cluster = clusterReader.cluster(replicas, namespaces.canonical());
        TransferLimits transfer = TransferReader.read(murmurConfig.at("transfer"));
        long messageBytesMax = transfer == null ? TransferLimits.DEFAULT.messageBytesMax() : transfer.messageBytesMax();
        long heapBytes = memory == null ? RedisServerSettings.OWN_HEAP_BYTES : memory.heapBytes();
        RedisServerSettings redis = RedisReader.read(murmurConfig.at("redis"), place, messageBytesMax, heapBytes);
        AccessSettings access = AccessReader.read(murmurConfig.at("access"));
        LimitReader limits = new LimitReader(murmurConfig);
        HttpServerSettings http = limits.http(place);
        WorkLimits commands = limits.commands();
        WorkLimits leaderlessCommands = limits.leaderlessCommands(commands);
        long farLinkMillis = murmurConfig.at("consensus").millis("far-link", 0, 60_000);
        TlsSettings tls = TlsReader.read(murmurConfig.at("tls"), baseDirectory);
        LinkLogin links = LinkLogin.read(murmurConfig.at("links"), tls.files(), baseDirectory);
        StorageSettings storage = limits.storage();
        NodeResources resources = limits.resources(memory, heapBytes, storage);
        int lanes = limits.lanes();
        ReplicaActorSettings replicaActors = limits.replicaActors();
        MembershipSettings membership = limits.membership();
        ReplicaLimits replica = limits.replica(membership);
        int coordinators = limits.coordinators();
        CoordinatorSettings coordinator = limits.coordinator(replica);
        ExchangeSettings exchange = limits.exchange(messageBytesMax);
        ScrubSettings scrub = limits.scrub();
        FrameLimits frames = limits.frames();
        BootstrapLimits bootstrap = limits.bootstrap();
        LogSettings log = limits.log();
        ShutdownSettings shutdown = limits.shutdown();
        PlacementSettings placement = limits.placement();
        SelfRepairSettings selfRepair = limits.selfRepair();
        // A reader returns null only after it has recorded a problem, so nothing is null past this line.
        problems.throwIfAny();
        List<String> warnings = new ArrayList<>(earlierWarnings);
        problems.missing().stream()
                .filter(variable -> variable.effect() != MissingVariable.Effect.EARLIER)
                .filter(variable -> SECURITY_KEYS.matcher(variable.path()).matches())
                .forEach(variable -> warnings.add(variable.warning()));
        warnings.addAll(problems.warnings());
        warnings.addAll(AccessReader.warningsOf(access.users()));
        warnings.addAll(namespaces.warnings());
        if (selfRepair.isEnabled()) {
            warnings.addAll(SoleCopies.warningsOf(new FormedCluster.Rules(replicas, namespaces.canonical())));
        }
        if (memory != null) {
            warnings.addAll(memory.warnings());
        }
        warnings.addAll(RedisReader.warningsOf(
                Objects.requireNonNull(redis), Objects.requireNonNull(transfer).forHeap(heapBytes)));
        return new NodeSettings(
                place,
                Objects.requireNonNull(cluster),
                namespaces.namespaces(),
                access,
                redis,
                commands,
                leaderlessCommands,
                farLinkMillis,
                Objects.requireNonNull(http),
                tls,
                links,
                ProtectionSettings.read(murmurConfig, access, tls),
                storage,
                lanes,
                replica,
                replicaActors,
                coordinator,
                coordinators,
                exchange,
                scrub,
                frames,
                transfer,
                membership,
                placement,
                selfRepair,
                bootstrap,
                log,
                shutdown,
                resources,
                PekkoSettings.of(config, place, frames, replicaActors.readers(), lanes, tls.nodes()),
                warnings);
    }
}
