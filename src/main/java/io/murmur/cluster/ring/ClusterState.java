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

/// What a node knows of its cluster at one moment: the partition map, and the incarnation, process and reachability of
/// each node. Immutable.
///
/// A machine receives the current state with each input, and does not keep it for the next. A request in progress
/// counts answers of one epoch only; replicas at another epoch refuse it.
///
/// Reachability is a hint. No safety argument may depend on it.
public final class ClusterState {

    /// The start of a process that is not heard from.
    public static final long SILENT = 0;

    /// The incarnation of a node that has not introduced itself. Also the digest of several incarnations if one of them
    /// is unknown.
    public static final long UNKNOWN = 0;

    /// A node that was never heard from.
    public static final Member STRANGER = new Member(UNKNOWN, SILENT, false);

    /// What is known of a node.
    ///
    /// @param incarnation of its data, or [#UNKNOWN]
    /// @param start identifies the start of its process, [#SILENT] while none is heard from
    /// @param isReachable whether the node was heard from lately, and its replicas answer and acknowledge requests
    public record Member(long incarnation, long start, boolean isReachable) {}

    /// What follows from the partition map alone.
    ///
    /// @param partitions the partitions of which this node is a replica, ascending
    /// @param shared the other replicas of these partitions, each with the partitions it shares with this node
    /// @param peers the keys of `shared`
    /// @param lost nodes whose data is gone for good
    private record Place(
            NodeId self,
            PartitionMap partitionMap,
            List<NodeId> nodes,
            List<Integer> partitions,
            SortedMap<NodeId, List<Integer>> shared,
            List<NodeId> peers,
            Set<NodeId> lost) {

        static Place of(NodeId self, PartitionMap partitionMap, Set<NodeId> lost) {
            List<Integer> partitions = partitionMap.partitionsOf(self);
            SortedMap<NodeId, List<Integer>> shared = new TreeMap<>();
            for (Integer partition : partitions) {
                partitionMap
                        .replicasOf(partition)
                        .forEach(node -> shared.computeIfAbsent(node, _ -> new ArrayList<>())
                                .add(partition));
            }
            shared.remove(self);
            return new Place(
                    self, partitionMap, partitionMap.nodes(), partitions, shared, List.copyOf(shared.keySet()), lost);
        }
    }

    private final Place place;
    private final List<List<NodeId>> contacts;
    private final Map<NodeId, Member> members;

    private ClusterState(Place place, List<List<NodeId>> contacts, Map<NodeId, Member> members) {
        this.place = place;
        this.contacts = contacts;
        this.members = members;
    }

    /// The state before `self` has heard from any node.
    public static ClusterState of(NodeId self, PartitionMap partitionMap) {
        return of(self, partitionMap, Collections.emptySet(), Collections.emptyMap());
    }

    /// A copy with the map of a later epoch.
    ///
    /// @param lost nodes whose data is gone for good
    public ClusterState under(PartitionMap later, Set<NodeId> lost) {
        return of(self(), later, lost, members);
    }

    private static ClusterState of(
            NodeId self, PartitionMap partitionMap, Set<NodeId> lost, Map<NodeId, Member> members) {
        List<List<NodeId>> contacts = partitionMap.replicaSets().stream()
                .map(PartitionMap.ReplicaSet::nodes)
                .toList();
        return new ClusterState(Place.of(self, partitionMap, lost), contacts, members);
    }

    /// A copy with new knowledge of the nodes.
    public ClusterState with(Map<NodeId, Member> known) {
        return new ClusterState(place, contacts, new TreeMap<>(known));
    }

    /// A copy with another order in which clients are sent to replicas.
    ///
    /// @param order the replicas of each partition
    public ClusterState inOrder(List<List<NodeId>> order) {
        return new ClusterState(place, order, members);
    }

    /// The node whose knowledge this is.
    public NodeId self() {
        return place.self();
    }

    public PartitionMap partitionMap() {
        return place.partitionMap();
    }

    /// The partitions of which this node is a replica, ascending.
    public List<Integer> partitions() {
        return place.partitions();
    }

    /// The nodes that share partitions with this one, ascending.
    public List<NodeId> peers() {
        return place.peers();
    }

    /// The partitions of which both this node and `peer` are replicas, ascending.
    public List<Integer> sharedWith(NodeId peer) {
        return Collections.unmodifiableList(place.shared().getOrDefault(peer, List.of()));
    }

    public int partitionOf(Key key) {
        return partitionMap().partitions().of(key);
    }

    /// The replicas of a partition, preferred first, and the epoch of their list.
    public PartitionMap.ReplicaSet replicasOf(int partition) {
        return partitionMap().replicaSets().get(partition);
    }

    /// The epoch of a partition. 0, which no partition has, if the partition does not exist: input from other nodes may
    /// contain any number.
    public long epochOf(int partition) {
        boolean isThere =
                partition >= 0 && partition < partitionMap().partitions().count();
        return isThere ? partitionMap().epochOf(partition) : 0;
    }

    /// Whether this node is a replica of the partition. If not, it may only serve as a fallback for one.
    public boolean isReplica(int partition) {
        return partitionMap().isReplica(self(), partition);
    }

    /// Whether this node is about to become a replica of the partition.
    public boolean isJoining(int partition) {
        return epochOf(partition) != 0 && self().equals(replicasOf(partition).joining());
    }

    /// Whether this node may take the place of a replica of the partition. One that takes part in a move may not, nor
    /// one that is about to leave the cluster.
    public boolean mayStandIn(int partition) {
        return epochOf(partition) != 0
                && !replicasOf(partition).names(self())
                && !partitions().isEmpty();
    }

    /// Whether the data of a node is gone for good, and it never returns.
    public boolean isLost(NodeId node) {
        return place.lost().contains(node);
    }

    /// The members of the cluster, as far as this node has been told of them.
    public Set<NodeId> members() {
        return Collections.unmodifiableSet(members.keySet());
    }

    /// [#contactsOf] for each partition.
    public List<List<NodeId>> contacts() {
        return contacts;
    }

    /// The replicas of a partition in the order in which clients are sent to them. All nodes that see the same replicas
    /// as reachable agree on the first one.
    public List<NodeId> contactsOf(int partition) {
        return contacts.get(partition);
    }

    /// The first reachable node of [#contactsOf], or the very first if none is reachable.
    public NodeId firstContactOf(int partition) {
        for (NodeId contact : contactsOf(partition)) {
            if (isReachable(contact)) {
                return contact;
            }
        }
        return contactsOf(partition).getFirst();
    }

    /// The fallback nodes of a partition in order of preference; none of them is a replica. The list begins behind the
    /// first replica, so that different partitions have different fallbacks.
    public List<NodeId> fallbacksOf(int partition) {
        List<NodeId> replicas = replicasOf(partition).nodes();
        List<NodeId> fallbacks = new ArrayList<>(place.nodes());
        Collections.rotate(fallbacks, -1 - fallbacks.indexOf(replicas.getFirst()));
        fallbacks.removeIf(replicasOf(partition)::names);
        return fallbacks;
    }

    private Member memberOf(NodeId node) {
        return members.getOrDefault(node, STRANGER);
    }

    /// Whether a node is reachable. This node itself may count as unreachable, too, for instance after it lost data.
    public boolean isReachable(NodeId node) {
        return memberOf(node).isReachable();
    }

    /// Identifies the process that would answer a request sent to the node; [#SILENT] while none is heard from. A node
    /// that is heard from but counts as unreachable still answers the requests it has received.
    public long startOf(NodeId node) {
        return memberOf(node).start();
    }

    /// The known incarnation of a node, or [#UNKNOWN].
    public long incarnationOf(NodeId node) {
        return memberOf(node).incarnation();
    }

    /// A digest of the known incarnations of a partition's replicas. Nodes with the same knowledge get the same number.
    /// [#UNKNOWN] if any incarnation is unknown.
    public long incarnationsOf(int partition) {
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
        return digest == UNKNOWN ? 1 : digest;
    }

    /// How many of these nodes are reachable.
    public int reachableOf(List<NodeId> nodes) {
        int count = 0;
        for (NodeId node : nodes) {
            count += isReachable(node) ? 1 : 0;
        }
        return count;
    }

    /// The nodes to ask in a sloppy quorum (DeCandia et al., Dynamo, 2007, 4.6).
    ///
    /// If `needed` replicas are reachable, these are the replicas. Otherwise, fallback nodes take the place of
    /// unreachable replicas. If there are too few of them as well, these are the replicas again.
    public List<NodeId> sloppyReplicasOf(int partition, int needed) {
        List<NodeId> replicas = replicasOf(partition).nodes();
        if (reachableOf(replicas) >= needed) {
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

    /// These nodes in another order: this node if it is reachable, then other reachable nodes, then the rest.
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
