package io.murmur.membership.view;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.ClusterSnapshot;
import io.murmur.server.redis.cluster.ClusterView;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The cluster as the Redis server shows it to clients. Thread-safe.
public final class ClientView implements ClusterView {

    private static final int EPOCH_SHIFT = 32;

    private final KnownCluster known;
    private volatile @Nullable ClientEndpoints ownEndpoints;
    private volatile SlotOrder.Phase snapshotPhase = SlotOrder.Phase.BEFORE;
    private volatile ClusterSnapshot snapshot;
    private volatile Consumer<ClusterSnapshot> snapshotListener = _ -> {};

    public ClientView(KnownCluster known) {
        this.known = known;
        this.snapshot = snapshotOf(known.formed(), null);
        known.whenMembersChanged(this::rebuildSnapshot);
    }

    /// Records the endpoints on which this node's servers accept client connections.
    public void setOwnEndpoints(ClientEndpoints endpoints) {
        ownEndpoints = endpoints;
        rebuildSnapshot();
    }

    private synchronized void rebuildSnapshot() {
        snapshotPhase = known.order().phase();
        snapshot = snapshotOf(known.formed(), known.members());
        snapshotListener.accept(snapshot);
    }

    private ClusterSnapshot snapshotOf(FormedCluster formed, @Nullable MembershipView view) {
        PartitionMap partitionMap = formed.partitionMap();
        List<ClusterNode> nodes = formed.members().stream()
                .map(member -> nodeOf(member, view == null ? null : view.member(member.node())))
                .toList();
        SlotOrder order = known.order();
        // The snapshot's version has the epoch in its high 32 bits. The low bits count the changes within the epoch:
        // new membership views, and the change of the slot order.
        long changes = (view == null ? 0 : view.version()) + (snapshotPhase == SlotOrder.Phase.BEFORE ? 0 : 1);
        return new ClusterSnapshot(
                formed.cluster().toString(),
                partitionMap.epoch() << EPOCH_SHIFT | changes,
                nodes,
                partitionMap.partitions(),
                shown(formed, order.contacts()),
                shown(formed, order.former()));
    }

    /// Returns the nodes of each partition as Redis Cluster clients see them. A slot has keys of all namespaces, but
    /// only one master, so the map follows the leaders of the default namespace. If that is a single Raft group
    /// (`together`), every slot points to the nodes of that group.
    private List<List<NodeId>> shown(FormedCluster formed, List<List<NodeId>> contacts) {
        Namespace namespace = known.current().defaultNamespace();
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
                member.node().equals(known.self()),
                memberView != null && memberView.isAvailable());
    }

    @Nullable
    public ClientEndpoints endpointsOf(FormedCluster.Member member, @Nullable MemberView memberView) {
        return member.node().equals(known.self()) ? ownEndpoints : memberView == null ? null : memberView.endpoints();
    }

    @Override
    public ClusterSnapshot current() {
        // The order of the slots' nodes can change without a new view or epoch, so it is checked on each read.
        if (known.order().phase() != snapshotPhase) {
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
        return known.wallMillis();
    }

    @Override
    public boolean acceptsLargeValues() {
        return known.features().has(Feature.LARGE_VALUES);
    }

    @Override
    public boolean hasSequencedOnce() {
        return known.features().has(Feature.SEQUENCED_ONCE);
    }

    @Override
    public boolean hasFenceBackups() {
        return known.features().has(Feature.FENCE_BACKUPS);
    }

    @Override
    public boolean hasExpiringElements() {
        return known.features().has(Feature.EXPIRING_ELEMENTS);
    }

    @Override
    public boolean hasLinks() {
        return !known.get().linked().isEmpty();
    }

    @Override
    public boolean hasStagedCopies() {
        return known.features().has(Feature.STAGED_COPIES);
    }

    @Override
    public boolean hasContentWrites() {
        return known.features().has(Feature.CONTENT_WRITES);
    }

    @Override
    public boolean hasLeaderlessCommands() {
        return known.features().has(Feature.LEADERLESS_COMMANDS);
    }

    @Override
    public boolean hasConditionalScores() {
        return known.features().has(Feature.CONDITIONAL_SCORES);
    }

    @Override
    public boolean hasPipelinedRemovals() {
        return known.features().has(Feature.PIPELINED_REMOVALS);
    }

    @Override
    public boolean hasLocks() {
        return known.features().has(Feature.LOCKS);
    }

    @Override
    public boolean hasConditionalCommands() {
        return known.features().has(Feature.CONDITIONAL_COMMANDS);
    }

    @Override
    public boolean hasLocalReads() {
        return known.features().has(Feature.LOCAL_READS);
    }

    @Override
    public boolean hasDatabases() {
        return known.features().has(Feature.DATABASES);
    }

    @Override
    public long latestMillis() {
        return known.clock().latestMillis();
    }
}
