package io.murmur.node.settings;

import com.typesafe.config.Config;
import io.murmur.access.AccessSettings;
import io.murmur.cluster.bootstrap.BootstrapLimits;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.machine.transfer.TransferLimits;
import io.murmur.node.configuration.BadSettings;
import io.murmur.node.configuration.ConfigurationFile;
import io.murmur.node.configuration.Problems;
import io.murmur.server.http.HttpServerSettings;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.tls.TlsSettings;
import io.murmur.wire.FrameLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// All settings of one node. Immutable.
///
/// @param place identity, ports and data directory
/// @param cluster the settings that all nodes have in common
/// @param namespaces the configured rules for keys; the cluster agrees on them, see [ClusterSettings#terms]
/// @param access who may use the node
/// @param redis the Redis server
/// @param commands how much one command of a `raft` namespace may do
/// @param http the HTTP server
/// @param tls certificates, and which connections are encrypted
/// @param protection how all this keeps others out, and what the data directory has to remember of it
/// @param storage the limits of the data directory
/// @param lanes the number of journals, fixed for the data directory
/// @param replica the limits of the replicas
/// @param replicaActors the actors that hold the replicas
/// @param coordinator the limits of each coordinator
/// @param coordinators the number of coordinators
/// @param exchange how nodes compare their data (anti-entropy)
/// @param scrub how a node regularly reads and checks all its data
/// @param frames the size limits of frames
/// @param transfer how messages larger than a frame are sent
/// @param membership how nodes monitor each other
/// @param bootstrap how often a node without a cluster asks the others
/// @param log the content and format of the log
/// @param shutdown the time limits of a stop
/// @param pekko the complete configuration of the actor system
/// @param warnings one sentence for each setting that is allowed but has a drawback; logged at the start
public record NodeSettings(
        NodePlace place,
        ClusterSettings cluster,
        Namespaces namespaces,
        AccessSettings access,
        RedisServerSettings redis,
        WorkLimits commands,
        HttpServerSettings http,
        TlsSettings tls,
        ProtectionSettings protection,
        StorageSettings storage,
        int lanes,
        ReplicaLimits replica,
        ReplicaActorSettings replicaActors,
        CoordinatorSettings coordinator,
        int coordinators,
        ExchangeSettings exchange,
        ScrubSettings scrub,
        FrameLimits frames,
        TransferLimits transfer,
        MembershipSettings membership,
        BootstrapLimits bootstrap,
        LogSettings log,
        ShutdownSettings shutdown,
        Config pekko,
        List<String> warnings) {

    /// The variables of the environment without which a configuration file cannot be empty.
    private static final List<String> REQUIRED =
            List.of("MURMUR_NODE_NAME", "MURMUR_NODE_DATA", "MURMUR_CLUSTER_NODES");

    public NodeSettings {
        warnings = List.copyOf(warnings);
    }

    /// Reads a file, its includes and the overrides of the environment.
    public static NodeSettings load(Path file, Map<String, String> environment) throws BadSettings {
        Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file is in a folder");
        ConfigurationFile.Content content = ConfigurationFile.parse(file, environment);
        List<String> warnings = new ArrayList<>();
        if (content.isEmpty()) {
            String emptiness = ConfigurationFile.emptinessOf(file);
            if (!environment.keySet().containsAll(REQUIRED)) {
                throw new BadSettings(List.of(emptiness + ". A node needs murmur.node.name, murmur.node.data and"
                        + " murmur.cluster.nodes at least, and what protects it"));
            }
            warnings.add(emptiness + ", so only variables of the environment and defaults hold");
        }
        return read(content.config(), folder, environment, new Problems(content.missing()), warnings);
    }

    /// Reads a configuration that overrides `reference.conf`, and ignores the environment.
    public static NodeSettings read(Config overrides) throws BadSettings {
        return read(overrides, Path.of(""), Map.of(), new Problems(), List.of());
    }

    /// These settings, reduced to the number of files that the process may open. Adds a warning if a limit is lowered.
    public NodeSettings within(OpenFiles.Allowance files) {
        int nodes = cluster.addresses().size();
        OpenFiles shares = OpenFiles.of(files.free(), nodes, redis.connectionsMax(), http.connectionsMax());
        List<String> told = new ArrayList<>(warnings);
        if (shares.redisConnections() < redis.connectionsMax() || shares.httpConnections() < http.connectionsMax()) {
            told.add("this process may have " + files.limit() + " files open: it takes " + shares.redisConnections()
                    + " connections of clients instead of " + redis.connectionsMax()
                    + " (murmur.redis.connections-max), and " + shares.httpConnections() + " instead of "
                    + http.connectionsMax() + " of murmur.http. For all of them raise the limit (ulimit -n,"
                    + " LimitNOFILE of systemd) to "
                    + (files.open() + OpenFiles.needed(nodes, redis.connectionsMax(), http.connectionsMax())));
        }
        return new NodeSettings(
                place,
                cluster,
                namespaces,
                access,
                redis.withConnectionsMax(shares.redisConnections()),
                commands,
                new HttpServerSettings(
                        http.bindHost(), http.port(), shares.httpConnections(), http.idleMillis(), http.browserHosts()),
                tls,
                protection,
                new StorageSettings(
                        storage.cacheBytes(),
                        storage.memtableBytes(),
                        storage.logBytesMax(),
                        storage.reserveBytes(),
                        storage.queueMax(),
                        shares.tables()),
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
                bootstrap,
                log,
                shutdown,
                PekkoSettings.withChannels(pekko, shares.channels()),
                told);
    }

    private static NodeSettings read(
            Config overrides, Path base, Map<String, String> environment, Problems problems, List<String> warnings)
            throws BadSettings {
        Config complete = ConfigurationFile.complete(overrides, environment, problems);
        return new SettingsReading(complete, base, problems).finish(warnings);
    }
}
