package io.murmur.node;

import io.murmur.actor.ClusterClock;
import io.murmur.actor.PeerDirectory;
import io.murmur.actor.gossip.GossipView;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.gossip.DatedReport;
import io.murmur.cluster.gossip.message.Delay;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.membership.MemberStage;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.membership.WatchReport;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.node.settings.ClusterSettings;
import io.murmur.node.settings.NodeAddress;
import io.murmur.node.transport.PekkoTransport;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.FailureDetection;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.ClusterSnapshot;
import io.murmur.server.redis.cluster.ClusterView;
import io.murmur.transport.wire.Frame;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maintains this node's current view of its cluster. The view gives outboxes the addresses of other nodes,
/// coordinators the reachable replicas, and servers the topology that they show to clients.
///
/// Thread-safe. The membership actor and new epochs update the view. All other code only reads it.
final class ClusterTracker implements ClusterView {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterTracker.class);
    private static final int EPOCH_SHIFT = 32;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final double MICROS_PER_SECOND = 1e6;
    private static final double MILLIS_PER_SECOND = 1e3;

    /// Whether a member is reachable, and the time at which its reachability last changed.
    private record Reachability(boolean reachable, long sinceNanos) {}

    private final NodeId self;

    private final CurrentCluster cluster;
    private final PeerDirectory peers;
    private final Function<String, @Nullable Consumer<Frame>> mailboxes;
    private final PekkoTransport transport;
    private final GossipView gossip;
    private final ClusterClock clock;
    private final Map<NodeId, Reachability> contacts = new TreeMap<>();
    private volatile FormedCluster formed;
    private volatile @Nullable ClientEndpoints ownEndpoints;
    private volatile @Nullable MembershipView members;
    private volatile SlotOrder.Phase snapshotPhase = SlotOrder.Phase.BEFORE;
    private volatile ClusterSnapshot snapshot;
    private volatile WatchReport watchReport = WatchReport.NONE;
    private volatile Consumer<ClusterSnapshot> snapshotListener = _ -> {};
    private volatile Consumer<MembershipView> viewListener = _ -> {};

    /// @param cluster the cluster state, which this class updates with each membership view, together with `peers`
    ///     and `clock`
    /// @param mailboxes finds the mailbox of a member by name, and returns null if the member has no known address
    /// @param gossip the reports that the members gossip about themselves
    ClusterTracker(
            NodeId self,
            FormedCluster formed,
            CurrentCluster cluster,
            PeerDirectory peers,
            Function<String, @Nullable Consumer<Frame>> mailboxes,
            PekkoTransport transport,
            GossipView gossip,
            ClusterClock clock) {
        this.self = self;
        this.formed = formed;

        this.cluster = cluster;
        this.peers = peers;
        this.mailboxes = mailboxes;
        this.transport = transport;
        this.gossip = gossip;
        this.clock = clock;
        this.snapshot = snapshotOf(null);
    }

    /// Records the endpoints on which this node's servers accept client connections.
    void setOwnEndpoints(ClientEndpoints endpoints) {
        ownEndpoints = endpoints;
        rebuildSnapshot();
    }

    /// Switches to a later epoch of the cluster.
    void applyEpoch(FormedCluster nextEpoch) {
        formed = nextEpoch;
        MembershipView view = members;
        if (view != null) {
            // Apply the last view again, because the epoch may have changed addresses.
            update(view);
        }
    }

    /// Applies a new view from the membership actor.
    synchronized void update(MembershipView view) {
        clock.update(view.time());
        updateReachability(view);
        Map<NodeId, PeerDirectory.Entry> entries = new TreeMap<>();
        Map<NodeId, ClusterState.Member> known = new TreeMap<>();
        for (MemberView member : view.members()) {
            known.put(member.node(), stateOf(member));
            PeerDirectory.Entry entry = entryOf(member);
            if (entry != null) {
                entries.put(member.node(), entry);
            }
        }
        peers.replace(entries);
        cluster.update(known);
        viewListener.accept(view);
        members = view;
        rebuildSnapshot();
    }

    void update(WatchReport report) {
        watchReport = report;
    }

    /// Returns the state of the failure detector, or null before the first view.
    @Nullable
    FailureDetection describeDetection() {
        MembershipView view = members;
        return view == null ? null : DetectionReport.of(view, watchReport);
    }

    /// Returns whether this node has a suspicion that is neither refuted nor final.
    boolean hasOpenSuspicion() {
        return watchReport.suspicions().stream()
                .anyMatch(
                        seen -> seen.observer().equals(self) && seen.suspicion().isOpen());
    }

    boolean mayReceiveLeaders(NodeId node) {
        MembershipView view = members;
        MemberView member = view == null ? null : view.member(node);
        return member != null && member.mayReceiveLeaders();
    }

    /// Registers `action` to receive each later view. The action runs when messages can already be sent to the
    /// members of that view.
    void whenUpdated(Consumer<MembershipView> action) {
        viewListener = action;
    }

    private static ClusterState.Member stateOf(MemberView member) {
        Introduction peer = member.peer();
        return peer == null
                ? ClusterState.UNKNOWN_MEMBER
                : new ClusterState.Member(
                        peer.incarnation(),
                        member.reachable() ? peer.boot() : ClusterState.SILENT,
                        member.isAvailable());
    }

    private synchronized void rebuildSnapshot() {
        snapshotPhase = cluster.order().phase();
        snapshot = snapshotOf(members);
        snapshotListener.accept(snapshot);
    }

    private synchronized void updateReachability(MembershipView view) {
        contacts.keySet().removeIf(node -> view.member(node) == null);
        for (MemberView member : view.members()) {
            boolean reachable = member.node().equals(self) || member.reachable();
            Reachability previous = contacts.get(member.node());
            if (previous == null || previous.reachable() != reachable) {
                contacts.put(member.node(), new Reachability(reachable, System.nanoTime()));
                logReachability(member, reachable, previous != null);
            }
        }
        MembershipView previousView = members;
        boolean wasSkewed = previousView != null && previousView.clock().isSkewed();
        if (wasSkewed != view.clock().isSkewed()) {
            logClockState(view.clock());
        }
    }

    private void logReachability(MemberView member, boolean reachable, boolean wasKnown) {
        if (reachable && !member.node().equals(self)) {
            LOG.info("{} is reachable", member.name());
        } else if (!reachable && member.stage() == MemberStage.LEAVING) {
            LOG.info("{} has stopped as planned", member.name());
        } else if (!reachable && wasKnown) {
            LOG.warn(
                    "{} is unreachable: its heartbeats do not arrive, or it does not receive this node's",
                    member.name());
        }
    }

    private static void logClockState(MembershipView.Clock clock) {
        if (clock.isSkewed()) {
            LOG.warn(
                    "This node's clock is {} ms {} the clocks of most other nodes. Until the clocks agree, this node"
                            + " creates no leaderless writes, and other nodes execute the writes of its clients",
                    Math.abs(clock.leadMillis()),
                    clock.leadMillis() > 0 ? "ahead of" : "behind");
        } else {
            LOG.info("This node's clock agrees with the clocks of the other nodes again");
        }
    }

    private PeerDirectory.@Nullable Entry entryOf(MemberView member) {
        Introduction peer = member.peer();
        if (peer == null || member.node().equals(self)) {
            return null;
        }
        var mailbox = mailboxes.apply(member.name());
        return mailbox == null
                ? null
                : new PeerDirectory.Entry(new Peer(peer.node(), peer.incarnation(), peer.boot()), mailbox);
    }

    private ClusterSnapshot snapshotOf(@Nullable MembershipView view) {
        PartitionMap partitionMap = formed.partitionMap();
        List<ClusterNode> nodes = formed.members().stream()
                .map(member -> nodeOf(member, view == null ? null : view.member(member.node())))
                .toList();
        SlotOrder order = cluster.order();
        // The snapshot's version has the epoch in its high 32 bits. The low bits count the changes within the epoch:
        // new membership views, and the change of the slot order.
        long changes = (view == null ? 0 : view.version()) + (snapshotPhase == SlotOrder.Phase.BEFORE ? 0 : 1);
        return new ClusterSnapshot(
                formed.cluster().toString(),
                partitionMap.epoch() << EPOCH_SHIFT | changes,
                nodes,
                partitionMap.partitions(),
                shown(order.contacts()),
                shown(order.former()));
    }

    /// Returns the nodes of each partition as Redis Cluster clients see them. A slot has keys of all namespaces, but
    /// only one master, so the map follows the leaders of the default namespace. If that is a single Raft group
    /// (`together`), every slot points to the nodes of that group.
    private List<List<NodeId>> shown(List<List<NodeId>> contacts) {
        Namespace namespace = cluster.current().defaultNamespace();
        if (namespace.isLeaderless() || contacts.isEmpty()) {
            return contacts;
        }
        UnaryOperator<List<NodeId>> leaderOrder = formed.leaderOrder(namespace.leaders());
        return namespace.together()
                ? Collections.nCopies(contacts.size(), leaderOrder.apply(contacts.getFirst()))
                : contacts.stream().map(leaderOrder).toList();
    }

    private ClusterNode nodeOf(FormedCluster.Member member, @Nullable MemberView memberView) {
        ClientEndpoints endpoints = endpointsOf(member, memberView);
        return new ClusterNode(
                member.node(),
                member.name(),
                endpoints == null ? "" : endpoints.host(),
                endpoints == null ? 0 : endpoints.redisPort(),
                member.node().equals(self),
                memberView != null && memberView.isAvailable());
    }

    private @Nullable ClientEndpoints endpointsOf(FormedCluster.Member member, @Nullable MemberView memberView) {
        return member.node().equals(self) ? ownEndpoints : memberView == null ? null : memberView.endpoints();
    }

    FormedCluster formed() {
        return formed;
    }

    /// Returns the measured round trip times between all pairs of nodes.
    LinkTimes linkTimes() {
        return cluster.get().linkTimes();
    }

    void setLinkTimes(LinkTimes times) {
        cluster.update(times);
    }

    /// Returns the round trip time to each other member whose link has been measured, by name.
    Map<String, Double> roundTripSeconds() {
        LinkTimes times = linkTimes();
        Map<String, Double> seconds = new TreeMap<>();
        for (FormedCluster.Member member : formed.members()) {
            if (!member.node().equals(self) && times.isKnown(self, member.node())) {
                seconds.put(member.name(), times.roundTripMicros(self, member.node()) / MICROS_PER_SECOND);
            }
        }
        return seconds;
    }

    /// Returns the latest view from the membership actor, or null before the first view.
    @Nullable
    MembershipView members() {
        return members;
    }

    /// Returns whether this node's clock differs from the other nodes' clocks by more than the clock guard. This node
    /// must then not create events.
    boolean isClockSkewed() {
        MembershipView view = members;
        return view != null && view.clock().isSkewed();
    }

    /// Returns whether this node's replicas may serve reads and acknowledge writes. They may not until the other
    /// members have had a chance to object to this node's start, or while the data directory is being rebuilt.
    boolean mayServe() {
        MembershipView view = members;
        MemberView ownView = view == null ? null : view.member(self);
        return ownView != null && ownView.isServing();
    }

    /// Returns whether another member has confirmed that no other process runs as this node. Until then, this node
    /// makes no decisions on its own.
    boolean isConfirmed() {
        MembershipView view = members;
        return view != null && view.isConfirmed();
    }

    /// Returns the addresses of the unreachable members.
    ///
    /// @param configured the configured addresses. A member without an address is left out.
    List<InetSocketAddress> unreachableAddresses(ClusterSettings configured) {
        return formed.members().stream()
                .filter(member -> !member.node().equals(self))
                .filter(member -> !isReachable(member.node()))
                .flatMap(member -> configured.addressOf(member.name()).stream())
                .map(address -> InetSocketAddress.createUnresolved(address.host(), address.port()))
                .toList();
    }

    /// Returns whether this node and the given member can reach each other.
    boolean isReachable(NodeId node) {
        MembershipView view = members;
        MemberView memberView = view == null ? null : view.member(node);
        return memberView != null && memberView.reachable();
    }

    /// Returns whether the cluster has other members and this node can reach none of them.
    boolean isAlone() {
        MembershipView view = members;
        return formed.members().size() > 1
                && (view == null
                        || view.members().stream()
                                .noneMatch(member ->
                                        member.reachable() && !member.node().equals(self)));
    }

    /// Returns how many of `replicas` are reachable, including this node.
    int countReachable(List<NodeId> replicas) {
        return cluster.get().countReachable(replicas);
    }

    /// Returns the members as `/status` shows them.
    ///
    /// @param configured the configured addresses
    List<NodeView.Member> describe(ClusterSettings configured) {
        MembershipView view = members;
        return formed.members().stream()
                .map(member -> describe(member, view == null ? null : view.member(member.node()), configured))
                .toList();
    }

    private NodeView.Member describe(
            FormedCluster.Member member, @Nullable MemberView memberView, ClusterSettings configured) {
        boolean isSelf = member.node().equals(self);
        ClientEndpoints shown = endpointsOf(member, memberView);
        String address =
                configured.addressOf(member.name()).map(NodeAddress::target).orElse("");
        return new NodeView.Member(
                member.node(),
                member.name(),
                address,
                shown == null ? "" : shown.host() + ":" + shown.redisPort(),
                shown == null ? "" : shown.host() + ":" + shown.httpPort(),
                isSelf || (memberView != null && memberView.reachable()),
                memberView != null && memberView.isServing(),
                millisSinceChange(member.node()),
                transport.stateOf(address),
                gossipReportOf(member.node()));
    }

    NodeStatus.Clock describeClock(double guardSeconds) {
        MembershipView view = members;
        double leadSeconds = view == null ? 0 : view.clock().leadMillis() / MILLIS_PER_SECOND;
        double uncertaintySeconds = view == null ? 0 : view.time().uncertaintyMillis() / MILLIS_PER_SECOND;
        return new NodeStatus.Clock(
                leadSeconds, guardSeconds, uncertaintySeconds > guardSeconds ? uncertaintySeconds : null);
    }

    private NodeStatus.@Nullable GossipReport gossipReportOf(NodeId node) {
        DatedReport known = gossip.reportOf(node);
        if (known == null) {
            return null;
        }
        NodeCondition condition = known.report().condition();
        Map<String, Double> roundTrips = new TreeMap<>();
        for (FormedCluster.Member member : formed.members()) {
            for (Delay delay : known.report().delays()) {
                if (delay.to().equals(member.node())) {
                    roundTrips.put(member.name(), delay.micros() / MICROS_PER_SECOND);
                }
            }
        }
        return new NodeStatus.GossipReport(
                gossip.ageSeconds(known),
                condition.operationsPerSecond(),
                condition.operationsInFlight(),
                condition.freeDiskBytes(),
                condition.partitionMapEpoch(),
                condition.settingsVersion(),
                HexFormat.of().toHexDigits(condition.clocksDigest()),
                roundTrips);
    }

    private synchronized long millisSinceChange(NodeId node) {
        Reachability reachability = contacts.get(node);
        return reachability == null ? 0 : (System.nanoTime() - reachability.sinceNanos()) / NANOS_PER_MILLI;
    }

    @Override
    public ClusterSnapshot current() {
        // The order of the slots' nodes can change without a new view or epoch, so it is checked on each read.
        if (cluster.order().phase() != snapshotPhase) {
            rebuildSnapshot();
        }
        return snapshot;
    }

    @Override
    public void setChangeListener(Consumer<ClusterSnapshot> action) {
        snapshotListener = action;
    }

    @Override
    public long wallMillis() {
        return clock.now().wallMillis();
    }

    @Override
    public boolean acceptsLargeValues() {
        return cluster.order().features().has(Feature.LARGE_VALUES);
    }

    @Override
    public boolean hasSequencedOnce() {
        return cluster.order().features().has(Feature.SEQUENCED_ONCE);
    }

    @Override
    public boolean hasFenceBackups() {
        return cluster.order().features().has(Feature.FENCE_BACKUPS);
    }

    @Override
    public boolean hasExpiringElements() {
        return cluster.order().features().has(Feature.EXPIRING_ELEMENTS);
    }

    @Override
    public boolean hasStagedCopies() {
        return cluster.order().features().has(Feature.STAGED_COPIES);
    }

    @Override
    public boolean hasContentWrites() {
        return cluster.order().features().has(Feature.CONTENT_WRITES);
    }

    @Override
    public boolean hasLeaderlessCommands() {
        return cluster.order().features().has(Feature.LEADERLESS_COMMANDS);
    }

    @Override
    public boolean hasConditionalScores() {
        return cluster.order().features().has(Feature.CONDITIONAL_SCORES);
    }

    @Override
    public boolean hasLocks() {
        return cluster.order().features().has(Feature.LOCKS);
    }

    @Override
    public boolean hasConditionalCommands() {
        return cluster.order().features().has(Feature.CONDITIONAL_COMMANDS);
    }

    @Override
    public boolean hasLocalReads() {
        return cluster.order().features().has(Feature.LOCAL_READS);
    }

    @Override
    public boolean hasDatabases() {
        return cluster.order().features().has(Feature.DATABASES);
    }

    @Override
    public long latestMillis() {
        return clock.latestMillis();
    }
}
