package io.murmur.shard.hosting;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.shard.context.ShardView;
import io.murmur.shard.peers.BusyNodes;
import io.murmur.shard.peers.Detours;
import io.murmur.shard.peers.DiskStates;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The shard's view of the cluster: the nodes, the replicas of each group, and which nodes are reachable, busy or
/// short of disk space. Used only on the shard's thread.
public final class Peers implements ShardView {

    public final Detours links;
    public final DiskStates disks;
    public final BusyNodes busy;

    private final ShardDependencies dependencies;
    private final ShardThread thread;
    private final long startNanos;
    private final Map<NodeId, Long> heard = new TreeMap<>();
    private SortedMap<GroupId, Replicas> groups;

    public Peers(ShardDependencies dependencies, ShardThread thread) {
        this.dependencies = dependencies;
        this.thread = thread;
        this.groups = dependencies.groups();
        this.startNanos = thread.nanos();
        this.links = new Detours(dependencies.self(), nodes(), dependencies.links());
        this.disks = new DiskStates(dependencies.self(), this::nodes, links);
        this.busy = new BusyNodes(dependencies.self(), this::nodes, links, thread.now());
    }

    /// Applies a new partition map.
    void updatePartitionMap(SortedMap<GroupId, Replicas> replicasByGroup) {
        groups = replicasByGroup;
        links.updateNodes(nodes());
    }

    /// Records that a frame has arrived from a node.
    public void heard(NodeId node) {
        heard.put(node, thread.nanos());
    }

    @Override
    public long lastHeardNanos(NodeId node) {
        return heard.getOrDefault(node, startNanos);
    }

    /// Returns the replicas of each group. The returned map never changes.
    public SortedMap<GroupId, Replicas> replicas() {
        return groups;
    }

    public Replicas replicasOf(GroupId group) {
        return Objects.requireNonNull(groups.get(group));
    }

    /// Returns all nodes of the cluster.
    Set<NodeId> nodes() {
        Set<NodeId> nodes = new TreeSet<>(dependencies.context().nodes());
        groups.values().forEach(replicas -> nodes.addAll(replicas.all()));
        return nodes;
    }

    @Override
    public NodeId self() {
        return dependencies.self();
    }

    @Override
    public Now now() {
        return thread.now();
    }

    @Override
    public Set<GroupId> groups() {
        return groups.keySet();
    }

    @Override
    public List<NodeId> votersOf(GroupId group) {
        Replicas replicas = groups.get(group);
        return replicas == null ? List.of() : replicas.voters();
    }

    @Override
    public boolean isConnected(NodeId node) {
        return links.isReachable(node);
    }

    @Override
    public boolean takesPart(NodeId node) {
        return disks.stateOf(node).takesPart();
    }

    /// Returns whether this node's replicas are handling messages. They do not while the disk is full or damaged.
    public boolean takesPart() {
        return takesPart(self());
    }

    @Override
    public boolean mayReceiveLeaders(NodeId node) {
        return links.mayReceiveLeaders(node);
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return links.roundTripNanos(node);
    }

    @Override
    public boolean isReachable(NodeId node) {
        return isConnected(node) && takesPart(node);
    }

    @Override
    public boolean isBusy(NodeId node) {
        return busy.isBusy(node);
    }

    @Override
    public boolean reachesMajority(GroupId group) {
        return reachesMajority(votersOf(group));
    }

    public boolean reachesMajority(List<NodeId> voters) {
        int reachableCount = 0;
        for (NodeId voter : voters) {
            reachableCount += isReachable(voter) ? 1 : 0;
        }
        return reachableCount >= Quorums.majorityOf(voters.size());
    }

    @Override
    public boolean lacksDiskSpace(GroupId group) {
        return disks.lacksDiskSpace(votersOf(group), false);
    }
}
