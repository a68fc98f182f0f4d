package io.murmur.cluster.ring;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A node's knowledge of its cluster at one moment: the partition map, the incarnation, process and reachability of
/// each node, and the times of the links. Immutable.
///
/// A [ClusterMachine] receives the current state with each input, and does not keep it for the next. A request in
/// flight counts only replies of one epoch, and replicas at another epoch reject it.
///
/// Reachability and link times are hints. No safety argument may depend on them.
public final class ClusterState {

    /// The value of [Member#processId] for a node from which no messages arrive.
    public static final long SILENT = 0;

    /// The incarnation of a node that has not introduced itself. Also the digest of several incarnations if one of them
    /// is unknown.
    public static final long UNKNOWN = 0;

    /// The state of a node from which no heartbeat has ever arrived.
    public static final Member UNKNOWN_MEMBER = new Member(UNKNOWN, SILENT, false);

    /// The known state of a node.
    ///
    /// @param incarnation the incarnation of the node's data directory, or [#UNKNOWN]
    /// @param processId identifies the node's current process; [#SILENT] while no messages arrive from it
    /// @param isReachable whether a message from the node arrived recently, and its replicas serve requests
    public record Member(long incarnation, long processId, boolean isReachable) {}

    /// This node's place in the cluster, precomputed from the partition map.
    ///
    /// @param partitions the partitions of which this node is a replica, ascending
    /// @param shared the other replicas of these partitions, each with the partitions it shares with this node
    /// @param peers the keys of `shared`
    /// @param lost the nodes whose data is permanently gone
    private record Topology(
            NodeId self,
            PartitionMap partitionMap,
            List<NodeId> nodes,
            List<Integer> partitions,
            SortedMap<NodeId, List<Integer>> shared,
            List<NodeId> peers,
            Set<NodeId> lost,
            PartitionRoles roles) {

        static Topology of(NodeId self, PartitionMap partitionMap, Set<NodeId> lost) {
            List<Integer> partitions = partitionMap.partitionsOf(self);
            SortedMap<NodeId, List<Integer>> shared = new TreeMap<>();
            for (Integer partition : partitions) {
                partitionMap
                        .replicasOf(partition)
                        .forEach(node -> shared.computeIfAbsent(node, _ -> new ArrayList<>())
                                .add(partition));
            }
            shared.remove(self);
            return new Topology(
                    self,
                    partitionMap,
                    partitionMap.nodes(),
                    partitions,
                    shared,
                    List.copyOf(shared.keySet()),
                    lost,
                    new PartitionRoles(self, partitionMap));
        }
    }

    private final Topology topology;
    private final List<List<NodeId>> contacts;
    private final Map<NodeId, Member> members;
    private final LinkTimes linkTimes;
    private final LinkedClusters linked;

    private ClusterState(
            Topology topology,
            List<List<NodeId>> contacts,
            Map<NodeId, Member> members,
            LinkTimes linkTimes,
            LinkedClusters linked) {
        this.topology = topology;
        this.contacts = contacts;
        this.members = members;
        this.linkTimes = linkTimes;
        this.linked = linked;
    }

    /// Returns the state before `self` has received a heartbeat from any node.
    public static ClusterState of(NodeId self, PartitionMap partitionMap) {
        return of(self, partitionMap, Collections.emptySet(), Collections.emptyMap());
    }

    /// Returns a copy with the map of a later epoch.
    ///
    /// @param lost the nodes whose data is permanently gone
    public ClusterState withPartitionMap(PartitionMap newMap, Set<NodeId> lost) {
        return of(self(), newMap, lost, members).withLinkTimes(linkTimes).withLinked(linked);
    }

    private static ClusterState of(
            NodeId self, PartitionMap partitionMap, Set<NodeId> lost, Map<NodeId, Member> members) {
        List<List<NodeId>> contacts = partitionMap.replicaSets().stream()
                .map(PartitionMap.ReplicaSet::nodes)
                .toList();
        return new ClusterState(
                Topology.of(self, partitionMap, lost), contacts, members, LinkTimes.NONE, LinkedClusters.NONE);
    }

    /// Returns a copy with new states of the nodes.
    public ClusterState withMembers(Map<NodeId, Member> newMembers) {
        return new ClusterState(topology, contacts, new TreeMap<>(newMembers), linkTimes, linked);
    }

    /// Returns a copy with another order in which clients are sent to replicas.
    ///
    /// @param order the replicas of each partition
    public ClusterState withContactOrder(List<List<NodeId>> order) {
        return new ClusterState(topology, order, members, linkTimes, linked);
    }

    /// Returns a copy with new times of the links.
    public ClusterState withLinkTimes(LinkTimes newTimes) {
        return new ClusterState(topology, contacts, members, newTimes, linked);
    }

    /// Returns this state with new states of the linked clusters.
    @SuppressWarnings("ReferenceEquality") // States that do not change stay the same object.
    public ClusterState withLinked(LinkedClusters newLinked) {
        return newLinked == linked ? this : new ClusterState(topology, contacts, members, linkTimes, newLinked);
    }

    /// Returns the other regions. Their nodes are no members, but the methods that describe a single node know them.
    public LinkedClusters linked() {
        return linked;
    }

    /// Returns the replica that exchanges the partition's writes with linked clusters: the first reachable one whose
    /// links work, or else the first reachable one. Returns null if no replica is reachable.
    public @Nullable NodeId gatewayOf(int partition) {
        NodeId first = null;
        for (NodeId replica : replicasOf(partition).nodes()) {
            if (isReachable(replica) && !linked.cutOff().contains(replica)) {
                return replica;
            }
            first = first == null && isReachable(replica) ? replica : first;
        }
        return first;
    }

    /// Returns the measured round trip times between all pairs of nodes.
    public LinkTimes linkTimes() {
        return linkTimes;
    }

    /// Returns the id of this node.
    public NodeId self() {
        return topology.self();
    }

    public PartitionMap partitionMap() {
        return topology.partitionMap();
    }

    /// Returns the partitions of which this node is a replica, ascending.
    public List<Integer> partitions() {
        return topology.partitions();
    }

    /// Returns the nodes that share partitions with this node, ascending.
    public List<NodeId> peers() {
        return topology.peers();
    }

    /// Returns the partitions of which both this node and `peer` are replicas, ascending.
    public List<Integer> sharedWith(NodeId peer) {
        return Collections.unmodifiableList(topology.shared().getOrDefault(peer, List.of()));
    }

    public int partitionOf(Key key) {
        return partitionMap().partitions().of(key);
    }

    /// Returns the replicas of a partition, preferred first, and the epoch of their list.
    public PartitionMap.ReplicaSet replicasOf(int partition) {
        return partitionMap().replicaSets().get(partition);
    }

    /// Returns the epoch of a partition. Returns 0, which is never a valid epoch, if the partition does not exist.
    /// Messages from other nodes may contain any number.
    public long epochOf(int partition) {
        return topology.roles().epochOf(partition);
    }

    /// Returns whether this node is a replica of the partition. If not, it can only serve as a fallback node.
    public boolean isReplica(int partition) {
        return topology.roles().isReplica(partition);
    }

    /// Returns whether this node is about to become a replica of the partition.
    public boolean isJoining(int partition) {
        return epochOf(partition) != 0 && self().equals(replicasOf(partition).joining());
    }

    /// Returns whether this node may act as a fallback node for the partition. It may not if it is a replica, takes
    /// part in the partition's move, or is about to leave the cluster.
    public boolean mayBeFallback(int partition) {
        return epochOf(partition) != 0
                && !replicasOf(partition).involves(self())
                && !partitions().isEmpty();
    }

    /// Returns whether a node was declared lost, so that it never returns.
    public boolean isLost(NodeId node) {
        ClusterState other = linked.stateOf(node);
        return topology.lost().contains(node) || linked.lost().contains(node) || (other != null && other.isLost(node));
    }

    /// Returns the members of the cluster that this node knows.
    public Set<NodeId> members() {
        return Collections.unmodifiableSet(members.keySet());
    }

    /// Returns [#contactsOf] for each partition.
    public List<List<NodeId>> contacts() {
        return contacts;
    }

    /// Returns the replicas of a partition in the order in which clients are sent to them. All nodes that see the
    /// same replicas as reachable agree on the first one.
    public List<NodeId> contactsOf(int partition) {
        return contacts.get(partition);
    }

    /// Returns the first reachable node of [#contactsOf], or the first node if none is reachable.
    public NodeId firstContactOf(int partition) {
        for (NodeId contact : contactsOf(partition)) {
            if (isReachable(contact)) {
                return contact;
            }
        }
        return contactsOf(partition).getFirst();
    }

    /// Returns the fallback nodes of a partition in order of preference. None of them is a replica. The list begins
    /// after the first replica, so that different partitions have different fallback nodes.
    public List<NodeId> fallbacksOf(int partition) {
        List<NodeId> replicas = replicasOf(partition).nodes();
        List<NodeId> fallbacks = new ArrayList<>(topology.nodes());
        // Rotate the list so that it begins with the node after the first replica.
        Collections.rotate(fallbacks, -1 - fallbacks.indexOf(replicas.getFirst()));
        fallbacks.removeIf(replicasOf(partition)::involves);
        return fallbacks;
    }

    private Member memberOf(NodeId node) {
        Member member = members.get(node);
        if (member != null) {
            return member;
        }
        ClusterState other = linked.stateOf(node);
        return other == null ? UNKNOWN_MEMBER : other.memberOf(node);
    }

    /// Returns whether a node is reachable. This node itself may also count as unreachable, for example after it
    /// lost data.
    public boolean isReachable(NodeId node) {
        return memberOf(node).isReachable();
    }

    /// Returns an id of the process that would reply to a request to the node, or [#SILENT] while no messages
    /// arrive from it. A node that sends messages but counts as unreachable still replies to the requests that it
    /// has received.
    public long processIdOf(NodeId node) {
        return memberOf(node).processId();
    }

    /// Returns the known incarnation of a node, or [#UNKNOWN].
    public long incarnationOf(NodeId node) {
        return memberOf(node).incarnation();
    }

    /// Returns a digest of the incarnations of a partition's replicas, or [#UNKNOWN] if any of them is unknown.
    /// Nodes with the same knowledge get the same digest. It includes the linked clusters.
    public long incarnationDigestOf(int partition) {
        long own = ownIncarnationDigestOf(partition);
        return own == UNKNOWN || linked.isEmpty() ? own : linked.incarnationDigestOf(partition, own);
    }

    /// Like [#incarnationDigestOf], but without the linked clusters.
    private long ownIncarnationDigestOf(int partition) {
        List<NodeId> replicas = replicasOf(partition).nodes();
        BytesWriter out = new BytesWriter(2 * Long.BYTES * replicas.size());
        for (NodeId replica : replicas) {
            long incarnation = incarnationOf(replica);
            if (incarnation == UNKNOWN) {
                return UNKNOWN;
            }
            out.i64(replica.bits()).i64(incarnation);
        }
        long digest = XxHash64.hash(out.buffer(), 0, out.size(), 0);
        // The value 0 is reserved for "unknown".
        return digest == UNKNOWN ? 1 : digest;
    }

    /// Returns how many of these nodes are reachable.
    public int countReachable(List<NodeId> nodes) {
        int count = 0;
        for (NodeId node : nodes) {
            count += isReachable(node) ? 1 : 0;
        }
        return count;
    }

    /// Returns the nodes to ask in a sloppy quorum (DeCandia et al., Dynamo, 2007, 4.6).
    ///
    /// If at least `needed` replicas are reachable, the result is the replicas. Otherwise, fallback nodes take the
    /// place of the unreachable replicas. If that still gives too few nodes, the result is the replicas again.
    public List<NodeId> sloppyReplicasOf(int partition, int needed) {
        List<NodeId> replicas = replicasOf(partition).nodes();
        if (countReachable(replicas) >= needed) {
            return replicas;
        }
        List<NodeId> chosen = new ArrayList<>(replicas);
        chosen.removeIf(replica -> !isReachable(replica));
        for (NodeId fallback : fallbacksOf(partition)) {
            if (chosen.size() < replicas.size() && isReachable(fallback)) {
                chosen.add(fallback);
            }
        }
        return chosen.size() >= needed ? chosen : replicas;
    }

    /// Returns `nodes` reordered: this node if it is reachable, then the other reachable nodes, then the rest.
    public List<NodeId> reachableFirst(List<NodeId> nodes) {
        List<NodeId> ordered = new ArrayList<>(nodes.size());
        if (nodes.contains(self()) && isReachable(self())) {
            ordered.add(self());
        }
        for (NodeId node : nodes) {
            if (!node.equals(self()) && isReachable(node)) {
                ordered.add(node);
            }
        }
        for (NodeId node : nodes) {
            if (!ordered.contains(node)) {
                ordered.add(node);
            }
        }
        return ordered;
    }
}
