package io.murmur.config.settings;

import com.typesafe.config.Config;
import io.murmur.access.AccessSettings;
import io.murmur.cluster.bootstrap.BootstrapLimits;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.PlacementSettings;
import io.murmur.cluster.selfrepair.SelfRepairSettings;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.MachineSize;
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

/// All settings of one node. Immutable.
///
/// @param place the name, addresses, ports and data directory
/// @param cluster the settings that all nodes have in common
/// @param namespaces the configured rules for keys. The cluster agrees on them, see [ClusterSettings#terms].
/// @param access the users and their permissions
/// @param redis the settings of the Redis server
/// @param commands the limits for one command in a `raft` namespace
/// @param leaderlessCommands the limits for one command that the first replica of a leaderless key executes
/// @param farLinkMillis the round trip time from which `raft` and `paxos` send extra messages to save waiting time
/// @param http the settings of the HTTP server
/// @param tls the certificates, and which connections are encrypted
/// @param links how this node reaches linked clusters
/// @param protection the protections that this configuration requires or switches off, which the data directory
///     records
/// @param storage the limits of the data directory
/// @param lanes the number of journals, which is fixed for a data directory
/// @param replica the limits of the replicas
/// @param replicaActors the settings of the actors that hold the replicas
/// @param coordinator the limits of each coordinator
/// @param coordinators the number of coordinators
/// @param exchange the settings of anti-entropy, in which nodes compare their data
/// @param scrub the settings of the scrub, which regularly reads and checks all data
/// @param frames the size limits of frames
/// @param transfer the limits for sending messages that are larger than a frame
/// @param membership the settings with which nodes monitor each other
/// @param placement the settings for the automatic placement of leaders
/// @param selfRepair whether and when this node agrees to repairs without an operator
/// @param bootstrap the intervals at which a node without a cluster contacts the other nodes
/// @param log the content and format of the log
/// @param shutdown the time limits of a shutdown
/// @param resources the memory plan, and the sizes that belong to no other block
/// @param pekko the complete configuration of the actor system
/// @param warnings one message for each setting that is allowed but has a drawback. They are logged at startup.
public record NodeSettings(
        NodePlace place,
        ClusterSettings cluster,
        Namespaces namespaces,
        AccessSettings access,
        RedisServerSettings redis,
        WorkLimits commands,
        WorkLimits leaderlessCommands,
        long farLinkMillis,
        HttpServerSettings http,
        TlsSettings tls,
        LinkLogin links,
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
        PlacementSettings placement,
        SelfRepairSettings selfRepair,
        BootstrapLimits bootstrap,
        LogSettings log,
        ShutdownSettings shutdown,
        NodeResources resources,
        Config pekko,
        List<String> warnings) {

    /// The environment variables that must all be set if the configuration file is empty.
    private static final List<String> REQUIRED_VARIABLES =
            List.of("MURMUR_NODE_NAME", "MURMUR_NODE_DATA", "MURMUR_CLUSTER_NODES");

    public NodeSettings {
        warnings = List.copyOf(warnings);
    }

    /// Reads the settings from a file, its included files and the overrides of the environment.
    public static NodeSettings load(Path file, Map<String, String> environment) throws BadSettings {
        return load(file, environment, MachineSize.ofThisProcess());
    }

    static NodeSettings load(Path file, Map<String, String> environment, MachineSize machine) throws BadSettings {
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file is in a directory");
        ConfigurationFile.Content content = ConfigurationFile.parse(file, environment);
        List<String> warnings = new ArrayList<>();
        if (content.isEmpty()) {
            String emptyFileMessage = ConfigurationFile.emptyFileMessage(file);
            if (!environment.keySet().containsAll(REQUIRED_VARIABLES)) {
                throw new BadSettings(
                        List.of(emptyFileMessage + ". A node needs at least murmur.node.name, murmur.node.data,"
                                + " murmur.cluster.nodes and its security settings"));
            }
            warnings.add(emptyFileMessage + ", so only environment variables and defaults apply");
        }
        return read(content.config(), directory, environment, machine, new Problems(content.missing()), warnings);
    }

    /// Reads a configuration that overrides `reference.conf`, and ignores the environment and the machine.
    public static NodeSettings read(Config overrides) throws BadSettings {
        return read(overrides, Path.of(""), Map.of(), MachineSize.REFERENCE, new Problems(), List.of());
    }

    /// Returns these settings with their limits reduced to fit the number of files that the process may open. Adds a
    /// warning if a connection limit is lowered.
    public NodeSettings fittedTo(OpenFiles.Allowance allowance) {
        int nodeCount = cluster.addresses().size();
        int threads = redis.threads() + redis.pubsub().threads();
        OpenFiles budget =
                OpenFiles.of(allowance.free(), nodeCount, threads, redis.connectionsMax(), http.connectionsMax());
        long needed = OpenFiles.descriptorsNeeded(nodeCount, threads, redis.connectionsMax(), http.connectionsMax());
        List<String> allWarnings = new ArrayList<>(warnings);
        if (budget.redisConnections() < redis.connectionsMax() || budget.httpConnections() < http.connectionsMax()) {
            allWarnings.add("this process may have " + allowance.limit() + " files open: it accepts "
                    + budget.redisConnections()
                    + " client connections instead of " + redis.connectionsMax()
                    + " (murmur.redis.connections-max), and " + budget.httpConnections()
                    + " HTTP connections instead of "
                    + http.connectionsMax() + " (murmur.http.connections-max). To allow all of them, raise the limit"
                    + " (ulimit -n, LimitNOFILE of systemd) to "
                    + (allowance.open() + needed));
        }
        return new NodeSettings(
                place,
                cluster,
                namespaces,
                access,
                redis.withConnectionsMax(budget.redisConnections()),
                commands,
                leaderlessCommands,
                farLinkMillis,
                new HttpServerSettings(
                        http.bindHost(),
                        http.port(),
                        budget.httpConnections(),
                        http.idleMillis(),
                        http.browserHosts(),
                        http.allowsRemotePlans()),
                tls,
                links,
                protection,
                new StorageSettings(
                        storage.cacheBytes(),
                        storage.memtableBytes(),
                        storage.logBytesMax(),
                        storage.reserveBytes(),
                        storage.queueMax(),
                        budget.tables()),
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
                PekkoSettings.withChannelLimit(pekko, budget.channels()),
                allWarnings);
    }

    private static NodeSettings read(
            Config overrides,
            Path baseDirectory,
            Map<String, String> environment,
            MachineSize machine,
            Problems problems,
            List<String> warnings)
            throws BadSettings {
        ConfigurationFile.Complete complete = ConfigurationFile.complete(overrides, environment, machine, problems);
        return new SettingsReader(complete, baseDirectory, problems).readAll(warnings);
    }
}
