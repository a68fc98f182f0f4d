package io.murmur.node;

import io.murmur.actor.ClusterClock;
import io.murmur.actor.Outbox;
import io.murmur.actor.background.Filling;
import io.murmur.actor.background.OutageWatch;
import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.actor.gossip.GossipView;
import io.murmur.actor.membership.StartsFile;
import io.murmur.actor.replica.ReplicaDependencies;
import io.murmur.actor.replica.ReplicaGate;
import io.murmur.actor.replica.ReplicaStatistics;
import io.murmur.capacity.Capacities;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.features.RaiseGate;
import io.murmur.cluster.gossip.DatedReport;
import io.murmur.cluster.load.LoadExchange;
import io.murmur.cluster.namespace.SizeSummary;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.selfrepair.NodeHealth;
import io.murmur.consensus.steward.Promise;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.leaderless.outage.OutageLog;
import io.murmur.leaderless.replica.LaneDecider;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.pubsub.Loop;
import io.murmur.messaging.pubsub.RelayedService;
import io.murmur.messaging.tracking.LeaderlessChanges;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.metrics.MeasuredCommands;
import io.murmur.metrics.MeasuredOperations;
import io.murmur.metrics.NodeMetrics;
import io.murmur.node.access.SharedUsers;
import io.murmur.node.configuration.BadSettings;
import io.murmur.node.epochs.EpochFunctions;
import io.murmur.node.epochs.EpochHost;
import io.murmur.node.epochs.KnownFunctions;
import io.murmur.node.epochs.Plans;
import io.murmur.node.epochs.PrefixSearch;
import io.murmur.node.epochs.WeakWrites;
import io.murmur.node.recovery.RecoveryHandler;
import io.murmur.node.recovery.RecoveryState;
import io.murmur.node.rejoin.Refill;
import io.murmur.node.settings.AgreedSettings;
import io.murmur.node.settings.MembershipSettings;
import io.murmur.node.settings.NodePlace;
import io.murmur.node.settings.NodeSettings;
import io.murmur.node.transport.FeatureTracker;
import io.murmur.node.transport.OwnAddress;
import io.murmur.node.watch.ClockWatch;
import io.murmur.node.watch.ReadinessGate;
import io.murmur.node.watch.SizeWatch;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.PlanService;
import io.murmur.server.http.RecoveryService;
import io.murmur.server.http.status.Sizes;
import io.murmur.server.redis.OperationRouter;
import io.murmur.server.redis.RedisServer;
import io.murmur.server.redis.admin.LiveSettings;
import io.murmur.server.redis.sentinel.Sentinel;
import io.murmur.server.redis.statistics.NodeStatistics;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.StateFile;
import io.murmur.transport.link.LoopDispatcher;
import io.murmur.transport.tls.ServerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The components of a node that exist once it is a member of a cluster: replicas, coordinators, membership and the
/// Redis server. [MurmurNode] creates this class and calls [#open]. [EpochHost] passes each later epoch to
/// [#applyEpoch].
final class ServingNode implements AutoCloseable, EpochHost.Member {

    private static final Logger LOG = LoggerFactory.getLogger(ServingNode.class);

    private final NodeSettings settings;
    private final OpenDataDirectory opened;
    private final SharedUsers users;
    private final NodeActors actors;
    private final RecoveryState recoveries;
    private final NodeReport report;
    private final NodeMetrics metrics;
    private final @Nullable ServerTls tls;
    private final Consumer<String> fatal;
    private final Departure departure;
    private final LiveSettings live;
    private final FeatureTracker features;

    private final CurrentCluster cluster;
    private final ReplicaStatistics replicas;
    private final OutageWatch outages;
    private final RebuildWatch rebuildWatch;
    private final DataPath dataPath;
    private final ClientOperations unmeasuredOperations;
    private final WeakWrites weakWrites;
    private final MeasuredOperations operations;
    private final ClusterClock clock = new ClusterClock();
    private final ClusterTracker tracker;
    private final GossipView gossip;
    private final Broker broker;
    private final Tracking tracking;
    private final Monitors monitors;
    private final LastBackup lastBackup;
    private final LoadHost load;
    private final CapacityHost capacityHost;
    private final Capacities capacities;
    private final KnownFunctions functions;
    private final ConsensusGroups consensus;
    private final LeaderlessModel leaderless;
    private final ReplicationModels models;
    private final EpochHost epochs;
    private final PrefixSearch prefixSearch;
    private volatile FormedCluster formed;
    private volatile AgreedSettings agreedSettings;
    private volatile @Nullable PlanService plans;
    /// The time at which this node began to accept later epochs from other members, or null before that.
    private volatile @Nullable Long listeningSinceNanos;

    private volatile @Nullable RecoveryService recovery;
    private volatile @Nullable RedisServer server;
    private boolean isDrained;

    /// @param tls the TLS setup for client connections, or null if they are not encrypted
    /// @param fatal halts the process with a message
    /// @param departure is notified when this node leaves the cluster
    /// @throws BadSettings if this version does not know a setting that the cluster has agreed on
    ServingNode(
            NodeSettings settings,
            OpenDataDirectory opened,
            SharedUsers users,
            NodeActors actors,
            RecoveryState recoveries,
            NodeReport report,
            NodeMetrics metrics,
            @Nullable ServerTls tls,
            Consumer<String> fatal,
            Departure departure,
            FormedCluster formed)
            throws BadSettings {
        this.settings = settings;
        this.opened = opened;
        this.users = users;
        this.actors = actors;
        this.recoveries = recoveries;
        this.report = report;
        this.metrics = metrics;
        this.tls = tls;
        this.fatal = fatal;
        this.formed = formed;
        this.departure = departure;
        this.live = new LiveSettings(
                settings.exchange().rate().perSecond(),
                settings.redis().slowMillis(),
                settings.log().level().name(),
                LogLevel::set);
        DataDirectory data = opened.dataDirectory();
        this.features = new FeatureTracker(
                actors.self().node(),
                formed,
                new StateFile<>(data.file(FeatureTracker.FILE), FeatureTracker.FORM),
                data,
                new RaiseGate(settings.membership().pekkoWaitMillis()));
        boolean hasServed = Files.exists(data.file(StartsFile.NAME).path());
        this.agreedSettings =
                AgreedSettings.of(settings.cluster().terms(), settings.place().name(), formed);
        agreedSettings
                .overruled()
                .forEach(message -> LOG.warn("The configuration differs from the cluster: {}", message));
        warnOfSmallCache(settings, agreedSettings);
        this.cluster = new CurrentCluster(
                data.identity().actor(),
                formed,
                agreedSettings.namespaces(),
                new SlotOrder(formed.partitionMap(), features, hasServed, System::nanoTime));
        this.gossip = new GossipView(formed.members().size(), System::nanoTime);
        this.tracker = actors.newTracker(formed, cluster, gossip, clock);
        this.broker = openBroker();
        this.tracking = openTracking();
        this.monitors = openMonitors();
        this.lastBackup = new LastBackup(data.file(LastBackup.FILE), metrics, tracker::wallMillis);
        this.load = new LoadHost(
                settings.place().name(),
                clock,
                new Outbox(actors.routes(), settings.frames()),
                metrics::requestCounts,
                lastBackup);
        this.capacityHost = new CapacityHost(
                actors.self().boot(),
                formed.partitionMap().partitions(),
                settings.resources().useBytesMax(),
                agreedSettings.namespaces());
        this.capacities = capacityHost.capacities();
        this.functions = new KnownFunctions(formed);
        this.consensus = new ConsensusGroups(
                ConsensusModel.planOf(formed, agreedSettings), actors.linkThread(), tracker::isConfirmed);
        var linkActors = new LoopDispatcher(actors.guardian(), actors.linkThread());
        var consensusDependencies = new ConsensusGroups.Dependencies(
                new Outbox(actors.routes(), settings.frames()),
                new BusyLinks(
                        actors,
                        linkActors,
                        new Outbox(actors.routes(), settings.frames()),
                        () -> otherMembers(node -> tracker.isConfirmed() && tracker.isReachable(node))),
                broker,
                tracking,
                monitors,
                metrics.keys(),
                capacities,
                functions::get,
                tracker::isReachable,
                tracker::mayReceiveLeaders,
                node -> tracker.linkTimes().roundTripNanos(actors.self().node(), node),
                tracker::hasDatabases,
                this::mayTurnTimeBack,
                features,
                live,
                () -> clock.now().wallMillis(),
                fatal,
                actors::stopOldCopy);
        this.replicas = new ReplicaStatistics(formed.partitionMap().partitions().count());
        this.outages = newOutageWatch();
        this.dataPath = new DataPath(
                opened.lanes(),
                settings.replicaActors(),
                settings.coordinators(),
                settings.coordinator(),
                replicaDependencies(),
                cluster,
                new DataPath.GossipDependencies(
                        formed,
                        Duration.ofMillis(settings.membership().gossipMillis()),
                        gossip,
                        () -> metrics.readsPerSecond() + metrics.writesPerSecond(),
                        () -> report.disk().freeBytes()),
                new DataPath.Threads(linkActors::wake, settings.redis().threads() == 1 ? linkActors.register() : null));
        formed.members().forEach(member -> metrics.latencies().name(member.node(), member.name()));
        this.leaderless = new LeaderlessModel(data, cluster, dataPath, replicas);
        this.models = new ReplicationModels(
                List.of(leaderless, new ConsensusModel(consensus, settings, data, consensusDependencies, cluster)));
        this.rebuildWatch = new RebuildWatch(data, models, this::knowsLatestEpoch, this::hasWaitedForMembers);
        this.unmeasuredOperations = new OperationRouter(dataPath.coordinators(), consensus::plan, consensus.commands());
        this.weakWrites = new WeakWrites(unmeasuredOperations, cluster);
        this.operations =
                new MeasuredOperations(weakWrites, metrics.operations(), metrics.latencies(), System::nanoTime);
        this.prefixSearch = new PrefixSearch(
                unmeasuredOperations,
                consensus::compareNamespace,
                cluster,
                formed.terms().partitions(),
                () -> features.has(Feature.DATABASES) ? Key.DATABASES : 1,
                Safeguards.ALL);
        this.epochs =
                new EpochHost(settings, data, formed, actors.epochs(), actors.addresses(), recoveries, features, this);
        tracker.whenUpdated(view -> {
            BrokerHost.updateMembers(view, tracker.members(), actors.self().node(), broker);
            recoveries.recordMembers(view, cluster.get().peers()::contains);
        });
    }

    /// Returns whether this node can be sure that it knows the latest epoch.
    ///
    /// An outdated copy of a data directory may have an old partition map, according to which it lacks no data. A
    /// member confirms a start only if it knows no later epoch, and a majority of the members cannot all have
    /// missed an epoch.
    private boolean knowsLatestEpoch() {
        List<NodeId> nodes = formed.nodes();
        return nodes.size() == 1
                || (tracker.isConfirmed()
                        && (formed.isAsFormed()
                                || recoveries.isFilling()
                                || nodes.stream().filter(tracker::isReachable).count()
                                        >= Quorums.majorityOf(nodes.size())));
    }

    /// Returns whether a Raft group may set the time in its log back. That is allowed only if a majority of the
    /// clocks agrees on the earlier time.
    private boolean mayTurnTimeBack() {
        return features.has(Feature.TIME_GOES_BACK)
                && tracker.isConfirmed()
                && clock.uncertaintyMillis() <= settings.membership().clockGuardMillis();
    }

    private void watchClocks() {
        ClockWatch watch = new ClockWatch();
        metrics.bindClockWatch(watch::jumpedSeconds, watch::writtenAheadSeconds);
        actors.schedulePeriodically(Duration.ofSeconds(1), () -> {
            if (tracker.isConfirmed()) {
                Now now = clock.now();
                watch.check(now.nanos(), now.wallMillis(), HybridTime.millisOf(models.newestWriteTime()));
            }
        });
    }

    private void watchSelfRepair() {
        report.selfRepairReport().setSource(epochs::selfRepair);
        if (settings.selfRepair().isEnabled()) {
            actors.schedulePeriodically(Duration.ofSeconds(1), report.selfRepairReport()::logChanges);
        }
    }

    private void watchSizes() {
        metrics.bindSizes(this::sizeSummary, this::tombstones);
        SizeWatch watch = new SizeWatch(settings.place().name(), text -> LOG.warn("Check the sizes: {}", text));
        actors.schedulePeriodically(SizeWatch.INTERVAL, () -> watch.check(sizes(), System.nanoTime()));
    }

    /// Returns the free space that a member has last reported, less the reserve. All members are assumed to have the
    /// reserve of this node.
    private OptionalLong spareDiskBytesOf(NodeId node) {
        OptionalLong freeBytes = freeDiskBytesOf(node);
        return freeBytes.isEmpty()
                ? freeBytes
                : OptionalLong.of(freeBytes.getAsLong() - settings.storage().reserveBytes());
    }

    private OptionalLong freeDiskBytesOf(NodeId node) {
        if (node.equals(actors.self().node())) {
            // Gossip has no report in the first second after a start.
            return OptionalLong.of(report.disk().freeBytes());
        }
        DatedReport known = gossip.reportOf(node);
        return known == null
                ? OptionalLong.empty()
                : OptionalLong.of(known.report().condition().freeDiskBytes());
    }

    private void exchangeLoad() {
        load.tick(formed.members().stream()
                .filter(member -> !member.node().equals(actors.self().node()))
                .map(member ->
                        new LoadExchange.Member(member.node(), member.name(), tracker.isReachable(member.node())))
                .toList());
    }

    private NodeView.ClusterFigures clusterFigures(boolean wantsSamples) {
        Map<String, Integer> levels = new TreeMap<>();
        namesOfOtherMembers().forEach((node, name) -> levels.put(name, features.supportedBy(node)));
        levels.values().removeIf(level -> level == 0);
        levels.put(settings.place().name(), Feature.ownLevel());
        return new NodeView.ClusterFigures(load.snapshot(wantsSamples), levels, lastBackup.ageSeconds());
    }

    private SizeSummary sizeSummary() {
        return SizeSummary.of(cluster.current(), capacities);
    }

    private Sizes sizes() {
        return Sizes.of(sizeSummary(), tombstones());
    }

    private long tombstones() {
        return replicas.tombstones() + consensus.paxosStatistics().tombstones();
    }

    /// Returns whether this node has waited long enough for other members to contact it. The backup of a single node
    /// may date from before its cluster grew, and the node can learn this only when a member contacts it.
    private boolean hasWaitedForMembers() {
        Long sinceNanos = listeningSinceNanos;
        long waitNanos = formed.nodes().size() == 1
                ? TimeUnit.MILLISECONDS.toNanos(settings.bootstrap().founderWaitMillis())
                : 0;
        return sinceNanos != null && System.nanoTime() - sinceNanos >= waitNanos;
    }

    private Broker openBroker() {
        return new Broker(
                settings.redis().pubsub(),
                actors.self().boot(),
                Loop.of(actors.linkThread().executor()),
                new BrokerHost(new Outbox(actors.routes(), settings.frames()), opened.dataDirectory()));
    }

    private Tracking openTracking() {
        Tracking newTracking = new Tracking(
                settings.redis().trackingBytesMax(),
                actors.self().boot(),
                new TrackingHost(broker, features, clock),
                Safeguards.ALL);
        newTracking.updateMembers(otherMembers(_ -> true));
        broker.setRelayReceiver(RelayedService.TRACKING, newTracking::receive);
        metrics.bindTracking(newTracking::figures);
        return newTracking;
    }

    private Monitors openMonitors() {
        Monitors newMonitors = new Monitors(actors.self().boot(), new MonitorHost(broker, features));
        newMonitors.updateMembers(namesOfOtherMembers());
        broker.setRelayReceiver(RelayedService.MONITOR, newMonitors::receive);
        return newMonitors;
    }

    private Map<NodeId, String> namesOfOtherMembers() {
        return formed.members().stream()
                .filter(member -> !member.node().equals(actors.self().node()))
                .collect(Collectors.toMap(FormedCluster.Member::node, FormedCluster.Member::name));
    }

    private OutageWatch newOutageWatch() {
        NodeId self = actors.self().node();
        ClusterState known = cluster.get();
        Map<NodeId, Set<Integer>> sharedPartitions = new TreeMap<>();
        known.peers().forEach(peer -> sharedPartitions.put(peer, new TreeSet<>(known.sharedWith(peer))));
        StateFile<OutageHistory> file = new StateFile<>(
                opened.dataDirectory().file("cuts"),
                new StateFile.Codec<>(
                        OutageHistory.EMPTY,
                        OutageHistory::encode,
                        OutageHistory::decode,
                        "this node does not know of earlier network partitions"));
        OutageLog log = new OutageLog(sharedPartitions, file.read(), System.currentTimeMillis());
        return new OutageWatch(self, log, replicas::createdEventCount, System::currentTimeMillis, file::storeAsync);
    }

    private ReplicaDependencies replicaDependencies() {
        DataDirectory dataDirectory = opened.dataDirectory();
        var decider = new LaneDecider(cluster, settings.replica(), Safeguards.ALL);
        var gate = new ReplicaGate(
                dataDirectory::hasSpace,
                () -> dataDirectory.freeSpace() != FreeSpace.NONE,
                this::mayServe,
                tracker::isClockSkewed,
                recoveries::isFilling);
        return new ReplicaDependencies(
                dataDirectory.identity().actor(),
                dataDirectory,
                decider,
                new LaneRunners(
                        users.users().commands(),
                        broker,
                        monitors,
                        functions::get,
                        tracker::hasDatabases,
                        consensus.scriptInfo(),
                        opened.lanes(),
                        settings),
                tracker::hasLeaderlessCommands,
                cluster,
                settings.replica(),
                gate,
                replicas,
                capacities,
                row -> {
                    outages.onRowStored(row);
                    LeaderlessChanges.onRowStored(row, tracking);
                },
                clock,
                actors.routes(),
                settings.frames(),
                new ReplicaDependencies.Stops(fatal, actors::stopOldCopy));
    }

    private boolean mayServe() {
        return tracker.mayServe() && !actors.isMisplaced();
    }

    /// Recovers the replicas, contacts the other members, and then opens the Redis server. The server opens last, so
    /// that the first commands do not fail for lack of reachable replicas.
    ///
    /// @param onWaiting called with the members that the node is waiting for, if the wait is long
    /// @param onServerFailure called if the Redis server stops listening
    void open(Consumer<List<InetSocketAddress>> onWaiting, Runnable onServerFailure)
            throws IOException, ExecutionException, InterruptedException {
        // These three steps must run before a rebuild can end, and before a recovery can start to refill the data
        // directory.
        models.prepareEpoch(formed, agreedSettings);
        actors.recordStart(models);
        Promise promise = epochs.readPromise();
        recoveries.joinCluster(
                formed.cluster(), models, () -> cluster.get().partitions().isEmpty());
        actors.joinCluster(
                formed,
                dataPath.newDispatcher(
                        actors.transfers(),
                        users.inbox(),
                        capacityHost.inbox(),
                        consensus::receive,
                        load::receive,
                        broker,
                        metrics.keys()));
        rebuildWatch.poll();
        leaderless
                .start(
                        actors,
                        settings,
                        live,
                        opened.wasCleanShutdown(),
                        outages::onNotice,
                        () -> Steps.mustCatchUpAll(formed, actors.self().node()))
                .get();
        users.start(
                actors.guardian(),
                () -> otherMembers(_ -> true),
                Duration.ofMillis(settings.membership().gossipMillis()),
                new Outbox(actors.routes(), settings.frames()),
                features,
                tracker::isConfirmed);
        capacityHost.start(
                actors.guardian(),
                () -> otherMembers(node ->
                        features.has(Feature.SIZE_LIMITS) && tracker.isConfirmed() && tracker.isReachable(node)),
                () -> features.has(Feature.KEY_AGES),
                new Outbox(actors.routes(), settings.frames()));
        NodeTopology topology = new NodeTopology(
                tracker, cluster, consensus, report, settings.place().sentinelPort());
        RedisServer redisServer = RedisServer.bind(
                settings.redis(),
                new RedisServer.Services(
                        operations,
                        tracker,
                        topology,
                        cluster,
                        users.users(),
                        broker,
                        tracking,
                        monitors,
                        new NodeStatistics(
                                metrics.keys(),
                                capacities,
                                capacityHost::findIdleTime,
                                actors.statistics()::bytesIn,
                                actors.statistics()::bytesOut),
                        lastBackup::recordCompletion,
                        live,
                        tls,
                        consensusServices()),
                new SecureRandom());
        server = redisServer;
        report.setActivitySource(redisServer::activity);
        report.setFiguresSource(this::clusterFigures);
        metrics.bindAccess(users.users().audit().counts());
        redisServer.onTermination(() -> {
            if (!departure.hasStartedDrain()) {
                onServerFailure.run();
            }
        });
        metrics.bindServer(redisServer::connections, redisServer.statistics());
        metrics.bindGossip(() -> gossip.oldestAgeSeconds(actors.self().node()));
        report.singlePort(redisServer.singlePort());
        report.setMembership(new NodeReport.Membership(
                () -> agreedSettings,
                actors.addresses()::current,
                tracker,
                replicas,
                models,
                consensus,
                new CrossGroupTransactionService(consensus, tracker::wallMillis),
                outages,
                redisServer::connections,
                features,
                redisServer.statistics().refusedSelects(),
                this::sizes));
        recovery = newRecoveryHandler();
        ClientEndpoints endpoints =
                new ClientEndpoints(settings.place().address().host(), redisServer.port(), report.httpPort());
        tracker.setOwnEndpoints(endpoints);
        actors.startMembership(
                formed,
                endpoints,
                topology.plainPorts(),
                tracker,
                outages,
                features,
                models,
                epochs::heartbeatAttachment);
        epochs.start(actors.guardian(), actors.self(), promise);
        listeningSinceNanos = System.nanoTime();
        plans = new Plans(epochs, prefixSearch, live, capacities, this::spareDiskBytesOf);
        watchClocks();
        watchSizes();
        watchSelfRepair();
        actors.schedulePeriodically(Duration.ofSeconds(1), () -> {
            metrics.setLinkTimes(tracker.roundTripSeconds());
            exchangeLoad();
        });
        actors.schedulePeriodically(Sentinel.TICK_INTERVAL, redisServer.sentinel()::tick);
        lookForDuplicate();
        MembershipSettings membershipSettings = settings.membership();
        new ReadinessGate(membershipSettings.unreachableMillis(), membershipSettings.heartbeatMillis())
                .await(
                        () -> new ReadinessGate.View(
                                departure.hasStartedDrain() ? List.of() : unreachableAddresses(),
                                report.partitionsWithoutWriteQuorum() == 0),
                        onWaiting);
        prepareUsers();
        if (!departure.hasStartedDrain()) {
            redisServer.open();
            load.onServerOpened(redisServer);
        }
    }

    /// Returns why this node does not count towards quorums yet although it serves clients, or null if it counts.
    /// During a rolling restart, the operator must wait for null before restarting the next node.
    @Nullable
    String obstacleToReadiness() {
        if (departure.hasStartedDrain()) {
            return null;
        }
        // Report the certificate only if no member is reachable. The other nodes may trust an authority that this
        // node does not know.
        String refusal = tracker.isAlone() ? report.refusedCertificate() : null;
        if (refusal != null) {
            return "other nodes refuse its certificate: " + refusal;
        }
        String obstacle = models.describeCatchUp();
        if (obstacle == null && isAboutToServe()) {
            obstacle = "finishes its rebuild";
        }
        if (obstacle == null && settings.selfRepair().isEnabled()) {
            obstacle = Refill.describe(formed, actors.self().node());
        }
        return obstacle == null ? null : "it serves clients, but does not count for a majority while it " + obstacle;
    }

    /// Returns whether the replicas are complete, but the heartbeats do not report this yet.
    private boolean isAboutToServe() {
        return tracker.isConfirmed() && !tracker.mayServe() && knowsLatestEpoch() && models.isRebuilt();
    }

    @Override
    public void applyEpoch(FormedCluster nextEpoch) throws IOException, BadSettings {
        NodeId self = actors.self().node();
        // This node is not a member in the new epoch.
        if (nextEpoch.nameOf(self) == null) {
            actors.applyEpoch(nextEpoch);
            departure.onMembershipEnded(nextEpoch);
            return;
        }
        AgreedSettings nextSettings =
                AgreedSettings.of(settings.cluster().terms(), settings.place().name(), nextEpoch);
        Set<NodeId> joined = new TreeSet<>(nextEpoch.nodes());
        formed.nodes().forEach(joined::remove);
        functions.applyEpoch(nextEpoch);
        capacityHost.applyEpoch(nextSettings.namespaces());
        models.prepareEpoch(nextEpoch, nextSettings);
        cluster.applyEpoch(nextEpoch, nextSettings.namespaces());
        if (settings.resources().warningFor(agreedSettings.namespaces()) == null) {
            warnOfSmallCache(settings, nextSettings);
        }
        agreedSettings = nextSettings;
        formed = nextEpoch;
        Map<NodeId, Set<Integer>> sharedPartitions = new TreeMap<>();
        otherMembers(_ -> true)
                .forEach(node ->
                        sharedPartitions.put(node, new TreeSet<>(cluster.get().sharedWith(node))));
        outages.updateMembers(sharedPartitions, joined);
        features.updateMembers(otherMembers(_ -> true));
        tracking.updateMembers(otherMembers(_ -> true));
        monitors.updateMembers(namesOfOtherMembers());
        nextEpoch.members().forEach(member -> metrics.latencies().name(member.node(), member.name()));
        actors.applyEpoch(nextEpoch);
        tracker.applyEpoch(nextEpoch);
        models.applyEpoch(nextEpoch);
        departure.applyEpoch(nextEpoch);
    }

    @Override
    public Steps.NodeProgress facts() {
        FormedCluster known = formed;
        NodeId self = actors.self().node();
        Filling.Progress moves = leaderless.moves();
        Map<Integer, Long> caughtUp = new TreeMap<>(moves.done().caughtUp());
        Map<Integer, Long> epochsByPartition = new TreeMap<>();
        for (int partition = 0; partition < known.terms().partitions(); partition++) {
            PartitionMap.ReplicaSet replicaSet =
                    known.partitionMap().replicaSets().get(partition);
            if (self.equals(replicaSet.nodeToCatchUp())) {
                epochsByPartition.put(partition, replicaSet.epoch());
            }
        }
        // `caughtUp` starts as the progress of the leaderless model. A moving partition stays in it only if all
        // models have caught up.
        Set<Integer> done = models.caughtUpPartitions(epochsByPartition);
        caughtUp.keySet().removeIf(partition -> epochsByPartition.containsKey(partition) && !done.contains(partition));
        boolean isWaitingForClients = moves.emptyEpoch() == known.epoch() && departure.waitsForClients(known);
        return new Steps.NodeProgress(
                new Moves.Done(caughtUp, moves.done().emptied()),
                // Report that this node is empty only after it has disconnected its clients, because the report leads
                // to its removal.
                isWaitingForClients ? 0 : moves.emptyEpoch(),
                Steps.mustSearchForKeys(known, self)
                        ? prefixSearch.resultFor(known, settings.redis().commandTimeoutMillis())
                        : Steps.KeySearchResult.UNKNOWN);
    }

    @Override
    public boolean isConfirmed() {
        return tracker.isConfirmed();
    }

    @Override
    public LinkTimes linkTimes() {
        return tracker.linkTimes();
    }

    @Override
    public boolean isServing(NodeId node) {
        return cluster.get().isReachable(node);
    }

    @Override
    public boolean isReachable(NodeId node) {
        return tracker.isReachable(node);
    }

    @Override
    public long storedBytes() {
        return models.status().storedBytes();
    }

    @Override
    public NodeHealth health() {
        // A negative number means that the free space is unknown.
        long freeBytes = report.disk().freeBytes();
        return new NodeHealth(
                mayServe() && !opened.dataDirectory().isRebuilding() && models.isIntact(),
                storedBytes(),
                Math.max(0, spareDiskBytesOf(actors.self().node()).orElse(0)),
                freeBytes >= 0 && freeBytes < NodeHealth.FREE_BYTES_MIN,
                weakWrites.namespaces());
    }

    @Override
    public Set<Integer> largePartitions() {
        return consensus.plan().homesOfTogether();
    }

    /// Returns the service for `murmur plan`, or null until [#open] has started the heartbeats.
    @Nullable
    PlanService plans() {
        return plans;
    }

    private RedisServer.RaftServices consensusServices() {
        return new RedisServer.RaftServices(
                consensus::plan,
                consensus.commands(),
                new MeasuredCommands(metrics.operations(), metrics.latencies()),
                consensus.scriptInfo(),
                consensus.thread(),
                new EpochFunctions(epochs, functions, settings.frames().frameBytesMax(), this::freeDiskBytesOf));
    }

    /// Logs a warning if no other node has confirmed this start. The warning explains why this node refuses even
    /// commands that need no other node.
    void warnIfUnconfirmed() {
        if (!tracker.isConfirmed()) {
            LOG.warn("This node {}", NodeReport.UNCONFIRMED);
        }
    }

    private void prepareUsers() throws InterruptedException {
        if (features.has(Feature.SHARED_USERS)) {
            users.fetchUsersFrom(otherMembers(tracker::isReachable));
        }
        users.users().warmUp();
    }

    private List<NodeId> otherMembers(Predicate<NodeId> filter) {
        return formed.members().stream()
                .map(FormedCluster.Member::node)
                .filter(node -> !node.equals(actors.self().node()) && filter.test(node))
                .toList();
    }

    /// Returns the service for `murmur recover`, or null until [#open] has created it.
    @Nullable
    RecoveryService recovery() {
        return recovery;
    }

    private RecoveryHandler newRecoveryHandler() {
        var check = new ServiceCheck(
                epochs,
                cluster,
                cluster,
                unmeasuredOperations,
                () -> report.readiness().isReady());
        return new RecoveryHandler(
                () -> formed,
                recoveries,
                tracker::members,
                models::newestWriteTime,
                models::rebuildSourcesNeeded,
                check);
    }

    /// Returns the addresses of the unreachable members.
    private List<InetSocketAddress> unreachableAddresses() {
        return tracker.unreachableAddresses(actors.addresses().current());
    }

    /// Checks whether another process runs with this node's identity. Only an isolated node needs this check. A node
    /// that reaches other members learns of a duplicate from them.
    void lookForDuplicate() {
        if (tracker.isAlone() && !departure.hasStartedDrain()) {
            Introduction self = actors.self();
            NodePlace place = settings.place();
            String duplicate = new OwnAddress(
                            place.address().host(),
                            place.httpPort(),
                            self.node().bits(),
                            self.boot(),
                            tls)
                    .findDuplicate();
            if (duplicate != null) {
                fatal.accept(duplicate);
            }
        }
    }

    /// Returns whether this node leaves the Pekko cluster when it stops. A member of an earlier release could not
    /// contact the next process at this address afterwards.
    boolean mayLeavePekkoCluster() {
        return features.has(Feature.SCALABLE_MEMBERSHIP) && settings.shutdown().pekkoMillis() > 0;
    }

    int redisPort() {
        RedisServer opened = server;
        return opened == null ? 0 : opened.port();
    }

    /// Stops accepting commands, and waits up to `millis` for the commands in progress.
    synchronized void drain(long millis) {
        RedisServer opened = server;
        if (opened != null && !isDrained) {
            isDrained = true;
            opened.stop(millis);
        }
    }

    /// Closes the components that do not stop with the actor system.
    @Override
    public void close() throws IOException {
        rebuildWatch.close();
        models.close();
    }

    private static void warnOfSmallCache(NodeSettings settings, AgreedSettings agreed) {
        String warning = settings.resources().warningFor(agreed.namespaces());
        if (warning != null) {
            LOG.warn(warning);
        }
    }
}
