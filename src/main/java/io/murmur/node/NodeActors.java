package io.murmur.node;

import io.murmur.actor.FrameStatistics;
import io.murmur.actor.Inbox;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.actor.PeerDirectory;
import io.murmur.actor.background.OutageWatch;
import io.murmur.actor.membership.BootstrapActor;
import io.murmur.actor.membership.BootstrapFile;
import io.murmur.actor.membership.MembershipActor;
import io.murmur.actor.membership.StartsFile;
import io.murmur.actor.transport.FrameActor;
import io.murmur.actor.transport.FrameIntake;
import io.murmur.actor.transport.TransferActor;
import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.RequestSender;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.DuplicateNodeDetector;
import io.murmur.cluster.bootstrap.heartbeat.ObservedAddress;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.membership.LinkMeter;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.membership.PeerProgressTable;
import io.murmur.cluster.membership.TransportNotice;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.config.settings.MembershipSettings;
import io.murmur.config.settings.NodeAddress;
import io.murmur.config.settings.NodePlace;
import io.murmur.config.settings.NodeSettings;
import io.murmur.config.settings.PekkoSettings;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.operation.quorum.Distances;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.membership.epochs.EpochMessenger;
import io.murmur.membership.peers.AddressBook;
import io.murmur.membership.peers.DuplicateNodes;
import io.murmur.membership.peers.FeatureTracker;
import io.murmur.membership.peers.FrameGreeter;
import io.murmur.membership.peers.HeartbeatDispatcher;
import io.murmur.membership.peers.LinkProbes;
import io.murmur.membership.peers.LocalExchange;
import io.murmur.membership.peers.LostProcesses;
import io.murmur.membership.peers.Network;
import io.murmur.membership.peers.PeerAddresses;
import io.murmur.membership.peers.PeerLinks;
import io.murmur.membership.peers.PekkoTransport;
import io.murmur.membership.peers.PlainPorts;
import io.murmur.membership.peers.StuckConnections;
import io.murmur.membership.peers.WaitingReport;
import io.murmur.membership.recovery.RecoveryState;
import io.murmur.membership.view.KnownCluster;
import io.murmur.replication.MessageDispatcher;
import io.murmur.replication.ReplicationModels;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.OriginFile;
import io.murmur.storage.StateFile;
import io.murmur.transport.link.FrameLinks;
import io.murmur.transport.link.LinkThread;
import io.murmur.transport.link.SocketDriver;
import io.murmur.transport.tls.node.NodeTls;
import io.murmur.transport.wire.Frame;
import io.murmur.transport.wire.LargeMessages;
import io.murmur.watch.NodeGuardian;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts and connects the actors that handle communication between nodes: bootstrap, incoming frames, large
/// transfers and membership. All but the membership actor run before the node is a member of a cluster. This class
/// also holds the transport objects that the actors of a [ServingNode] share with them.
final class NodeActors {

    private static final Logger LOG = LoggerFactory.getLogger(NodeActors.class);
    private static final int TRANSFER_QUEUE_CAPACITY = 4_096;
    private static final Props MEMBERSHIP_DISPATCHER =
            DispatcherSelector.fromConfig(PekkoSettings.MEMBERSHIP_DISPATCHER);
    /// The maximum number of incoming links per node. A node needs only one. The others allow for broken connections
    /// that have not been detected yet.
    private static final int LINKS_PER_NODE = 4;
    /// The interval at which a node that writes replaces its [OriginFile].
    private static final Duration ORIGIN_INTERVAL = Duration.ofSeconds(5);

    private final ActorSystem<NodeGuardian.Command> system;
    private final NodeSettings settings;
    private final OpenDataDirectory openDirectory;
    private final DataDirectory dataDirectory;
    private final LocalIdentity localIdentity;
    private final RecoveryState recoveries;
    private final @Nullable NodeTls tls;
    private final Consumer<String> fatal;
    private final Introduction self;
    private final PeerAddresses peerAddresses;
    private final FrameGreeter greeter;
    private final PekkoTransport transport;
    private final PeerDirectory peers = new PeerDirectory();
    private final LocalExchange exchange = new LocalExchange();
    private final FrameStatistics statistics = new FrameStatistics();
    private final Inbox<TransferActor.Command> transfers = new Inbox<>(TRANSFER_QUEUE_CAPACITY);
    private final Outbox.Routes routes;
    private final AddressBook addresses;
    private final EpochMessenger epochs;
    private final LostProcesses lostProcesses;
    private DataDirectoryStarts starts = DataDirectoryStarts.NONE;
    private volatile @Nullable FormedCluster currentEpoch;
    private volatile Distances distances = Distances.NEAR;
    private @Nullable ActorRef<BootstrapActor.Command> bootstrapActor;
    private volatile @Nullable ActorRef<MembershipActor.Command> membershipActor;
    private @Nullable HeartbeatDispatcher heartbeats;
    private volatile @Nullable DuplicateNodes duplicates;
    private @Nullable FrameLinks links;

    /// @param recoveries holds the last recovery, which this node reports with each heartbeat
    /// @param tls null if connections between nodes are not encrypted
    /// @param fatal halts the process with a message
    NodeActors(
            ActorSystem<NodeGuardian.Command> system,
            NodeSettings settings,
            OpenDataDirectory openDirectory,
            LocalIdentity localIdentity,
            RecoveryState recoveries,
            @Nullable NodeTls tls,
            Consumer<String> fatal) {
        this.system = system;
        this.settings = settings;
        this.openDirectory = openDirectory;
        this.dataDirectory = openDirectory.dataDirectory();
        this.recoveries = recoveries;
        this.tls = tls;
        this.fatal = fatal;
        this.localIdentity = localIdentity;
        Peer peer = localIdentity.self();
        this.self = new Introduction(settings.place().name(), peer.node(), peer.incarnation(), peer.boot());
        this.peerAddresses = new PeerAddresses(
                settings.cluster().addresses(),
                Network.SYSTEM,
                Thread.ofPlatform().name("murmur-lookup").daemon(true)::start);
        this.greeter = new FrameGreeter(system, localIdentity, settings.frames(), statistics, peerAddresses);
        this.transport = new PekkoTransport(system, peerAddresses);
        this.addresses = new AddressBook(settings.cluster(), settings.place().address(), peerAddresses, tls);
        this.epochs = new EpochMessenger(settings, localIdentity, greeter, addresses, recoveries);
        this.lostProcesses = new LostProcesses(greeter, EpochMessenger::announcementOf);
        this.routes = new Outbox.Routes(localIdentity, exchange, peers, TransferActor.senderFor(transfers), statistics);
    }

    FrameStatistics statistics() {
        return statistics;
    }

    /// Creates a report that passes messages to `listener` about the nodes that this node is waiting for.
    WaitingReport newWaitingReport(Consumer<String> listener) {
        return new WaitingReport(listener, settings.cluster(), peerAddresses, Network.SYSTEM);
    }

    Introduction self() {
        return self;
    }

    AddressBook addresses() {
        return addresses;
    }

    EpochMessenger epochs() {
        return epochs;
    }

    Outbox.Routes routes() {
        return routes;
    }

    ActorSystem<NodeGuardian.Command> guardian() {
        return system;
    }

    Inbox<TransferActor.Command> transfers() {
        return transfers;
    }

    PekkoTransport transport() {
        return transport;
    }

    /// Gives the outboxes the mailboxes of the members in a view.
    void connectPeers(MembershipView view) {
        Map<NodeId, PeerDirectory.Entry> entries = new TreeMap<>();
        for (MemberView member : view.members()) {
            PeerDirectory.Entry entry = entryOf(member);
            if (entry != null) {
                entries.put(member.node(), entry);
            }
        }
        peers.replace(entries);
    }

    private PeerDirectory.@Nullable Entry entryOf(MemberView member) {
        Introduction peer = member.peer();
        if (peer == null || member.node().equals(self.node())) {
            return null;
        }
        var mailbox = mailboxOf(member.name());
        return mailbox == null
                ? null
                : new PeerDirectory.Entry(new Peer(peer.node(), peer.incarnation(), peer.boot()), mailbox);
    }

    private @Nullable Consumer<Frame> mailboxOf(String name) {
        return addresses
                .current()
                .addressOf(name)
                .map(address -> greeter.mailboxAt(address.target()))
                .orElse(null);
    }

    /// Starts to accept messages from other nodes and to search for this node's cluster.
    ///
    /// @param onFailure called with a message if the listener for links from other nodes fails
    /// @throws IOException if the port for links cannot be bound
    void startForming(Consumer<BootstrapStatus> onStatus, Consumer<String> onFailure) throws IOException {
        var plan = new BootstrapActor.Parameters(
                new RequestSender(self, settings.place().address().target()),
                settings.cluster().terms(),
                settings.bootstrap(),
                new SecureRandom(),
                openDirectory.note().exists());
        var dependencies = new BootstrapActor.Dependencies(
                new BootstrapFile(dataDirectory.file(BootstrapFile.NAME)),
                addresses.byName(),
                greeter,
                onStatus,
                NodeClock.SYSTEM::now);
        ActorRef<BootstrapActor.Command> bootstrap =
                NodeGuardian.start(system, BootstrapActor.create(plan, dependencies), "formation", Props.empty());
        bootstrapActor = bootstrap;
        epochs.whenAdmitted(formed -> bootstrap.tell(new BootstrapActor.Command.EpochReceived(formed)));
        epochs.whenContactedByOtherCluster((cluster, address) ->
                bootstrap.tell(new BootstrapActor.Command.ForeignMessageReceived(cluster, address)));
        if (tls != null) {
            tls.onUnknownHost(() -> bootstrap.tell(new BootstrapActor.Command.ConnectionRefused()));
        }
        HeartbeatDispatcher heartbeatDispatcher =
                new HeartbeatDispatcher(bootstrap, peerAddresses, recoveries, epochs.fence(), epochs::receive);
        heartbeats = heartbeatDispatcher;
        peers.whenTrafficSent(heartbeatDispatcher::onTrafficSent);
        listen(() -> new FrameIntake(
                new FrameIntake.Routes(localIdentity, exchange, heartbeatDispatcher, statistics),
                newOutbox(),
                settings.frames()));
        if (links != null) {
            links.whenBroken(() -> onFailure.accept("it has stopped listening for links from other nodes"));
        }
        var messages = new LargeMessages(
                settings.frames(),
                settings.transfer().forHeap(Runtime.getRuntime().maxMemory()),
                localIdentity.self().boot());
        messages.setLinkAllowance(node -> distances.allowanceMillis(List.of(node), 1));
        NodeGuardian.start(
                system,
                TransferActor.create(
                        new TransferActor.Dependencies(messages, peers, newOutbox(), exchange, NodeClock.SYSTEM),
                        transfers),
                "transfer",
                Props.empty());
    }

    private void listen(Supplier<FrameIntake> intakeFactory) throws IOException {
        NodeGuardian.start(system, FrameActor.create(intakeFactory.get()), FrameActor.NAME, MEMBERSHIP_DISPATCHER);
        NodePlace place = settings.place();
        SocketDriver driver = SocketDriver.choose(place.allowsIoUring());
        LOG.info("Sockets use {}", driver == SocketDriver.IO_URING ? "io_uring" : "Java's NIO");
        FrameLinks frameLinks = FrameLinks.listen(
                place.bindHost(),
                place.linkListenPort(),
                new FrameLinks.Rules(
                        () -> LINKS_PER_NODE * (addresses.current().addresses().size() + 1),
                        settings.frames().frameBytesMax(),
                        tls,
                        driver),
                () -> intakeFactory.get()::receive);
        boolean isProxied = place.behindProxy().links() != 0;
        // Nodes behind proxies may share a host, so the other nodes cannot be assumed to use the same port as this
        // node.
        greeter.useLinks(
                frameLinks,
                Network.outboundAddress(place.bindHost()),
                isProxied ? place.linkPort() : frameLinks.port(),
                isProxied ? 0 : place.linkPort());
        links = frameLinks;
    }

    private Outbox newOutbox() {
        return new Outbox(routes, settings.frames());
    }

    /// Returns the thread that serves the links to other nodes.
    LinkThread linkThread() {
        return Objects.requireNonNull(links, "the links are open before the node serves")
                .thread();
    }

    /// Makes this node act as a member of the cluster: from here on, incoming messages are passed to `dispatcher`.
    void joinCluster(FormedCluster formed, MessageDispatcher dispatcher) {
        currentEpoch = formed;
        addresses.applyEpoch(formed);
        localIdentity.setCluster(formed);
        exchange.open(dispatcher);
    }

    private FormedCluster formed() {
        return Objects.requireNonNull(currentEpoch);
    }

    /// Switches to a later epoch.
    void applyEpoch(FormedCluster nextEpoch) {
        currentEpoch = nextEpoch;
        addresses.applyEpoch(nextEpoch);
        localIdentity.setCluster(nextEpoch);
        Objects.requireNonNull(bootstrapActor).tell(new BootstrapActor.Command.EpochStored(nextEpoch));
        Objects.requireNonNull(membershipActor).tell(new MembershipActor.Command.EpochChanged(nextEpoch));
    }

    /// Records this start in the data directory. Other members use the recorded starts to distinguish the directory
    /// from a copy.
    void recordStart(ReplicationModels models) throws IOException {
        starts = new StartsFile(dataDirectory.file(StartsFile.NAME))
                .add(self.incarnation(), new DataDirectoryStarts.Start(self.boot(), models.openedProgress()));
    }

    OwnProgress progressOf(ReplicationModels models) {
        return new OwnProgress(starts, models.durableProgress(), !dataDirectory.isRebuilding());
    }

    /// Stops this node because its data directory is an outdated copy. Marks the directory first, so that the next
    /// start also refuses it. The nodes that know the newer state may be unreachable at that start.
    void stopOldCopy(String message) {
        try {
            dataDirectory.markOldCopy(message);
        } catch (IOException failed) {
            LOG.error("The data directory could not be marked as an outdated copy: {}", failed.getMessage());
        }
        fatal.accept(message + ". Restore the newer data directory, or start this node with --accept-loss to continue"
                + " with the remaining data");
    }

    /// Starts to exchange heartbeats with the other members.
    ///
    /// @param cluster receives each new view of the members
    /// @param outages also receives each new view of the members
    /// @param features learns from heartbeats which features the members support
    /// @param models supply the durable progress that each heartbeat reports
    /// @param epoch supplies the message with this node's epoch that accompanies each heartbeat
    void startMembership(
            FormedCluster formed,
            ClientEndpoints endpoints,
            PlainPorts plainPorts,
            KnownCluster cluster,
            OutageWatch outages,
            FeatureTracker features,
            ReplicationModels models,
            Supplier<Message> epoch) {
        StateFile<PeerProgressTable> peerProgressFile = new StateFile<>(
                dataDirectory.file("memories"),
                new StateFile.Codec<>(
                        PeerProgressTable.NONE,
                        PeerProgressTable::encode,
                        PeerProgressTable::decode,
                        "this node does not know the last progress of the other nodes' data directories"));
        MembershipSettings membershipSettings = settings.membership();
        OriginFile origin = openDirectory.origin();
        schedulePeriodically(ORIGIN_INTERVAL, () -> origin.renewIfChanged(models.durableProgress()));
        var plan = new MembershipActor.Parameters(
                self, formed, endpoints, peerProgressFile.read(), membershipSettings.limits(), origin.isCopy());
        greeter.attachFeatureLevel(features);
        DuplicateNodes duplicateNodes = watchForDuplicates(epoch, plainPorts);
        var stuck = new StuckConnections(system);
        var probes = new LinkProbes(localIdentity.self(), peers, addresses, greeter);
        var listeners = new MembershipActor.Listeners(
                view -> {
                    if (view.isConfirmed()) {
                        origin.trust();
                    }
                    cluster.update(view);
                    greeter.setConfirmed(view.isConfirmed());
                    outages.update(view);
                    probes.update(view);
                    features.update(view);
                    epochs.update(view);
                    stuck.setUnreachablePorts(portsOfUnreachable(view));
                },
                report -> {
                    probes.setWatched(report.watched());
                    cluster.update(report);
                },
                this::onTransportNotice,
                refused -> LOG.warn("Ignoring a peer: {}", refused.message()),
                peerProgressFile::storeAsync,
                oldCopy -> stopOldCopy(oldCopy.message()));
        ActorRef<MembershipActor.Command> membership = NodeGuardian.start(
                system,
                MembershipActor.create(
                        plan,
                        new MembershipActor.Dependencies(
                                addresses.byName(),
                                greeter,
                                listeners,
                                () -> progressOf(models),
                                () -> membershipSettings.startAlone() || isOnlySurvivor(),
                                this::vacancies,
                                () -> announcements(plainPorts, features),
                                transport::subscribe,
                                NodeClock.SYSTEM::now)),
                "membership",
                MEMBERSHIP_DISPATCHER);
        membershipActor = membership;
        if (heartbeats != null) {
            heartbeats.open(
                    membership,
                    (peer, port, address) -> openLink(peer, port, address, membership),
                    duplicateNodes,
                    features,
                    plainPorts,
                    probes);
        }
        probes.start(linkThread());
        schedulePeriodically(Duration.ofMillis(LinkMeter.INTERVAL_MILLIS), () -> {
            LinkTimes times = probes.times();
            if (!times.equals(cluster.linkTimes())) {
                cluster.update(times);
                distances = Distances.of(self.node(), times);
                membership.tell(new MembershipActor.Command.LinksMeasured(times));
            }
        });
    }

    private MembershipActor.Announcements announcements(PlainPorts plainPorts, FeatureTracker features) {
        List<Message> messages = new ArrayList<>(plainPorts.ownAnnouncements());
        messages.add(features.own());
        Optional.ofNullable(recoveries.known()).ifPresent(messages::add);
        return new MembershipActor.Announcements(messages, features.has(Feature.SCALABLE_MEMBERSHIP));
    }

    /// Tells the other members that this node has begun an orderly shutdown.
    void announceStop() {
        ActorRef<MembershipActor.Command> membership = membershipActor;
        if (membership != null) {
            membership.tell(new MembershipActor.Command.Stopping());
        }
    }

    /// Returns whether an operator has declared the data directories of all other members lost. No member is then
    /// left to confirm this node's start.
    private boolean isOnlySurvivor() {
        Recovery known = recoveries.known();
        return known != null && known.leavesOnly(self.node(), formed().nodes());
    }

    private List<NodeId> vacancies() {
        Recovery known = recoveries.known();
        return known == null || known.isNone()
                ? List.of()
                : formed().nodes().stream().filter(known::isVacant).toList();
    }

    private DuplicateNodes watchForDuplicates(Supplier<Message> epoch, PlainPorts plainPorts) {
        ObservedAddress ownAddress = new ObservedAddress(
                self.node(),
                self.boot(),
                settings.place().address().target(),
                System.currentTimeMillis(),
                DataDirectoryStarts.NONE,
                Contact.NO_BOOT);
        DuplicateNodes duplicateNodes = new DuplicateNodes(
                new DuplicateNodeDetector(ownAddress),
                () -> starts,
                node -> {
                    String name = formed().nameOf(node);
                    return name == null
                            ? null
                            : addresses
                                    .current()
                                    .addressOf(name)
                                    .map(address -> peerAddresses.remotingAddressOf(address.target()))
                                    .orElse(null);
                },
                greeter,
                fatal);
        greeter.prependToHeartbeats(() -> {
            Recovery known = recoveries.known();
            List<Message> messages = new ArrayList<>(
                    known == null ? List.of(ownAddress, epoch.get()) : List.of(known, ownAddress, epoch.get()));
            messages.addAll(plainPorts.ownAnnouncements());
            return messages;
        });
        duplicates = duplicateNodes;
        return duplicateNodes;
    }

    /// Returns whether other nodes expect this node at another address and cannot reach it.
    boolean isMisplaced() {
        DuplicateNodes duplicateNodes = duplicates;
        return duplicateNodes != null && duplicateNodes.isMisplaced();
    }

    /// Opens the direct TCP connection (link) to a member that has announced its link port. The membership actor is
    /// notified when the member's process has ended. With self-repair, a lost node gets the epoch instead.
    private void openLink(Peer peer, int port, @Nullable String address, ActorRef<MembershipActor.Command> membership) {
        FormedCluster formed = formed();
        String name = formed.nameOf(peer.node());
        NodeAddress configured =
                name == null ? null : addresses.current().addressOf(name).orElse(null);
        FrameLinks frameLinks = links;
        if (settings.selfRepair().isEnabled()) {
            if (configured == null) {
                lostProcesses.onLinkAnnounced(formed, peer.node(), port, address);
            } else {
                greeter.rememberLinkPort(configured.target(), port);
            }
        }
        if (frameLinks != null && configured != null) {
            Runnable onProcessEnded = () -> {
                greeter.forgetLinkPort(configured.target(), port);
                membership.tell(new MembershipActor.Command.ProcessEnded(peer.node(), peer.boot()));
            };
            new PeerLinks(frameLinks, peers)
                    .ensureConnected(
                            configured.target(),
                            peer,
                            new FrameLinks.Place(configured.host(), port, address),
                            onProcessEnded);
        }
    }

    /// See [FrameLinks#setOccupied].
    void setLinksOccupied(boolean isOccupied) {
        Objects.requireNonNull(links).setOccupied(isOccupied);
    }

    /// See [FrameLinks#pause].
    void pauseLink(NodeId node, long millis) {
        FormedCluster formed = currentEpoch;
        String name = formed == null ? null : formed.nameOf(node);
        if (name != null) {
            addresses
                    .current()
                    .addressOf(name)
                    .ifPresent(configured -> Objects.requireNonNull(links).pause(configured.target(), millis));
        }
    }

    /// Runs a short action periodically until the actor system stops.
    void schedulePeriodically(Duration interval, Runnable action) {
        var _ = system.scheduler().scheduleWithFixedDelay(interval, interval, action, system.executionContext());
    }

    /// Closes the links to other nodes. Pekko closes its own connections.
    void close() {
        FrameLinks frameLinks = links;
        if (frameLinks != null) {
            frameLinks.close();
        }
    }

    private Set<Integer> portsOfUnreachable(MembershipView view) {
        return view.members().stream()
                .filter(member -> !member.reachable())
                .flatMap(member -> addresses.current().addressOf(member.name()).stream())
                .map(NodeAddress::port)
                .collect(Collectors.toSet());
    }

    private void onTransportNotice(TransportNotice notice) {
        switch (notice) {
            case TransportNotice.JoinTransport(var names) -> transport.join(targetsOf(names.stream()));
            case TransportNotice.MayFormTransport() -> transport.formCluster();
            case TransportNotice.RemoveProcesses(var boots) ->
                transport.remove(boots, targetsOf(formed().members().stream().map(FormedCluster.Member::name)));
        }
    }

    private List<String> targetsOf(Stream<String> names) {
        return names.flatMap(name -> addresses.current().addressOf(name).stream())
                .map(NodeAddress::target)
                .toList();
    }
}
