package io.murmur.node;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Holds this node's latest [ClusterState] and the namespaces that are in effect. Membership updates and new epochs
/// replace these values, and every actor reads them for each message. Thread-safe.
final class CurrentCluster implements Supplier<ClusterState>, NamespaceSource {

    private volatile SlotOrder order;
    private volatile Namespaces namespaces;
    private volatile ClusterState state;
    private volatile long changeCount;

    CurrentCluster(ActorId self, FormedCluster formed, Namespaces namespaces, SlotOrder order) {
        this.order = order;
        this.namespaces = namespaces;
        var ownMember = new ClusterState.Member(self.incarnation(), ClusterState.SILENT, false);
        this.state = ClusterState.of(self.node(), formed.partitionMap())
                .withPartitionMap(formed.partitionMap(), formed.lostNodes())
                .withMembers(Map.of(self.node(), ownMember));
    }

    /// Applies a later epoch. The namespaces are replaced first, because a thread that sees the new epoch must not
    /// use the old quorums.
    synchronized void applyEpoch(FormedCluster formed, Namespaces agreedNamespaces) {
        namespaces = agreedNamespaces;
        order = order.forEpoch(formed.partitionMap());
        state = state.withPartitionMap(formed.partitionMap(), formed.lostNodes())
                .withContactOrder(order.contacts());
        changeCount++;
    }

    @Override
    public Namespaces current() {
        return namespaces;
    }

    /// Applies the latest known state of the members.
    synchronized void update(Map<NodeId, ClusterState.Member> members) {
        ClusterState previous = state;
        state = previous.withMembers(members);
        List<NodeId> nodes = List.copyOf(members.keySet());
        if (nodes.stream().anyMatch(node -> previous.isReachable(node) != state.isReachable(node))) {
            changeCount++;
        }
    }

    /// Applies the latest times of the links.
    synchronized void update(LinkTimes linkTimes) {
        state = state.withLinkTimes(linkTimes);
    }

    /// Applies the latest state of the linked clusters.
    synchronized void update(LinkedClusters linked) {
        state = state.withLinked(linked);
    }

    /// Returns a counter that increases whenever the epoch changes or another node becomes reachable or unreachable.
    long changeCount() {
        return changeCount;
    }

    SlotOrder order() {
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
}
