package io.murmur.node;

import io.murmur.actor.membership.StartsFile;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.features.RaiseGate;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.config.settings.NodePlace;
import io.murmur.config.settings.NodeSettings;
import io.murmur.consensus.steward.Promise;
import io.murmur.membership.epochs.EpochFunctions;
import io.murmur.membership.epochs.EpochHost;
import io.murmur.membership.epochs.LinkPlans;
import io.murmur.membership.epochs.Plans;
import io.murmur.membership.epochs.RegionRebuilds;
import io.murmur.membership.peers.FeatureTracker;
import io.murmur.membership.peers.OwnAddress;
import io.murmur.membership.recovery.RecoveryHandler;
import io.murmur.membership.view.ClientView;
import io.murmur.membership.view.KnownCluster;
import io.murmur.membership.view.SlotOrder;
import io.murmur.messaging.hosting.BrokerHost;
import io.murmur.metrics.MeasuredCommands;
import io.murmur.protection.SharedUsers;
import io.murmur.replication.ConsensusGroups;
import io.murmur.replication.ReplicationModels;
import io.murmur.replication.ServiceCheck;
import io.murmur.replication.SurvivingReplicas;
import io.murmur.replication.linked.LinkFile;
import io.murmur.replication.linked.LinkHost;
import io.murmur.report.MembersReport;
import io.murmur.report.NodeTopology;
import io.murmur.resp.WriteLimits;
import io.murmur.server.http.PlanService;
import io.murmur.server.http.RecoveryService;
import io.murmur.server.redis.RedisServer;
import io.murmur.server.redis.admin.LiveSettings;
import io.murmur.server.redis.sentinel.Sentinel;
import io.murmur.server.redis.statistics.NodeStatistics;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.StateFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts and stops the parts of a node that exist once it is a member of a cluster. [MurmurNode] creates this class
/// and calls [#open].
///
/// | part | its job |
/// |---|---|
/// | [KnownCluster] | knows the epoch, the features and the other members |
/// | [NodeMessaging] | pushes messages to clients |
/// | [NodeReplicas] | holds the replicas of all protocols |
/// | [LinkHost] | connects to the clusters of other regions |
/// | [NodeFigures] | measures the node for operators |
/// | [NodeReadiness] | decides when the node is ready |
/// | [EpochMember] | applies each later epoch |
/// | [RedisServer] | serves the clients |
final class ServingNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ServingNode.class);

    private final NodeContext context;
    private final NodeSettings settings;
    private final SharedUsers users;
    private final NodeActors actors;
    private final LiveSettings live;

    private final FeatureTracker features;
    private final KnownCluster known;
    private final ClientView clients;
    private final NodeMessaging messaging;
    private final NodeReplicas replicas;
    private final ReplicationModels models;
    private final LinkHost links;
    private final NodeFigures figures;
    private final NodeReadiness readiness;
    private final EpochMember member;
    private final EpochHost epochs;
    private final LinkPlans linkPlans;
    private final RegionRebuilds rebuilds;

    private volatile @Nullable PlanService plans;
    private volatile @Nullable RecoveryService recovery;
    private volatile @Nullable RedisServer server;
    private boolean isDrained;

    /// @throws BadSettings if this version does not know a setting that the cluster has agreed on
    ServingNode(NodeContext context, FormedCluster formed) throws BadSettings {
        this.context = context;
        this.settings = context.settings();
        this.users = context.users();
        this.actors = context.actors();
        this.live = new LiveSettings(
                settings.exchange().rate().perSecond(),
                settings.redis().slowMillis(),
                settings.log().level().name(),
                LogLevel::set);
        DataDirectory data = context.dataDirectory();
        this.features = new FeatureTracker(
                context.self(),
                formed,
                new StateFile<>(data.file(FeatureTracker.FILE), FeatureTracker.FORM),
                data,
                new RaiseGate(settings.membership().pekkoWaitMillis()));
        boolean hasServed = Files.exists(data.file(StartsFile.NAME).path());
        AgreedSettings agreed =
                AgreedSettings.of(settings.cluster().terms(), settings.place().name(), formed);
        agreed.overruled().forEach(message -> LOG.warn("The configuration differs from the cluster: {}", message));
        EpochMember.warnOfSmallCache(settings, agreed);
        this.known = new KnownCluster(
                data.identity().actor(),
                formed,
                agreed,
                new SlotOrder(formed.partitionMap(), features, hasServed, System::nanoTime),
                actors::connectPeers);
        this.clients = new ClientView(known);
        this.messaging = new NodeMessaging(context, known);
        this.replicas = new NodeReplicas(context, known, messaging, live);
        this.models = replicas.models();
        this.links = new LinkHost(
                new LinkedNode(context, known, features, replicas),
                settings.links(),
                settings.transfer().messageBytesMax(),
                new LinkFile(data));
        known.whenEpochApplied(links::refresh);
        actors.routes().peers().setLinks(links::send);
        this.figures = new NodeFigures(
                context, new MembersReport(known, clients, actors.transport()), features, replicas, live);
        this.readiness = new NodeReadiness(context, known, models);
        this.member = new EpochMember(context, known, features, messaging, replicas);
        this.epochs = new EpochHost(
                settings,
                context.dataDirectory(),
                formed,
                actors.epochs(),
                actors.addresses(),
                context.recoveries(),
                features,
                member);
        context.report().setLoneFounders(epochs::membersThatWouldFormAlone);
        this.linkPlans = new LinkPlans(epochs, links::apply);
        this.rebuilds = new RegionRebuilds(epochs, links);
        links.setRebuilds(rebuilds);
        known.whenUpdated(view -> {
            BrokerHost.updateMembers(view, known.members(), context.self(), messaging.broker());
            context.recoveries().recordMembers(view, known.get().peers()::contains);
        });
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
        models.prepareEpoch(known.formed(), known.agreedSettings());
        actors.recordStart(models);
        Promise promise = epochs.readPromise();

        joinCluster();
        readiness.watchRebuild();
        replicas.startLeaderless(links, linkPlans::endCopy);
        startUsers();
        replicas.startSizeExchange();

        NodeTopology topology = new NodeTopology(
                known,
                clients,
                replicas.consensus(),
                context.report(),
                settings.place().sentinelPort());
        RedisServer redisServer = bindServer(topology);
        server = redisServer;
        redisServer.onTermination(() -> {
            if (!context.departure().hasStartedDrain()) {
                onServerFailure.run();
            }
        });
        figures.publish(redisServer, links);
        recovery = newRecoveryHandler();

        startMembership(redisServer, topology);
        epochs.start(actors.guardian(), actors.self(), promise);
        readiness.onListeningForEpochs();
        links.open();
        plans = new Plans(
                epochs,
                linkPlans,
                rebuilds,
                member.prefixSearch(),
                live,
                replicas.capacities(),
                settings.resources(),
                node -> context.spareDiskBytesOf(known, node));
        figures.start(epochs);
        actors.schedulePeriodically(Sentinel.TICK_INTERVAL, redisServer.sentinel()::tick);

        lookForDuplicate();
        readiness.awaitMembers(onWaiting);
        prepareUsers();
        if (!context.departure().hasStartedDrain()) {
            redisServer.open();
            figures.load().onServerOpened(redisServer);
        }
    }

    private void joinCluster() throws IOException {
        context.recoveries()
                .joinCluster(
                        known.formed().cluster(),
                        models,
                        () -> known.get().partitions().isEmpty());
        actors.joinCluster(
                known.formed(),
                replicas.dataPath()
                        .newDispatcher(
                                actors.transfers(),
                                users.inbox(),
                                replicas.capacityHost().inbox(),
                                replicas.consensus()::receive,
                                figures.load()::receive,
                                links::accept,
                                messaging.broker(),
                                context.metrics().keys()));
    }

    private void startUsers() {
        users.start(
                actors.guardian(),
                known.formed().cluster(),
                () -> known.otherMembers(_ -> true),
                known::isReachable,
                Duration.ofMillis(settings.membership().gossipMillis()),
                context.newOutbox(),
                known.features(),
                known::isConfirmed);
    }

    private RedisServer bindServer(NodeTopology topology) throws IOException {
        return RedisServer.bind(
                settings.redis(),
                new RedisServer.Services(
                        writeLimits(),
                        replicas.operations(),
                        clients,
                        topology,
                        known,
                        users.users(),
                        messaging.broker(),
                        messaging.tracking(),
                        messaging.monitors(),
                        new NodeStatistics(
                                context.metrics().keys(),
                                replicas.refusedCommands(),
                                replicas.capacities(),
                                replicas.capacityHost()::findIdleTime,
                                actors.statistics()::bytesIn,
                                actors.statistics()::bytesOut),
                        figures.lastBackup(),
                        live,
                        context.tls(),
                        consensusServices(),
                        links,
                        replicas.moves()),
                new SecureRandom());
    }

    private WriteLimits writeLimits() {
        return new WriteLimits(
                settings.redis().requestBytesMax(),
                settings.redis().arguments().consensusMax(),
                ConsensusGroups.changeBytesMax(settings),
                NodeReplicas.repairLimit(settings).bytesMax());
    }

    private RedisServer.RaftServices consensusServices() {
        return new RedisServer.RaftServices(
                replicas.consensus()::plan,
                replicas.consensus().commands(),
                new MeasuredCommands(
                        context.metrics().operations(), context.metrics().latencies()),
                replicas.consensus().scriptInfo(),
                replicas.consensus().thread(),
                new EpochFunctions(
                        epochs,
                        known.functions(),
                        settings.frames().frameBytesMax(),
                        node -> context.freeDiskBytesOf(known, node)));
    }

    private RecoveryHandler newRecoveryHandler() {
        var check = new ServiceCheck(
                epochs,
                known,
                known,
                replicas.unmeasuredOperations(),
                () -> context.report().readiness().isReady());
        return new RecoveryHandler(
                known::formed,
                context.recoveries(),
                known::members,
                models::newestWriteTime,
                models::rebuildSourcesNeeded,
                check,
                new SurvivingReplicas(
                        replicas.consensus(),
                        known::formed,
                        () -> known.features().has(Feature.AUDIT_SCOPES)));
    }

    private void startMembership(RedisServer redisServer, NodeTopology topology) {
        ClientEndpoints endpoints = new ClientEndpoints(
                settings.place().address().host(),
                redisServer.port(),
                context.report().httpPort());
        clients.setOwnEndpoints(endpoints);
        actors.startMembership(
                known.formed(),
                endpoints,
                topology.plainPorts(),
                known,
                replicas.outages(),
                features,
                models,
                epochs::heartbeatAttachment);
    }

    private void prepareUsers() throws InterruptedException {
        if (known.features().has(Feature.SHARED_USERS)) {
            users.fetchUsersFrom(known.otherMembers(known::isReachable));
        }
        users.users().warmUp();
    }

    /// Checks whether another process runs with this node's identity. Only an isolated node needs this check. A node
    /// that reaches other members learns of a duplicate from them.
    void lookForDuplicate() {
        if (known.isAlone() && !context.departure().hasStartedDrain()) {
            Introduction self = actors.self();
            NodePlace place = settings.place();
            String duplicate = new OwnAddress(
                            place.address().host(),
                            place.httpPort(),
                            self.node().bits(),
                            self.boot(),
                            context.tls())
                    .findDuplicate();
            if (duplicate != null) {
                context.fatal().accept(duplicate);
            }
        }
    }

    NodeReadiness readiness() {
        return readiness;
    }

    /// Returns the service for `murmur plan`, or null until [#open] has started the heartbeats.
    @Nullable
    PlanService plans() {
        return plans;
    }

    /// Returns the service for `murmur recover`, or null until [#open] has created it.
    @Nullable
    RecoveryService recovery() {
        return recovery;
    }

    /// Returns whether this node leaves the Pekko cluster when it stops. A member of an earlier release could not
    /// contact the next process at this address afterwards.
    boolean mayLeavePekkoCluster() {
        return known.features().has(Feature.SCALABLE_MEMBERSHIP)
                && settings.shutdown().pekkoMillis() > 0;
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
        links.close();
        readiness.close();
        models.close();
    }
}
