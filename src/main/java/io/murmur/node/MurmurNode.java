package io.murmur.node;

import com.typesafe.config.Config;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.NodeClock;
import io.murmur.actor.membership.BootstrapFile;
import io.murmur.actor.replica.LaneBatch;
import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodePlace;
import io.murmur.config.settings.NodeSettings;
import io.murmur.config.settings.OpenFiles;
import io.murmur.config.settings.PekkoSettings;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.membership.peers.PekkoTls;
import io.murmur.membership.peers.PekkoTransport;
import io.murmur.membership.peers.WaitingReport;
import io.murmur.membership.recovery.NodeReplacement;
import io.murmur.membership.recovery.RecoveryState;
import io.murmur.membership.recovery.SecondClusterMark;
import io.murmur.membership.rejoin.Admission;
import io.murmur.membership.rejoin.RegionRenewal;
import io.murmur.metrics.NodeMetrics;
import io.murmur.protection.ProtectionFile;
import io.murmur.protection.SharedUsers;
import io.murmur.report.NodeReport;
import io.murmur.server.http.HttpServer;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.PlanService;
import io.murmur.server.http.RecoveryService;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.Identity;
import io.murmur.storage.journal.StorageExtension;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.ServerTls;
import io.murmur.transport.tls.node.NodeTls;
import io.murmur.watch.CertificateWatch;
import io.murmur.watch.Departure;
import io.murmur.watch.Fatal;
import io.murmur.watch.NodeGuardian;
import io.murmur.watch.NodeLifecycle;
import io.murmur.watch.PortWatch;
import io.murmur.watch.ReadinessGate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One running node. The command `murmur node` creates it with [#start]. This class opens the data directory and
/// finds the cluster. It then creates a [ServingNode] for the work of a member. Thread-safe.
///
/// The node goes through these states:
///
/// - Opening -> Forming: the data directory is open, the node accepts frames, and the HTTP server reports the
///   progress.
/// - Forming -> Recovering: the node is a member of its cluster, and the lanes replay their journals.
/// - Recovering -> Ready: the Redis server is open, and the replicas have caught up or lack the majority to do so.
///   The replicas serve requests once [io.murmur.actor.replica.ReplicaGate] allows it, which may be later.
/// - Any state -> Stopping: the servers drain, the actors stop, and the data directory is closed and marked as clean.
public final class MurmurNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MurmurNode.class);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration JOIN_INTERVAL = Duration.ofMillis(500);
    private static final Duration PORT_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration DUPLICATE_CHECK_INTERVAL = Duration.ofSeconds(5);

    private static final long HTTP_DRAIN_MILLIS = 200;

    private final NodeSettings settings;
    private final OpenDataDirectory openDirectory;
    private final SharedUsers users;
    private final Consumer<String> fatal;
    private final NodeLifecycle lifecycle = new NodeLifecycle();
    private final NodeMetrics metrics = new NodeMetrics();
    private final NodeReport report;
    /// The TLS setup for client connections, or null if they are not encrypted.
    private final @Nullable ServerTls tls;
    private final ActorSystem<NodeGuardian.Command> system;
    private final NodeActors actors;
    private final WaitingReport waitingReport;
    private final Admission admission;
    private final RecoveryState recoveries;
    /// The executor that runs the blocking steps of startup in sequence.
    private final ExecutorService startupExecutor = Executors.newSingleThreadExecutor(Thread.ofPlatform()
            .name("murmur-node")
            .daemon(true)
            .uncaughtExceptionHandler((_, cause) -> haltOnFailure("it cannot serve: " + cause))
            .factory());
    private final AtomicBoolean hasJoined = new AtomicBoolean();
    private final AtomicBoolean stopping = new AtomicBoolean();
    /// The latch that opens when [#open] has returned or failed.
    private final CountDownLatch openFinished = new CountDownLatch(1);
    private @Nullable HttpServer httpServer;
    private volatile @Nullable ServingNode servingNode;
    private volatile boolean isRestarting;

    private MurmurNode(
            NodeSettings settings,
            OpenDataDirectory openDirectory,
            SharedUsers users,
            @Nullable Certificates certificates,
            Consumer<String> fatal)
            throws IOException {
        this.settings = settings;
        this.openDirectory = openDirectory;
        this.users = users;
        this.fatal = fatal;
        this.tls = ServerTls.forClients(settings.tls(), certificates);
        NodeTls nodeTls = NodeTls.of(settings.tls().nodes(), settings.cluster().hosts(), certificates);
        metrics.bindNodeTls(nodeTls == null ? Map.of() : nodeTls.refusalCounters());
        // The random number identifies this start of the process. Setting the lowest bit keeps it from being 0.
        long boot = new SecureRandom().nextLong() | 1;
        Config pekko = OrderlyStop.withTimeouts(PekkoTransport.withRole(settings.pekko(), boot), settings.shutdown());
        this.system = ActorSystem.create(
                NodeGuardian.create(this::haltOnFailure), PekkoSettings.SYSTEM_NAME, PekkoTls.setup(pekko, nodeTls));
        CertificateWatch certificateWatch =
                CertificateWatch.start(certificates, settings.tls().expiryWarning(), system, metrics);
        StorageExtension.of(system.classicSystem())
                .setDataDirectory(openDirectory.dataDirectory())
                .setLanes(openDirectory.lanes())
                .registerDecoder(LaneBatch.TAG, LaneBatch::decode);
        Identity identity = openDirectory.dataDirectory().identity();
        Peer self = new Peer(identity.node(), identity.incarnation(), boot);
        LocalIdentity localIdentity = new LocalIdentity(self, NodeClock.SYSTEM);
        this.recoveries = new RecoveryState(
                openDirectory.dataDirectory(),
                self,
                this::stopDeclaredLost,
                new NodeReplacement(
                        openDirectory.dataDirectory(),
                        settings.place().name(),
                        self,
                        openDirectory.oldData().lostNodes(),
                        this::restart));
        this.actors = new NodeActors(system, settings, openDirectory, localIdentity, recoveries, nodeTls, fatal);
        this.waitingReport =
                actors.newWaitingReport(message -> lifecycle.transitionTo(NodeView.State.FORMING, message));
        this.report = new NodeReport(
                settings,
                openDirectory.dataDirectory(),
                openDirectory.oldData(),
                localIdentity,
                lifecycle,
                actors.statistics(),
                certificateWatch,
                metrics);
        this.admission = newAdmission(openDirectory.dataDirectory());
    }

    /// Starts a node. Returns when the data directory is open and the search for the cluster has begun.
    ///
    /// @param acceptLoss whether to continue, under a new incarnation, with a data directory that has lost data
    /// @throws StartRefused with a message for the operator if the node must not or cannot run
    public static MurmurNode start(NodeSettings settings, boolean acceptLoss) throws StartRefused {
        OpenFiles.Allowance files = OpenFiles.Allowance.ofThisProcess();
        if (files.free() < OpenFiles.FREE_MIN) {
            throw new StartRefused("this process may have " + files.limit() + " files open, but a node needs at least "
                    + (files.open() + OpenFiles.FREE_MIN)
                    + ". Raise the limit (ulimit -n, LimitNOFILE of systemd)");
        }
        return start(settings.fittedTo(files), acceptLoss, new Fatal());
    }

    public static MurmurNode start(NodeSettings settings, boolean acceptLoss, Consumer<String> fatal)
            throws StartRefused {
        settings.warnings().forEach(LOG::warn);
        Certificates certificates = readCertificates(settings);
        OpenDataDirectory openDirectory = OpenDataDirectory.open(settings, acceptLoss, fatal);
        MurmurNode node = null;
        try {
            DataDirectory data = openDirectory.dataDirectory();
            ProtectionFile.update(data.file(ProtectionFile.NAME), settings.protection());
            SharedUsers users = new SharedUsers(
                    data.file(SharedUsers.FILE),
                    settings.access().users(),
                    data.identity().node());
            node = new MurmurNode(settings, openDirectory, users, certificates, fatal);
            try {
                node.open();
            } finally {
                node.openFinished.countDown();
            }
            return node;
        } catch (IOException | RuntimeException failed) {
            closeAfterFailure(node, openDirectory.dataDirectory());
            throw new StartRefused("the node cannot start: " + StartRefused.causeMessageOf(failed), failed);
        }
    }

    private static @Nullable Certificates readCertificates(NodeSettings settings) throws StartRefused {
        try {
            return CertificateWatch.read(settings);
        } catch (IOException failure) {
            throw new StartRefused("the node cannot start: " + failure.getMessage(), failure);
        }
    }

    private static void closeAfterFailure(@Nullable MurmurNode node, DataDirectory dataDirectory) {
        try {
            if (node != null) {
                node.close();
            }
            dataDirectory.close();
        } catch (IOException | RuntimeException alsoFailed) {
            LOG.warn("The data directory was not closed cleanly: {}", alsoFailed.getMessage());
        }
    }

    private void open() throws IOException {
        httpServer = HttpServer.start(
                system,
                settings.http(),
                tls,
                new HttpServer.Sources(report, metrics::scrape, this::recovery, this::plans, users.users()));
        report.httpPort(httpServer.port());
        var _ = system.scheduler()
                .scheduleWithFixedDelay(
                        SECOND, SECOND, () -> metrics.tick(System.nanoTime()), system.executionContext());
        var _ = system.scheduler()
                .scheduleWithFixedDelay(
                        PORT_CHECK_INTERVAL, PORT_CHECK_INTERVAL, this::checkPorts, system.executionContext());
        var _ = system.scheduler()
                .scheduleWithFixedDelay(
                        DUPLICATE_CHECK_INTERVAL,
                        DUPLICATE_CHECK_INTERVAL,
                        this::lookForDuplicate,
                        system.executionContext());
        var _ = system.scheduler()
                .scheduleWithFixedDelay(SECOND, SECOND, recoveries::finishIfFilled, system.executionContext());
        FormedCluster lastEpoch = openDirectory.oldData().lastEpoch();
        if (lastEpoch != null) {
            actors.epochs().askMembersOf(lastEpoch);
        }
        actors.startForming(this::onBootstrapStatus, this::haltOnFailure);
        var _ = system.scheduler()
                .scheduleWithFixedDelay(JOIN_INTERVAL, JOIN_INTERVAL, admission::tick, system.executionContext());
    }

    private Admission newAdmission(DataDirectory data) throws IOException {
        NodeId self = data.identity().node();
        Supplier<@Nullable String> obstacle = () -> openDirectory
                .oldData()
                .obstacleToJoining(report.disk().freeBytes() - report.disk().reserveBytes());
        return new Admission(
                settings,
                new BootstrapFile(data.file(BootstrapFile.NAME))
                        .read(settings.place().name(), self),
                self,
                obstacle,
                report.selfRepairReport(),
                new AdmissionHost());
    }

    private final class AdmissionHost implements Admission.Host {

        @Override
        public void askToJoin() {
            actors.epochs().askToJoin();
        }

        @Override
        public String rejection() {
            return actors.epochs().rejection();
        }

        @Override
        public void report(NodeView.State state, String detail) {
            waitingReport.pause();
            lifecycle.transitionTo(state, detail);
        }

        @Override
        public void waitFor(String detail, List<String> names) {
            waitingReport.waitFor(detail, names);
        }
    }

    private @Nullable PlanService plans() {
        ServingNode node = servingNode;
        return node == null ? null : node.plans();
    }

    private @Nullable RecoveryService recovery() {
        ServingNode node = servingNode;
        return node == null ? null : node.recovery();
    }

    private void lookForDuplicate() {
        ServingNode node = servingNode;
        if (node != null && node.redisPort() != 0 && !stopping.get()) {
            Thread.startVirtualThread(node::lookForDuplicate);
        }
    }

    private void checkPorts() {
        NodePlace place = settings.place();
        // A free port means that the listener of this process is gone.
        if (PortWatch.isFree(place.bindHost(), place.internalListenPort())) {
            haltOnFailure("it has stopped listening on its port for other nodes (murmur.ports.internal)");
        } else if (PortWatch.isFree(place.bindHost(), httpPort())) {
            haltOnFailure("its HTTP server has stopped listening");
        }
    }

    /// Handles a new status of the bootstrap. Runs on the bootstrap actor's thread, so it passes slow work to another
    /// thread.
    private void onBootstrapStatus(BootstrapStatus status) {
        if (!(status instanceof BootstrapStatus.Refused)) {
            admission.end();
        }
        switch (status) {
            case BootstrapStatus.SecondCluster(var finding) ->
                haltOnFailure(SecondClusterMark.write(openDirectory.dataDirectory(), finding));
            case BootstrapStatus.WaitingFor _
            when settings.cluster().terms().members().size() == 1 ->
                waitingReport.waitFor(describeWaitOfFounder(), List.of());
            case BootstrapStatus.WaitingFor(var names) ->
                waitingReport.waitFor(
                        "waiting for " + String.join(", ", names)
                                + ": a cluster is formed when all of murmur.cluster.nodes have answered",
                        names);
            case BootstrapStatus.Voting(var cluster, var proposer, var names) ->
                waitingReport.waitFor(
                        "voting for cluster " + cluster + " proposed by " + proposer + ", waiting for "
                                + String.join(", ", names),
                        names);
            case BootstrapStatus.Refused(var reasons) -> admission.begin(reasons);
            case BootstrapStatus.Member(var formed) -> {
                waitingReport.pause();
                waitingReport.close();
                if (hasJoined.compareAndSet(false, true)) {
                    startupExecutor.execute(() -> serve(formed));
                }
            }
        }
    }

    private String describeWaitOfFounder() {
        String reason = settings.cluster().terms().nodes().size() == 1
                ? openDirectory.note().reasonToWait()
                : null;
        return "listening for members of an existing cluster; "
                + Objects.requireNonNullElse(
                        reason,
                        "this node forms a new cluster if no member"
                                + " contacts it for murmur.formation.founder-wait. A connection that TLS refuses also"
                                + " counts as contact. In that case, list the other members in murmur.cluster.nodes, or"
                                + " stop the nodes that are trying to join");
    }

    private void serve(FormedCluster formed) {
        lifecycle.transitionTo(
                NodeView.State.RECOVERING, "member of cluster " + formed.cluster() + ", reading its journals");
        Departure departure = new Departure(
                actors.self().node(),
                lifecycle,
                this::disconnectClients,
                this::restart,
                settings.selfRepair().isEnabled());
        try {
            // A restarted member knows its cluster before it listens for other nodes, so wait for open() to finish.
            openFinished.await();
            openDirectory.note().update(actors.self().node(), formed);
            RegionRenewal renewal = new RegionRenewal(openDirectory.dataDirectory(), this::restart);
            // An earlier process has stored this epoch, and has stopped before it could begin the renewal.
            if (renewal.beginIfDue(formed, false)) {
                return;
            }
            actors.epochs().fence().require(formed.links().origin().epoch());
            NodeContext context = new NodeContext(
                    settings,
                    openDirectory,
                    users,
                    actors,
                    recoveries,
                    report,
                    metrics,
                    tls,
                    fatal,
                    departure,
                    renewal);
            ServingNode node = new ServingNode(context, formed);
            servingNode = node;
            node.open(this::reportAwaitedMembers, () -> haltOnFailure("its Redis server has stopped listening"));
            ReadinessGate.awaitNoObstacle(
                    node.readiness()::obstacle,
                    obstacle -> lifecycle.transitionTo(NodeView.State.RECOVERING, obstacle));
            if (departure.hasStartedDrain()) {
                return;
            }
            lifecycle.transitionTo(
                    NodeView.State.READY,
                    "serving on port " + node.redisPort()
                            + (report.singlePort() == 0 ? "" : ", as one single Redis on port " + report.singlePort()));
            node.readiness().warnIfUnconfirmed();
        } catch (IOException | ExecutionException | RuntimeException failed) {
            if (!stopping.get()) {
                fatal.accept("cannot serve: " + StartRefused.causeMessageOf(failed));
            }
        } catch (BadSettings badSettings) {
            lifecycle.transitionTo(NodeView.State.REFUSED, String.join("; ", badSettings.problems()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void disconnectClients() {
        serveGracePeriod();
        Objects.requireNonNull(servingNode).drain(settings.shutdown().drainMillis());
    }

    private void reportAwaitedMembers(List<InetSocketAddress> awaitedMembers) {
        lifecycle.transitionTo(
                NodeView.State.RECOVERING,
                "its replicas are loaded; waiting for contact with " + formatAddresses(awaitedMembers)
                        + ", where a process is listening but heartbeats do not get through in both directions");
    }

    private static String formatAddresses(List<InetSocketAddress> members) {
        return members.stream()
                .map(member -> member.getHostString() + ":" + member.getPort())
                .collect(Collectors.joining(", "));
    }

    /// Stops this node because an operator has declared its data directory lost. Marks the directory first, so that
    /// the next start also refuses it.
    private void stopDeclaredLost(String message) {
        try {
            openDirectory.dataDirectory().markOldCopy(message);
        } catch (IOException failed) {
            LOG.error("The data directory could not be marked as lost: {}", failed.getMessage());
        }
        fatal.accept(
                message + ". Start this node once with --accept-loss. It then fetches the data of the other nodes, and"
                        + " drops the keys that they have deleted");
    }

    /// Stops the node so that it is restarted. This happens when its data directory has taken over the identity of
    /// another node, when it stays in a cluster that it was about to leave, or when it must give up data.
    private void restart() {
        isRestarting = true;
        // Use a thread that close() does not interrupt.
        Thread.ofPlatform().name("murmur-begins-anew").start(() -> {
            try {
                // Other nodes may reply before all actors have started, and a terminated actor system cannot start
                // actors. So wait for open() to finish.
                openFinished.await();
                close();
            } catch (IOException failed) {
                fatal.accept("the data directory was not closed cleanly: " + failed.getMessage());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /// Returns whether the node has stopped in order to be restarted.
    public boolean wantsRestart() {
        return isRestarting;
    }

    /// Halts the process because an essential component has failed. Does nothing during a shutdown.
    private void haltOnFailure(String message) {
        if (!stopping.get()) {
            fatal.accept(message);
        }
    }

    /// Returns the state of the node and its view of the cluster.
    public NodeView view() {
        return report;
    }

    /// Returns the port of the HTTP server, or 0 before the server has started.
    public int httpPort() {
        HttpServer server = httpServer;
        return server == null ? 0 : server.port();
    }

    /// Returns the port of the Redis server, or 0 before the server is bound.
    public int redisPort() {
        ServingNode node = servingNode;
        return node == null ? 0 : node.redisPort();
    }

    /// Waits until the node has stopped.
    ///
    /// @return whether the data directory was closed cleanly
    public boolean awaitEnd() throws InterruptedException {
        return lifecycle.awaitEnd();
    }

    /// Completes the accepted requests, stops the actors, and closes the data directory cleanly. A second call does
    /// nothing.
    @Override
    public void close() throws IOException {
        if (!stopping.compareAndSet(false, true)) {
            return;
        }
        waitingReport.close();
        lifecycle.transitionTo(NodeView.State.STOPPING, "finishing the requests in progress");
        ServingNode node = servingNode;
        try {
            actors.announceStop();
            // A node that restarts by itself has no valid replicas to serve from.
            Runnable gracePeriod = node == null || isRestarting ? () -> {} : this::serveGracePeriod;
            OrderlyStop stop = new OrderlyStop(system, settings.shutdown(), gracePeriod, () -> stopServers(node));
            if (node != null && node.mayLeavePekkoCluster() && !isRestarting) {
                stop.leaveAndStop();
            } else {
                stop.stop();
            }
            if (node != null) {
                // This runs on the thread of the links. It must precede actors.close(), which ends that thread.
                node.close();
            }
            actors.close();
            openDirectory.close();
            metrics.close();
            lifecycle.markCleanStop();
            LOG.info("Stopped cleanly");
        } finally {
            lifecycle.markStopped();
        }
    }

    /// Keeps serving for `murmur.shutdown.serveGracePeriod`, so that load balancers have time to notice that the node
    /// is not ready.
    private void serveGracePeriod() {
        long deadlineNanos = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(settings.shutdown().leaveMillis());
        while (System.nanoTime() < deadlineNanos && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(deadlineNanos - System.nanoTime());
        }
    }

    private void stopServers(@Nullable ServingNode node) {
        if (node != null) {
            node.drain(settings.shutdown().drainMillis());
        }
        startupExecutor.shutdownNow();
        HttpServer server = httpServer;
        if (server != null) {
            server.stop(HTTP_DRAIN_MILLIS);
        }
    }

    ActorSystem<?> system() {
        return system;
    }
}
