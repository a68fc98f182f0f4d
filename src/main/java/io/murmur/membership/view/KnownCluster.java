package io.murmur.membership.view;

import io.murmur.actor.ClusterClock;
import io.murmur.actor.gossip.GossipView;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.membership.WatchReport;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.config.settings.ClusterSettings;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.membership.epochs.KnownFunctions;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What a member knows of its cluster: the epoch that it has applied, the agreed settings and features, the time, and
/// the state of the other members. All other views, such as the [ClientView] and the status, are derived from this one.
///
/// Thread-safe. New epochs and the membership actor update it. Every actor reads its [ClusterState] for each message.
public final class KnownCluster implements Supplier<ClusterState>, NamespaceSource {

    private final NodeId self;
    private final Object viewLock = new Object();
    private final Consumer<MembershipView> connect;
    private final ClusterClock clock = new ClusterClock();
    private final GossipView gossip;
    private final KnownFunctions functions;
    private final ReachabilityLog reachability;
    private volatile FormedCluster formed;
    private volatile AgreedSettings agreedSettings;
    private volatile SlotOrder order;
    private volatile ClusterState state;
    private volatile long changeCount;
    private volatile @Nullable MembershipView members;
    private volatile WatchReport watchReport = WatchReport.NONE;
    private volatile Consumer<MembershipView> viewListener = _ -> {};
    private volatile Runnable epochListener = () -> {};
    private volatile Runnable membersListener = () -> {};

    /// Creates the view of a node that has not heard from the other members yet.
    ///
    /// @param connect lets messages reach the members of a view, before they count as reachable
    public KnownCluster(
            ActorId self,
            FormedCluster formed,
            AgreedSettings agreedSettings,
            SlotOrder order,
            Consumer<MembershipView> connect) {
        this.self = self.node();
        this.formed = formed;
        this.agreedSettings = agreedSettings;
        this.order = order;
        this.connect = connect;
        this.gossip = new GossipView(formed.members().size(), System::nanoTime);
        this.functions = new KnownFunctions(formed);
        this.reachability = new ReachabilityLog(self.node());
        var ownMember = new ClusterState.Member(self.incarnation(), ClusterState.SILENT, false);
        this.state = ClusterState.of(self.node(), formed.partitionMap())
                .withPartitionMap(formed.partitionMap(), formed.lostNodes())
                .withMembers(Map.of(self.node(), ownMember));
    }

    // Updates.

    /// Adopts a later epoch, for which the replicas must be prepared.
    ///
    /// The settings are replaced first and [#formed] last, so that a thread that sees the new epoch does not use
    /// the old quorums or the old slot order.
    public void applyEpoch(FormedCluster nextEpoch, AgreedSettings nextSettings) {
        synchronized (this) {
            agreedSettings = nextSettings;
            order = order.forEpoch(nextEpoch.partitionMap());
            state = state.withPartitionMap(nextEpoch.partitionMap(), nextEpoch.lostNodes())
                    .withContactOrder(order.contacts());
            changeCount++;
            formed = nextEpoch;
        }
        epochListener.run();
    }

    /// Applies a new view from the membership actor.
    public void update(MembershipView view) {
        // Listeners may block, so they run under another lock than the one that readers of the state may need.
        synchronized (viewLock) {
            clock.update(view.time());
            reachability.update(view);
            connect.accept(view);
            Map<NodeId, ClusterState.Member> states = new TreeMap<>();
            view.members().forEach(member -> states.put(member.node(), stateOf(member)));
            update(states);
            viewListener.accept(view);
            members = view;
            membersListener.run();
        }
    }

    /// Applies the latest known state of the members.
    public synchronized void update(Map<NodeId, ClusterState.Member> members) {
        ClusterState previous = state;
        state = previous.withMembers(members);
        List<NodeId> nodes = List.copyOf(members.keySet());
        if (nodes.stream().anyMatch(node -> previous.isReachable(node) != state.isReachable(node))) {
            changeCount++;
        }
    }

    /// Applies the latest times of the links.
    public synchronized void update(LinkTimes linkTimes) {
        state = state.withLinkTimes(linkTimes);
    }

    /// Applies the latest state of the linked clusters.
    public synchronized void update(LinkedClusters linked) {
        state = state.withLinked(linked);
    }

    public void update(WatchReport report) {
        watchReport = report;
    }

    /// Applies the last view of the members again, because an epoch may have changed their addresses.
    public void reconnect() {
        synchronized (viewLock) {
            MembershipView view = members;
            if (view != null) {
                update(view);
            }
        }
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

    /// Registers `action` to run after each later epoch has been adopted.
    public void whenEpochApplied(Runnable action) {
        epochListener = action;
    }

    /// Registers `action` to receive each later view. The action runs when messages can already be sent to the
    /// members of that view, and [#members] still returns the view before it.
    public void whenUpdated(Consumer<MembershipView> action) {
        viewListener = action;
    }

    /// Registers `action` to run after [#members] has changed.
    void whenMembersChanged(Runnable action) {
        membersListener = action;
    }

    // The epoch.

    public NodeId self() {
        return self;
    }

    public FormedCluster formed() {
        return formed;
    }

    public AgreedSettings agreedSettings() {
        return agreedSettings;
    }

    @Override
    public Namespaces current() {
        return agreedSettings.namespaces();
    }

    /// Returns the features that all members support.
    public CommonFeatures features() {
        return order.features();
    }

    public KnownFunctions functions() {
        return functions;
    }

    public SlotOrder order() {
        return order;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An order that does not change stays the same object.
    public ClusterState get() {
        ClusterState current = state;
        // The slot order can change without a call to this class. Comparing references detects that without taking
        // the lock.
        return current.contacts() == order.contacts() ? current : applySlotOrder();
    }

    private synchronized ClusterState applySlotOrder() {
        state = state.withContactOrder(order.contacts());
        return state;
    }

    /// Returns a counter that increases whenever the epoch changes or another node becomes reachable or unreachable.
    public long changeCount() {
        return changeCount;
    }

    public List<NodeId> otherMembers(Predicate<NodeId> filter) {
        return formed.members().stream()
                .map(FormedCluster.Member::node)
                .filter(node -> !node.equals(self) && filter.test(node))
                .toList();
    }

    public Map<NodeId, String> namesOfOtherMembers() {
        return formed.members().stream()
                .filter(member -> !member.node().equals(self))
                .collect(Collectors.toMap(FormedCluster.Member::node, FormedCluster.Member::name));
    }

    /// Returns whether this node can be sure that it knows the latest epoch.
    ///
    /// An outdated copy of a data directory may have an old partition map, according to which it lacks no data. A
    /// member confirms a start only if it knows no later epoch, and a majority of the members cannot all have
    /// missed an epoch.
    ///
    /// @param isFilling whether a recovery is filling this node
    public boolean knowsLatestEpoch(boolean isFilling) {
        List<NodeId> nodes = formed.nodes();
        return nodes.size() == 1
                || (isConfirmed()
                        && (formed.isAsFormed()
                                || isFilling
                                || nodes.stream().filter(this::isReachable).count()
                                        >= Quorums.majorityOf(nodes.size())));
    }

    // The members.

    /// Returns the latest view from the membership actor, or null before the first view.
    @Nullable
    public MembershipView members() {
        return members;
    }

    public GossipView gossip() {
        return gossip;
    }

    public WatchReport watchReport() {
        return watchReport;
    }

    public ReachabilityLog reachability() {
        return reachability;
    }

    /// Returns the measured round trip times between all pairs of nodes.
    public LinkTimes linkTimes() {
        return get().linkTimes();
    }

    /// Returns whether this node has a suspicion that is neither refuted nor final.
    public boolean hasOpenSuspicion() {
        return watchReport.suspicions().stream()
                .anyMatch(
                        seen -> seen.observer().equals(self) && seen.suspicion().isOpen());
    }

    public boolean mayReceiveLeaders(NodeId node) {
        MembershipView view = members;
        MemberView member = view == null ? null : view.member(node);
        return member != null && member.mayReceiveLeaders();
    }

    /// Returns whether this node's replicas may serve reads and acknowledge writes. They may not until the other
    /// members have had a chance to object to this node's start, or while the data directory is being rebuilt.
    public boolean mayServe() {
        MembershipView view = members;
        MemberView ownView = view == null ? null : view.member(self);
        return ownView != null && ownView.isServing();
    }

    /// Returns whether another member has confirmed that no other process runs as this node. Until then, this node
    /// makes no decisions on its own.
    public boolean isConfirmed() {
        MembershipView view = members;
        return view != null && view.isConfirmed();
    }

    /// Returns whether this node and the given member can reach each other.
    public boolean isReachable(NodeId node) {
        MembershipView view = members;
        MemberView memberView = view == null ? null : view.member(node);
        return memberView != null && memberView.reachable();
    }

    /// Returns whether the cluster has other members and this node can reach none of them.
    public boolean isAlone() {
        MembershipView view = members;
        return formed.members().size() > 1
                && (view == null
                        || view.members().stream()
                                .noneMatch(member ->
                                        member.reachable() && !member.node().equals(self)));
    }

    /// Returns the addresses of the unreachable members.
    ///
    /// @param configured the configured addresses. A member without an address is left out.
    public List<InetSocketAddress> unreachableAddresses(ClusterSettings configured) {
        return formed.members().stream()
                .filter(member -> !member.node().equals(self))
                .filter(member -> !isReachable(member.node()))
                .flatMap(member -> configured.addressOf(member.name()).stream())
                .map(address -> InetSocketAddress.createUnresolved(address.host(), address.port()))
                .toList();
    }

    // The time.

    public ClusterClock clock() {
        return clock;
    }

    /// Returns the time that decides whether values have expired.
    public long wallMillis() {
        return clock.now().wallMillis();
    }

    /// Returns whether this node's clock differs from the other nodes' clocks by more than the clock guard. This node
    /// must then not create events.
    public boolean isClockSkewed() {
        MembershipView view = members;
        return view != null && view.clock().isSkewed();
    }

    /// Returns whether a Raft group may set the time in its log back. That is allowed only if a majority of the
    /// clocks agrees on the earlier time.
    public boolean mayTurnTimeBack(long guardMillis) {
        return features().has(Feature.TIME_GOES_BACK) && isConfirmed() && clock.uncertaintyMillis() <= guardMillis;
    }
}
