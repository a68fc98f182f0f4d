package io.murmur.server.redis.cluster;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The assignment of Redis Cluster slots to nodes that clients are shown. Immutable.
///
/// The slots of a partition are assigned to its first reachable replica, which clients see as the master. If no
/// replica is reachable, they are assigned to the first replica whose port is known, or else to this node. Slots are
/// never left unassigned, because clients refuse to use such a cluster. Any node replies with a correct `CLUSTERDOWN`
/// error for a slot without reachable replicas.
public final class ShownCluster {

    /// A range of consecutive slots that are assigned to one node. Both bounds are inclusive.
    public record SlotRange(int first, int last, ClusterNode node) {}

    private final ClusterSnapshot snapshot;
    private final ServerMode mode;
    private final ClusterNode self;
    /// The node that each partition is assigned to, indexed by partition.
    private final List<ClusterNode> masters;
    private final BitSet listed;
    private final List<SlotRange> ranges;
    private final int slotsWithoutMajority;
    private final SlotShare share;
    private final Set<NodeId> owners;

    /// The partitions of other nodes that this node covers for a client with an outdated map (see [OldMaps]).
    private final BitSet coveredPartitions;

    /// Whether replicas have moved, so that the [SlotShare] in an older cursor would select different partitions.
    private final boolean hasMoved;

    ShownCluster(ClusterSnapshot snapshot, ServerMode mode) {
        this(snapshot, mode, new BitSet(), false);
    }

    private ShownCluster(ClusterSnapshot snapshot, ServerMode mode, BitSet coveredPartitions, boolean hasMoved) {
        this.coveredPartitions = coveredPartitions;
        this.hasMoved = hasMoved;
        this.snapshot = snapshot;
        this.mode = mode;
        this.self = snapshot.self();
        TreeMap<NodeId, ClusterNode> nodesById = new TreeMap<>();
        snapshot.nodes().forEach(node -> nodesById.put(node.id(), node));
        this.masters = snapshot.replicas().stream()
                .map(partitionReplicas -> masterOf(partitionReplicas, nodesById, ClusterNode::isUsable))
                .toList();
        this.owners = masters.stream().map(ClusterNode::id).collect(Collectors.toUnmodifiableSet());
        this.listed = listed(nodesById);
        listed.or(coveredPartitions);
        int without = (int) snapshot.replicas().stream()
                .filter(replicas -> !hasMajority(replicas, nodesById))
                .count();
        this.slotsWithoutMajority = without * snapshot.partitions().slotsPerPartition();
        this.ranges = ranges(masters, snapshot.partitions().slotsPerPartition());
        this.share = hasMoved ? SlotShare.ALL : coveredPartitions.isEmpty() ? ownShare() : coveringShare();
    }

    /// Returns the same assignment, with additional partitions that this node lists and counts. Modifies
    /// `extraPartitions`.
    ShownCluster covering(BitSet extraPartitions, boolean replicasMoved) {
        extraPartitions.andNot(assignedPartitions());
        return extraPartitions.isEmpty() && !replicasMoved
                ? this
                : new ShownCluster(snapshot, mode, extraPartitions, replicasMoved);
    }

    /// Returns the nodes that have slots.
    Set<NodeId> owners() {
        return owners;
    }

    /// Returns a new set of the partitions whose slots are assigned to this node.
    BitSet assignedPartitions() {
        return partitionsOf(ClusterNode::self);
    }

    /// Returns a new set of the partitions whose slots are assigned to none of these nodes.
    BitSet assignedOutside(Set<NodeId> nodes) {
        return partitionsOf(master -> !nodes.contains(master.id()));
    }

    private BitSet partitionsOf(Predicate<ClusterNode> isWanted) {
        BitSet result = new BitSet();
        IntStream.range(0, masters.size())
                .filter(partition -> isWanted.test(masters.get(partition)))
                .forEach(result::set);
        return result;
    }

    boolean reachesAllNodes() {
        return snapshot.nodes().stream().allMatch(ClusterNode::isUsable);
    }

    boolean hasSameMastersAs(ShownCluster other) {
        return idsOf(masters).equals(idsOf(other.masters));
    }

    /// Returns whether both assignments have the same members and the same placement of replicas.
    boolean hasSamePlacementAs(ShownCluster other) {
        return snapshot.replicas().equals(other.snapshot.replicas())
                && idsOf(snapshot.nodes()).equals(idsOf(other.snapshot.nodes()));
    }

    private static List<NodeId> idsOf(List<ClusterNode> nodes) {
        return nodes.stream().map(ClusterNode::id).toList();
    }

    /// Returns whether replicas have moved, so that a scan in progress must continue with the keys of all nodes.
    public boolean hasMoved() {
        return hasMoved;
    }

    private static boolean hasMajority(List<NodeId> replicas, Map<NodeId, ClusterNode> nodesById) {
        int reachableCount = 0;
        for (NodeId replica : replicas) {
            ClusterNode node = nodesById.get(replica);
            reachableCount += node != null && node.reachable() ? 1 : 0;
        }
        return 2 * reachableCount > replicas.size();
    }

    /// Returns the first usable replica. Falls back to the first replica whose port is known, and then to this
    /// node.
    private ClusterNode masterOf(
            List<NodeId> replicas, Map<NodeId, ClusterNode> nodesById, Predicate<ClusterNode> isUsable) {
        ClusterNode fallback = null;
        for (NodeId replica : replicas) {
            ClusterNode node = nodesById.get(replica);
            if (node != null && isUsable.test(node)) {
                return node;
            }
            fallback = fallback == null && node != null && node.port() > 0 ? node : fallback;
        }
        return fallback == null ? self : fallback;
    }

    /// Computes the partitions for [#isListed(int)]. This node lists its own partitions even while other nodes cannot
    /// use it yet, because a client that does not know this may scan it.
    private BitSet listed(Map<NodeId, ClusterNode> nodesById) {
        BitSet result = new BitSet();
        for (List<List<NodeId>> placement : List.of(snapshot.replicas(), snapshot.formerReplicas())) {
            for (int partition = 0; partition < placement.size(); partition++) {
                if (masterOf(placement.get(partition), nodesById, node -> node.self() || node.isUsable())
                        .self()) {
                    result.set(partition);
                }
            }
        }
        return result;
    }

    /// Merges consecutive partitions that have the same master into slot ranges.
    private static List<SlotRange> ranges(List<ClusterNode> masters, int slotsPerPartition) {
        List<SlotRange> ranges = new ArrayList<>();
        int rangeStart = 0;
        for (int partition = 1; partition <= masters.size(); partition++) {
            if (partition == masters.size() || !masters.get(partition).equals(masters.get(rangeStart))) {
                ranges.add(new SlotRange(
                        rangeStart * slotsPerPartition, partition * slotsPerPartition - 1, masters.get(rangeStart)));
                rangeStart = partition;
            }
        }
        return List.copyOf(ranges);
    }

    public ClusterSnapshot snapshot() {
        return snapshot;
    }

    public ClusterNode self() {
        return self;
    }

    public List<SlotRange> ranges() {
        return ranges;
    }

    public List<SlotRange> rangesOf(ClusterNode node) {
        return ranges.stream().filter(range -> range.node().equals(node)).toList();
    }

    /// Returns whether clients of this port expect the keys of `partition` at this node. On the plain port that is
    /// always true. On the cluster port it is true if the partition is assigned to this node, or if this node
    /// covers it for a client with an outdated map.
    public boolean isLocal(int partition) {
        return mode == ServerMode.STANDALONE || masters.get(partition).self() || coveredPartitions.get(partition);
    }

    /// Returns whether this node lists the keys of `partition` in `SCAN`. After the assignment changes, the node
    /// keeps listing its former partitions for a while, for clients that are in the middle of a scan.
    public boolean isListed(int partition) {
        return mode == ServerMode.STANDALONE || listed.get(partition);
    }

    /// Returns the [SlotShare] that stands for exactly the listed partitions, or [SlotShare#ALL] if there is none.
    /// A share names this node and at most one unreachable node, and so fits into a `SCAN` cursor.
    private SlotShare ownShare() {
        List<ClusterNode> nodes = snapshot.nodes();
        List<ClusterNode> unusable =
                nodes.stream().filter(node -> !node.self() && !node.isUsable()).toList();
        if (mode == ServerMode.STANDALONE || unusable.size() > 1) {
            return SlotShare.ALL;
        }
        SlotShare own =
                new SlotShare(nodes.indexOf(self), nodes.indexOf(unusable.isEmpty() ? self : unusable.getFirst()));
        boolean matchesListedPartitions = IntStream.range(0, masters.size())
                .allMatch(partition -> isListed(partition) == isListed(partition, own));
        return matchesListedPartitions ? own : SlotShare.ALL;
    }

    /// Returns a share that includes all listed partitions. It tries the shares that this node has while one other
    /// node is unreachable, and falls back to [SlotShare#ALL].
    private SlotShare coveringShare() {
        int own = snapshot.nodes().indexOf(self);
        return IntStream.range(0, snapshot.nodes().size())
                .mapToObj(without -> new SlotShare(own, without))
                .filter(candidate -> listed.stream().allMatch(partition -> isListed(partition, candidate)))
                .findFirst()
                .orElse(SlotShare.ALL);
    }

    /// Returns the share that a new scan stores in its cursor. It stands for the partitions of [#isListed(int)]. If a
    /// [SlotShare] cannot express those, as when several nodes are unreachable, it stands for all partitions.
    public SlotShare share() {
        return share;
    }

    /// Returns whether a scan with this share started on the cluster port of this node.
    public boolean startedHere(SlotShare scanShare) {
        return mode == ServerMode.CLUSTER
                && scanShare.nodeIndex() == snapshot.nodes().indexOf(self)
                && scanShare.unusableNodeIndex() < snapshot.nodes().size();
    }

    /// Returns whether a scan with the share `scanShare` lists the keys of `partition`. The share must be
    /// [SlotShare#ALL] or [belong to this node][#startedHere].
    public boolean isListed(int partition, SlotShare scanShare) {
        return scanShare.equals(SlotShare.ALL)
                || isFirstReplica(scanShare, snapshot.replicas().get(partition))
                || (!snapshot.formerReplicas().isEmpty()
                        && isFirstReplica(scanShare, snapshot.formerReplicas().get(partition)));
    }

    /// Returns whether the node of the share comes first among `replicas`, ignoring the node that was unreachable.
    private boolean isFirstReplica(SlotShare scanShare, List<NodeId> replicas) {
        List<ClusterNode> nodes = snapshot.nodes();
        NodeId node = nodes.get(scanShare.nodeIndex()).id();
        NodeId without = nodes.get(scanShare.unusableNodeIndex()).id();
        for (NodeId replica : replicas) {
            if (replica.equals(node)) {
                return true;
            }
            if (!replica.equals(without)) {
                return false;
            }
        }
        return false;
    }

    /// Returns the partitions whose keys clients of this port expect at this node, in ascending order.
    public List<Integer> localPartitions() {
        return IntStream.range(0, masters.size()).filter(this::isLocal).boxed().toList();
    }

    /// Returns the number of slots for which no majority of the replicas is reachable.
    public int slotsWithoutMajority() {
        return slotsWithoutMajority;
    }

    /// Returns the number of nodes that have slots.
    public int mastersWithSlots() {
        return (int) ranges.stream().map(SlotRange::node).distinct().count();
    }
}
