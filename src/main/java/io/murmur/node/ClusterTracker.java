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
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.node.settings.ClusterSettings;
import io.murmur.node.settings.NodeAddress;
import io.murmur.node.transport.PekkoTransport;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.ClusterSnapshot;
import io.murmur.server.redis.cluster.ClusterView;
import io.murmur.wire.Frame;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's current view of its cluster. Outboxes find the addresses of other nodes here, coordinators the
/// reachable replicas, and servers the topology for clients. Thread-safe: membership and new epochs write, all
/// others read.
final class ClusterTracker implements ClusterView {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterTracker.class);
    private static final int EPOCH_SHIFT = 32;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final double MICROS_PER_SECOND = 1e6;
    private static final double MILLIS_PER_SECOND = 1e3;

    /// Whether a member is reachable, and since when it has been so or not.
    private record Contact(boolean reachable, long sinceNanos) {}

    private final NodeId self;

    private final CurrentCluster cluster;
    private final PeerDirectory peers;
    private final Function<String, @Nullable Consumer<Frame>> mailboxes;
    private final PekkoTransport transport;
    private final GossipView gossip;
    private final ClusterClock clock;
    private final Map<NodeId, Contact> contacts = new TreeMap<>();
    private volatile FormedCluster formed;
    private volatile @Nullable ClientEndpoints ownEndpoints;
    private volatile @Nullable MembershipView members;
    private volatile SlotOrder.Phase shownPhase = SlotOrder.Phase.BEFORE;
    private volatile ClusterSnapshot snapshot;
    private volatile Consumer<ClusterSnapshot> snapshotListener = _ -> {};
    private volatile Consumer<MembershipView> listener = _ -> {};

    /// @param cluster follows this view, as do `peers` and `clock`
    /// @param mailboxes finds the mailbox of a member by its name; null if the configuration has no address for it
    /// @param gossip what the members report about themselves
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

    /// The servers of this node accept connections now.
    void opened(ClientEndpoints endpoints) {
        ownEndpoints = endpoints;
        refresh();
    }

    /// The cluster is in a later epoch.
    void follow(FormedCluster later) {
        formed = later;
        MembershipView view = members;
        if (view != null) {
            // Addresses may have changed.
            update(view);
        }
    }

    /// Applies a new view from membership.
    synchronized void update(MembershipView view) {
        clock.follow(view.time());
        noteContacts(view);
        Map<NodeId, PeerDirectory.Entry> entries = new TreeMap<>();
        Map<NodeId, ClusterState.Member> known = new TreeMap<>();
        for (MemberView member : view.members()) {
            known.put(member.node(), knownOf(member));
            PeerDirectory.Entry entry = entryOf(member);
            if (entry != null) {
                entries.put(member.node(), entry);
            }
        }
        peers.replace(entries);
        cluster.update(known);
        listener.accept(view);
        members = view;
        refresh();
    }

    /// Passes each later view to `action`, once messages can be sent to its members.
    void whenUpdated(Consumer<MembershipView> action) {
        listener = action;
    }

    private static ClusterState.Member knownOf(MemberView member) {
        Introduction peer = member.peer();
        return peer == null
                ? ClusterState.STRANGER
                : new ClusterState.Member(
                        peer.incarnation(), member.reachable() ? peer.boot() : ClusterState.SILENT, member.counts());
    }

    private synchronized void refresh() {
        shownPhase = cluster.order().phase();
        snapshot = snapshotOf(members);
        snapshotListener.accept(snapshot);
    }

    private synchronized void noteContacts(MembershipView view) {
        contacts.keySet().removeIf(node -> view.member(node) == null);
        for (MemberView member : view.members()) {
            boolean reachable = member.node().equals(self) || member.reachable();
            Contact last = contacts.get(member.node());
            if (last == null || last.reachable() != reachable) {
                contacts.put(member.node(), new Contact(reachable, System.nanoTime()));
                sayContact(member, reachable, last != null);
            }
        }
        MembershipView before = members;
        boolean wasOff = before != null && before.clock().isOff();
        if (wasOff != view.clock().isOff()) {
            sayClock(view.clock());
        }
    }

    private void sayContact(MemberView member, boolean reachable, boolean wasKnown) {
        if (reachable && !member.node().equals(self)) {
            LOG.info("{} is in touch", member.name());
        } else if (!reachable && wasKnown) {
            LOG.warn("{} is out of touch: it is not heard, or does not hear this node", member.name());
        }
    }

    private static void sayClock(MembershipView.Clock clock) {
        if (clock.isOff()) {
            LOG.warn(
                    "This node's clock is {} ms {} most others': it names no writes until they agree, others carry out"
                            + " what its clients ask",
                    Math.abs(clock.leadMillis()),
                    clock.leadMillis() > 0 ? "ahead of" : "behind");
        } else {
            LOG.info("This node's clock agrees with the others' again");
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
        long changes = (view == null ? 0 : view.version()) + (shownPhase == SlotOrder.Phase.BEFORE ? 0 : 1);
        return new ClusterSnapshot(
                formed.cluster().toString(),
                partitionMap.epoch() << EPOCH_SHIFT | changes,
                nodes,
                partitionMap.partitions(),
                shown(order.contacts()),
                shown(order.former()));
    }

    /// Where one leader has all keys of the default namespace, clients of Redis Cluster are sent to it for every
    /// slot.
    private List<List<NodeId>> shown(List<List<NodeId>> contacts) {
        boolean isTogether = cluster.current().fallback().together();
        return isTogether && !contacts.isEmpty() ? Collections.nCopies(contacts.size(), contacts.getFirst()) : contacts;
    }

    private ClusterNode nodeOf(FormedCluster.Member member, @Nullable MemberView seen) {
        ClientEndpoints endpoints = serversOf(member, seen);
        return new ClusterNode(
                member.node(),
                member.name(),
                endpoints == null ? "" : endpoints.host(),
                endpoints == null ? 0 : endpoints.redisPort(),
                member.node().equals(self),
                seen != null && seen.counts());
    }

    private @Nullable ClientEndpoints serversOf(FormedCluster.Member member, @Nullable MemberView seen) {
        return member.node().equals(self) ? ownEndpoints : seen == null ? null : seen.endpoints();
    }

    FormedCluster formed() {
        return formed;
    }

    /// The latest view from membership; null before the first one.
    @Nullable
    MembershipView members() {
        return members;
    }

    /// Whether this node's clock differs so much from the others' that it must not create events.
    boolean isClockOff() {
        MembershipView view = members;
        return view != null && view.clock().isOff();
    }

    /// Whether this node's replicas may answer reads and acknowledge writes. They may not until the other members
    /// had a chance to object, nor while the data directory lacks data.
    boolean answers() {
        MembershipView view = members;
        MemberView own = view == null ? null : view.member(self);
        return own != null && own.answers();
    }

    /// Whether another member has confirmed that no other process runs as this node. Before that it decides nothing
    /// by itself.
    boolean isConfirmed() {
        MembershipView view = members;
        return view != null && view.isConfirmed();
    }

    /// The addresses of the members that are unreachable.
    ///
    /// @param configured the configured addresses; members without one are left out
    List<InetSocketAddress> silent(ClusterSettings configured) {
        return formed.members().stream()
                .filter(member -> !member.node().equals(self))
                .filter(member -> !isHeard(member.node()))
                .flatMap(member -> configured.addressOf(member.name()).stream())
                .map(address -> InetSocketAddress.createUnresolved(address.host(), address.port()))
                .toList();
    }

    /// Whether this node and a member reach each other.
    boolean isHeard(NodeId node) {
        MembershipView view = members;
        MemberView seen = view == null ? null : view.member(node);
        return seen != null && seen.reachable();
    }

    /// Whether this node cannot reach any other member.
    boolean isAlone() {
        MembershipView view = members;
        return formed.members().size() > 1
                && (view == null
                        || view.members().stream()
                                .noneMatch(member ->
                                        member.reachable() && !member.node().equals(self)));
    }

    /// How many of `replicas` are reachable, including this node.
    int reachableOf(List<NodeId> replicas) {
        return cluster.get().reachableOf(replicas);
    }

    /// The members as `/status` shows them.
    ///
    /// @param configured the configured addresses
    List<NodeView.Member> describe(ClusterSettings configured) {
        MembershipView view = members;
        return formed.members().stream()
                .map(member -> describe(member, view == null ? null : view.member(member.node()), configured))
                .toList();
    }

    private NodeView.Member describe(
            FormedCluster.Member member, @Nullable MemberView seen, ClusterSettings configured) {
        boolean isSelf = member.node().equals(self);
        ClientEndpoints shown = serversOf(member, seen);
        String address =
                configured.addressOf(member.name()).map(NodeAddress::target).orElse("");
        return new NodeView.Member(
                member.node(),
                member.name(),
                address,
                shown == null ? "" : shown.host() + ":" + shown.redisPort(),
                shown == null ? "" : shown.host() + ":" + shown.httpPort(),
                isSelf || (seen != null && seen.reachable()),
                seen != null && seen.answers(),
                millisSinceChange(member.node()),
                transport.stateOf(address),
                heardOf(member.node()));
    }

    NodeStatus.Clock describeClock(double guardSeconds) {
        MembershipView view = members;
        double lead = view == null ? 0 : view.clock().leadMillis() / MILLIS_PER_SECOND;
        double unsure = view == null ? 0 : view.time().unsureMillis() / MILLIS_PER_SECOND;
        return new NodeStatus.Clock(lead, guardSeconds, unsure > guardSeconds ? unsure : null);
    }

    private NodeStatus.@Nullable Heard heardOf(NodeId node) {
        DatedReport known = gossip.of(node);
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
        return new NodeStatus.Heard(
                gossip.ageSeconds(known),
                condition.operationsPerSecond(),
                condition.waiting(),
                condition.freeDiskBytes(),
                condition.partitionMapEpoch(),
                condition.settingsVersion(),
                HexFormat.of().toHexDigits(condition.clocksDigest()),
                roundTrips);
    }

    private synchronized long millisSinceChange(NodeId node) {
        Contact contact = contacts.get(node);
        return contact == null ? 0 : (System.nanoTime() - contact.sinceNanos()) / NANOS_PER_MILLI;
    }

    @Override
    public ClusterSnapshot current() {
        if (cluster.order().phase() != shownPhase) {
            refresh();
        }
        return snapshot;
    }

    @Override
    public void whenChanged(Consumer<ClusterSnapshot> action) {
        snapshotListener = action;
    }

    @Override
    public long wallMillis() {
        return clock.now().wallMillis();
    }

    @Override
    public boolean takesLargeValues() {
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
    public boolean hasLocks() {
        return cluster.order().features().has(Feature.LOCKS);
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
