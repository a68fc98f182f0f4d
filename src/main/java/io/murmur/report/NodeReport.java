package io.murmur.report;

import io.murmur.actor.FrameStatistics;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.background.OutageWatch;
import io.murmur.actor.replica.ReplicaStatistics;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.Founders;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.config.settings.ClusterSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.leaderless.audit.AuditRefused;
import io.murmur.leaderless.outage.ConflictOutcome;
import io.murmur.leaderless.outage.ConflictingKey;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Activity;
import io.murmur.membership.peers.FeatureTracker;
import io.murmur.membership.rejoin.OldData;
import io.murmur.membership.rejoin.SelfRepairReport;
import io.murmur.membership.view.KnownCluster;
import io.murmur.metrics.NodeMetrics;
import io.murmur.metrics.NodeSource;
import io.murmur.replication.ConsensusGroups;
import io.murmur.replication.ReplicationModels;
import io.murmur.replication.linked.LinkHost;
import io.murmur.server.http.KeyListing;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.TransactionService;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.FailureDetection;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.server.http.status.Sizes;
import io.murmur.server.redis.session.RefusedSelects;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.hosting.ShardStatistics;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.Identity;
import io.murmur.storage.Release;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.transport.tls.CertificateState;
import io.murmur.transport.wire.DropReason;
import io.murmur.watch.CertificateWatch;
import io.murmur.watch.NodeLifecycle;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Provides the data that the node reports at `/status`, `/health` and `/metrics`. It collects this data from the
/// other components of the node. Thread-safe.
public final class NodeReport implements NodeView {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final double MILLIS_PER_SECOND = 1_000;

    /// The description of a node that has reached no other node since its start. It continues a sentence whose
    /// subject is the node.
    public static final String UNCONFIRMED =
            "does not serve from its own replicas until another node has confirmed that no copy of it is running;"
                + " start another node, or set murmur.membership.start-alone = on if all other nodes will stay down";

    /// The sources of the report that exist only once the node is a member of its cluster.
    ///
    /// @param addresses the addresses of the members
    /// @param connections the number of open client connections

    public record Membership(
            Supplier<ClusterSettings> addresses,
            MembersReport members,
            ReplicaStatistics replicas,
            ReplicationModels models,
            ConsensusGroups consensus,
            TransactionService transactions,
            KeyListing keyListing,
            OutageWatch outages,
            LongSupplier connections,
            FeatureTracker features,
            RefusedSelects refusedSelects,
            Supplier<List<RefusedCommand>> refusedCommands,
            Supplier<List<RefusedCommand>> refusedAtOtherNodes,
            LinkHost links,
            Supplier<List<TunedSetting>> tuned,
            Supplier<Map<String, List<TunedSetting>>> tunedAtOtherNodes,
            Supplier<Sizes> sizes) {

        KnownCluster known() {
            return members.known();
        }

        AgreedSettings agreed() {
            return known().agreedSettings();
        }

        Geography geography() {
            Map<NodeId, String> zones = new TreeMap<>();
            known().formed().members().forEach(member -> zones.put(member.node(), member.zone()));
            GroupPlan plan = consensus.plan();
            ShardStatistics statistics = consensus.statistics();
            Map<GroupId, NodeId> leaders = statistics == null ? Map.of() : statistics.leaders();
            List<Group> groups = plan.replicas().entrySet().stream()
                    .map(group -> new Group(
                            plan.namespaceOf(group.getKey()).name(),
                            group.getValue().voters(),
                            leaders.get(group.getKey())))
                    .toList();
            return new Geography(zones, known().linkTimes(), features.has(Feature.LEADER_PLACEMENT), groups);
        }

        NodeStatus.Databases databases() {
            long nowMillis = System.currentTimeMillis();
            return new NodeStatus.Databases(
                    features.has(Feature.DATABASES),
                    features.supportsDatabases(),
                    refusedSelects.all().stream()
                            .map(refused -> new NodeStatus.RefusedProgram(
                                    refused.program().host(),
                                    refused.program().user(),
                                    refused.program().client(),
                                    refused.program().database(),
                                    refused.count(),
                                    Math.max(0, nowMillis - refused.lastMillis()) / 1e3))
                            .toList());
        }
    }

    private final NodeSettings settings;
    private final DataDirectory dataDirectory;
    private final OldData oldData;
    private final SelfRepairReport selfRepair;
    private final LocalIdentity localIdentity;
    private final NodeLifecycle lifecycle;
    private final FrameStatistics frameStatistics;
    private final @Nullable CertificateWatch certificates;
    private final NodeMetrics metrics;
    private final String version = Release.ofThisProgram().version();
    private final long startedNanos = System.nanoTime();
    private volatile @Nullable Membership membership;
    private volatile Supplier<Activity> activity = () -> Activity.NONE;
    private volatile @Nullable Function<Boolean, ClusterFigures> figures;
    private volatile @Nullable Supplier<Backups> backups;
    private volatile Supplier<List<FormedCluster.Member>> loneFounders = List::of;
    private volatile int httpPort;
    private volatile int singlePort;

    /// @param certificates null if the node has no certificates
    public NodeReport(
            NodeSettings settings,
            DataDirectory dataDirectory,
            OldData oldData,
            LocalIdentity localIdentity,
            NodeLifecycle lifecycle,
            FrameStatistics frameStatistics,
            @Nullable CertificateWatch certificates,
            NodeMetrics metrics) {
        this.settings = settings;
        this.dataDirectory = dataDirectory;
        this.oldData = oldData;
        this.selfRepair = new SelfRepairReport(settings.selfRepair().isEnabled());
        this.localIdentity = localIdentity;
        this.lifecycle = lifecycle;
        this.frameStatistics = frameStatistics;
        this.certificates = certificates;
        this.metrics = metrics;
        bindMetrics();
    }

    /// Sets the port of the HTTP server, once the server is open.
    public void httpPort(int port) {
        httpPort = port;
    }

    public int httpPort() {
        return httpPort;
    }

    /// Sets the plain port, once it is bound. The plain port serves clients that do not support Redis Cluster.
    public void singlePort(int port) {
        singlePort = port;
    }

    @Override
    public int singlePort() {
        return singlePort;
    }

    /// Adds the sources that exist once the node is a member of its cluster.
    public void setMembership(Membership current) {
        current.models().bindMetrics(metrics);
        membership = current;
    }

    /// Sets the source of the members that could form a second cluster.
    public void setLoneFounders(Supplier<List<FormedCluster.Member>> source) {
        loneFounders = source;
    }

    private void bindMetrics() {
        metrics.bindNode(new NodeSource(
                () -> readiness().isReady(),
                // Both counts are of the other members, so this node is subtracted.
                () -> Math.max(0, members().size() - 1),
                () -> members().stream().filter(Member::reachable).count() - 1,
                this::partitionMapEpoch,
                this::partitionsFailingWrites,
                this::partitionsWithLostReplica,
                () -> keys().owned(),
                () -> keys().ownedFirst(),
                () -> clock().leadSeconds()));
        metrics.bindFrames(frameStatistics, this::expiredRequestCount);
        metrics.bindStorage(dataDirectory.counters());
        metrics.bindDisk(this::damagedRowCount, dataDirectory::freeBytes, settings.storage()::reserveBytes);
        metrics.bindLoneFounders(() -> loneFounders.get().size());
        metrics.bindSetAside(() ->
                setAside().stream().mapToLong(NodeStatus.SetAsideData::bytes).sum());
        if (settings.selfRepair().isEnabled()) {
            metrics.bindSelfRepair(selfRepair::current, this::wallMillis);
        }
    }

    public SelfRepairReport selfRepairReport() {
        return selfRepair;
    }

    @Override
    public SelfRepair selfRepair() {
        return SelfRepair.of(selfRepair.current(), wallMillis());
    }

    @Override
    public List<NodeStatus.SetAsideData> setAside() {
        return oldData.directories();
    }

    /// Returns the number of requests that had expired on arrival or while they were queued.
    private long expiredRequestCount() {
        Membership current = membership;
        long expiredInQueue = current == null ? 0 : current.replicas().expiredCount();
        return frameStatistics.expiredCount() + expiredInQueue;
    }

    private long damagedRowCount() {
        Membership current = membership;
        return current == null ? 0 : current.replicas().damagedCount();
    }

    @Override
    public CompletionStage<AuditResult> verify(
            List<Integer> partitions, boolean checksRows, long ticket, Set<NodeId> silent) {
        Membership current = membership;
        if (current == null) {
            return CompletableFuture.failedFuture(new AuditRefused("this node belongs to no cluster yet"));
        }
        Set<NodeId> notAsked = unreachable();
        notAsked.addAll(silent);
        return current.models().verify(partitions, checksRows, ticket, notAsked);
    }

    private Set<NodeId> unreachable() {
        Set<NodeId> unreachable = new TreeSet<>();
        for (Member member : members()) {
            if (member.id() != null && !member.reachable()) {
                unreachable.add(member.id());
            }
        }
        return unreachable;
    }

    @Override
    public CompletionStage<KeyState> explain(Key key, boolean isLocal) {
        Membership current = membership;
        if (current == null) {
            return CompletableFuture.failedFuture(new AuditRefused("this node belongs to no cluster yet"));
        }
        Set<NodeId> unreachable = unreachable();
        // For a local report, treat all other members as unreachable, so that none of them is asked.
        if (isLocal) {
            members().stream().map(Member::id).filter(Objects::nonNull).forEach(unreachable::add);
            unreachable.remove(identity().id());
        }
        return current.models().explain(current.agreed().namespaces().of(key), key, unreachable, isLocal);
    }

    @Override
    public @Nullable KeyListing keyListing() {
        Membership current = membership;
        return current == null ? null : current.keyListing();
    }

    @Override
    public OutageHistory outages() {
        Membership current = membership;
        return current == null ? OutageHistory.EMPTY : current.outages().history();
    }

    @Override
    public CompletionStage<List<OutageWithConflicts>> outagesWithConflicts() {
        return CompletableFuture.supplyAsync(
                () -> outages().newestFirst().stream()
                        .map(outage -> new OutageWithConflicts(
                                outage,
                                outage.conflicts().stream().map(this::outcomeOf).toList()))
                        .toList(),
                Thread::startVirtualThread);
    }

    private ConflictOutcome outcomeOf(ConflictingKey conflict) {
        Membership current = membership;
        Namespaces namespaces =
                current == null ? settings.namespaces() : current.agreed().namespaces();
        ConflictRule rule = namespaces.of(conflict.key()).conflict();
        try {
            StoredObject object = dataDirectory
                    .objects()
                    .uncached()
                    .decoded(conflict.partition(), conflict.key(), DataTypes::readObject);
            return ConflictOutcome.of(object, rule);
        } catch (IOException | MalformedBytes corrupt) {
            return ConflictOutcome.UNREADABLE;
        }
    }

    @Override
    public Readiness readiness() {
        Readiness current = lifecycle.current();
        String servingRestriction = servingRestriction();
        return current.isReady() && servingRestriction != null
                ? new Readiness(current.state(), current.detail() + "; it " + servingRestriction)
                : current;
    }

    @Override
    public @Nullable String stuckReason() {
        Membership current = membership;
        return current == null ? null : current.models().stuckReason();
    }

    /// Returns why other nodes refuse this node's certificate, or null if no reason is known.
    @Nullable
    public String refusedCertificate() {
        return certificates == null
                ? null
                : certificates.refusalByNodes(settings.tls().nodes());
    }

    /// Returns why this node does not serve requests from its own disk, or null if it does.
    private @Nullable String servingRestriction() {
        Membership current = membership;
        if (dataDirectory.isRebuilding()) {
            return "has lost data, and forwards client requests until it has fetched that data from the other nodes";
        }
        return current == null || current.known().isConfirmed() ? null : UNCONFIRMED;
    }

    @Override
    public Identity identity() {
        var peer = localIdentity.self();
        return new Identity(settings.place().name(), peer.node(), peer.incarnation(), peer.boot(), version);
    }

    @Override
    public long uptimeMillis() {
        return (System.nanoTime() - startedNanos) / NANOS_PER_MILLI;
    }

    @Override
    public @Nullable Agreement agreement() {
        Membership current = membership;
        if (current == null) {
            return null;
        }
        FormedCluster formed = current.known().formed();
        return new Agreement(
                formed.cluster(),
                formed.epoch(),
                formed.partitionMap(),
                current.agreed().namespaces(),
                Stream.concat(current.agreed().overruled().stream(), adviceForCluster(current))
                        .toList());
    }

    /// Returns the warnings that concern the whole cluster, if this node is the first reachable member.
    private Stream<String> adviceForCluster(Membership current) {
        KnownCluster known = current.known();
        FormedCluster formed = known.formed();
        NodeId self = localIdentity.self().node();
        if (formed.members().stream()
                .map(FormedCluster.Member::node)
                .takeWhile(node -> !node.equals(self))
                .anyMatch(known::isReachable)) {
            return Stream.empty();
        }
        // A founder that is present warns of its configuration itself.
        return Stream.concat(
                loneFounders.get().stream()
                        .filter(founder -> !founder.node().equals(self) && !known.isReachable(founder.node()))
                        .map(founder -> Founders.configurationAdvice(founder.name(), formed)),
                current.agreed().namespaces().all().stream()
                        .filter(namespace -> namespace.changes().isSuspended())
                        .map(namespace -> namespace.changes().suspensionAdvice(namespace.name())));
    }

    @Override
    public Geography geography() {
        Membership current = membership;
        return current == null ? Geography.UNKNOWN : current.geography();
    }

    /// Sets the source of the client activity, once the Redis server is bound.
    public void setActivitySource(Supplier<Activity> source) {
        activity = source;
    }

    @Override
    public Activity activity() {
        return activity.get();
    }

    /// Sets the source of [#clusterFigures], once the Redis server is bound.
    public void setFiguresSource(Function<Boolean, ClusterFigures> source) {
        figures = source;
    }

    @Override
    public @Nullable ClusterFigures clusterFigures(boolean wantsSamples) {
        Function<Boolean, ClusterFigures> source = figures;
        return source == null ? null : source.apply(wantsSamples);
    }

    /// Sets the source of [#backups], once the Redis server is bound.
    public void setBackupsSource(Supplier<Backups> source) {
        backups = source;
    }

    @Override
    public @Nullable Backups backups() {
        Supplier<Backups> source = backups;
        return source == null ? null : source.get();
    }

    @Override
    public List<Member> members() {
        Membership current = membership;
        return current == null
                ? configuredMembers()
                : current.members().describe(current.addresses().get());
    }

    /// Returns the configured nodes. Before the cluster is formed, the configuration is the only information about
    /// the members.
    private List<Member> configuredMembers() {
        String self = settings.place().name();
        return settings.cluster().addresses().stream()
                .map(node -> new Member(
                        node.name().equals(self) ? localIdentity.self().node() : null,
                        node.name(),
                        node.target(),
                        "",
                        "",
                        node.name().equals(self),
                        false,
                        uptimeMillis(),
                        "none",
                        null))
                .toList();
    }

    private long partitionsWithLostReplica() {
        Membership current = membership;
        FormedCluster formed = current == null ? null : current.known().formed();
        return formed == null ? 0 : formed.partitionMap().partitionsWithLostReplica(formed.nodes());
    }

    private long partitionMapEpoch() {
        Agreement agreement = agreement();
        return agreement == null ? 0 : agreement.partitionMap().epoch();
    }

    private long partitionsFailingWrites() {
        Membership current = membership;
        return current == null ? 0 : current.models().partitionsWithoutWriteQuorum();
    }

    /// Returns the number of partitions with fewer reachable replicas than a write in the default namespace needs.
    public long partitionsWithoutWriteQuorum() {
        Membership current = membership;
        if (current == null) {
            return 0;
        }
        int writeQuorum = current.agreed().namespaces().defaultNamespace().writeQuorum();
        return current.known().formed().partitionMap().replicaSets().stream()
                .filter(replicas -> current.known().get().countReachable(replicas.nodes())
                        < Math.min(writeQuorum, replicas.nodes().size()))
                .count();
    }

    @Override
    public NodeStatus.Keys keys() {
        Membership current = membership;
        return current == null
                ? new NodeStatus.Keys(0, 0, 0)
                : current.models().status().keys();
    }

    @Override
    public @Nullable Sizes sizes() {
        Membership current = membership;
        return current == null ? null : current.sizes().get();
    }

    @Override
    public NodeStatus.@Nullable Certificates certificates() {
        if (certificates == null) {
            return null;
        }
        CertificateState current = certificates.state();
        return new NodeStatus.Certificates(current.secondsLeft(), current.errors(), current.warnings());
    }

    @Override
    public NodeStatus.Traffic traffic() {
        Membership current = membership;
        return new NodeStatus.Traffic(
                metrics.readsPerSecond(),
                metrics.writesPerSecond(),
                metrics.operations().inFlight(),
                current == null ? 0 : (int) current.connections().getAsLong());
    }

    @Override
    public Map<String, Long> droppedFrames() {
        Map<String, Long> dropped = new TreeMap<>();
        for (DropReason reason : DropReason.values()) {
            dropped.put(reason.text(), frameStatistics.droppedCount(reason));
        }
        return dropped;
    }

    @Override
    public NodeStatus.Disk disk() {
        return new NodeStatus.Disk(
                dataDirectory.freeBytes(), settings.storage().reserveBytes(), dataDirectory.hasSpace());
    }

    @Override
    public NodeStatus.Storage storage() {
        StorageCounters counters = dataDirectory.counters();
        return new NodeStatus.Storage(
                counters.commits(),
                counters.requests(),
                counters.bytes(),
                counters.syncs(),
                counters.commitNanos() / 1e9);
    }

    @Override
    public NodeStatus.@Nullable Integrity integrity() {
        Membership current = membership;
        return current == null ? null : current.models().status().integrity();
    }

    @Override
    public NodeStatus.@Nullable ConsensusPartitions consensusPartitions() {
        Membership current = membership;
        return current == null ? null : current.models().status().groups();
    }

    @Override
    public @Nullable FailureDetection failureDetection() {
        Membership current = membership;
        return current == null ? null : current.members().describeDetection();
    }

    @Override
    public NodeStatus.Clock clock() {
        double guardSeconds = settings.membership().clockGuardMillis() / MILLIS_PER_SECOND;
        Membership current = membership;
        return current == null
                ? new NodeStatus.Clock(0, guardSeconds, null)
                : current.members().describeClock(guardSeconds);
    }

    @Override
    public long wallMillis() {
        Membership current = membership;
        return current == null ? System.currentTimeMillis() : current.known().wallMillis();
    }

    @Override
    public NodeStatus.@Nullable Databases databases() {
        Membership current = membership;
        return current == null ? null : current.databases();
    }

    @Override
    public List<RefusedCommand> refusedCommands() {
        Membership current = membership;
        return current == null ? List.of() : current.refusedCommands().get();
    }

    @Override
    public List<RefusedCommand> refusedAtOtherNodes() {
        Membership current = membership;
        return current == null ? List.of() : current.refusedAtOtherNodes().get();
    }

    @Override
    public List<LinkStatus> links() {
        Membership current = membership;
        return current == null ? List.of() : current.links().status();
    }

    @Override
    public Map<NodeId, String> linkedNames() {
        Membership current = membership;
        return current == null ? Map.of() : current.links().names();
    }

    @Override
    public List<TunedSetting> tuned() {
        Membership current = membership;
        return current == null ? List.of() : current.tuned().get();
    }

    @Override
    public Map<String, List<TunedSetting>> tunedAtOtherNodes() {
        Membership current = membership;
        return current == null ? Map.of() : current.tunedAtOtherNodes().get();
    }

    @Override
    public @Nullable TransactionService transactions() {
        Membership current = membership;
        return current == null ? null : current.transactions();
    }

    @Override
    public boolean enableDatabases() {
        Membership current = membership;
        return current != null && current.features().switchDatabasesOn();
    }
}
