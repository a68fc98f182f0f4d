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

/// The slots of Redis Cluster, assigned to nodes. Each partition is assigned to its first reachable replica.
/// Immutable.
///
/// If none is reachable, the first known replica gets it, or else this node. Clients refuse a cluster with unassigned
/// slots, while any node gives a correct `CLUSTERDOWN` error for such a slot.
public final class ShownCluster {

    /// Consecutive slots of a node.
    public record SlotRange(int first, int last, ClusterNode node) {}

    private final ClusterSnapshot snapshot;
    private final ServerMode mode;
    private final ClusterNode self;
    private final List<ClusterNode> masters;
    private final BitSet listed;
    private final List<SlotRange> ranges;
    private final int slotsWithoutMajority;
    private final SlotShare share;
    private final Set<NodeId> owners;

    /// Partitions of other nodes that this one covers for a client with an old map.
    private final BitSet covered;

    /// Whether replicas have moved, so that the share in a cursor no longer means the same partitions.
    private final boolean hasMoved;

    ShownCluster(ClusterSnapshot snapshot, ServerMode mode) {
        this(snapshot, mode, new BitSet(), false);
    }

    private ShownCluster(ClusterSnapshot snapshot, ServerMode mode, BitSet covered, boolean hasMoved) {
        this.covered = covered;
        this.hasMoved = hasMoved;
        this.snapshot = snapshot;
        this.mode = mode;
        this.self = snapshot.self();
        TreeMap<NodeId, ClusterNode> byId = new TreeMap<>();
        snapshot.nodes().forEach(node -> byId.put(node.id(), node));
        this.masters = snapshot.replicas().stream()
                .map(each -> masterOf(each, byId, ClusterNode::isUsable))
                .toList();
        this.owners = masters.stream().map(ClusterNode::id).collect(Collectors.toUnmodifiableSet());
        this.listed = listed(byId);
        listed.or(covered);
        int without = (int) snapshot.replicas().stream()
                .filter(replicas -> !hasMajority(replicas, byId))
                .count();
        this.slotsWithoutMajority = without * snapshot.partitions().slotsPer();
        this.ranges = ranges(masters, snapshot.partitions().slotsPer());
        this.share = hasMoved ? SlotShare.ALL : covered.isEmpty() ? ownShare() : coveringShare();
    }

    /// The same assignment, with further partitions that this node lists and counts.
    ShownCluster covering(BitSet more, boolean moved) {
        more.andNot(assigned());
        return more.isEmpty() && !moved ? this : new ShownCluster(snapshot, mode, more, moved);
    }

    /// The nodes that have slots.
    Set<NodeId> owners() {
        return owners;
    }

    /// The partitions whose slots are assigned to this node, as a new set.
    BitSet assigned() {
        return partitionsOf(ClusterNode::self);
    }

    /// The partitions whose slots are assigned to none of these nodes, as a new set.
    BitSet assignedOutside(Set<NodeId> nodes) {
        return partitionsOf(master -> !nodes.contains(master.id()));
    }

    private BitSet partitionsOf(Predicate<ClusterNode> isWanted) {
        BitSet found = new BitSet();
        IntStream.range(0, masters.size())
                .filter(partition -> isWanted.test(masters.get(partition)))
                .forEach(found::set);
        return found;
    }

    boolean reachesAll() {
        return snapshot.nodes().stream().allMatch(ClusterNode::isUsable);
    }

    boolean hasMastersOf(ShownCluster other) {
        return idsOf(masters).equals(idsOf(other.masters));
    }

    /// Whether members and the places of replicas are the same.
    boolean hasPlacesOf(ShownCluster other) {
        return snapshot.replicas().equals(other.snapshot.replicas())
                && idsOf(snapshot.nodes()).equals(idsOf(other.snapshot.nodes()));
    }

    private static List<NodeId> idsOf(List<ClusterNode> nodes) {
        return nodes.stream().map(ClusterNode::id).toList();
    }

    /// Whether a scan that is under way has to go on with the keys of all nodes.
    public boolean hasMoved() {
        return hasMoved;
    }

    private static boolean hasMajority(List<NodeId> replicas, Map<NodeId, ClusterNode> byId) {
        int counted = 0;
        for (NodeId replica : replicas) {
            ClusterNode node = byId.get(replica);
            counted += node != null && node.reachable() ? 1 : 0;
        }
        return 2 * counted > replicas.size();
    }

    private ClusterNode masterOf(
            List<NodeId> replicas, Map<NodeId, ClusterNode> byId, Predicate<ClusterNode> isUsable) {
        ClusterNode known = null;
        for (NodeId replica : replicas) {
            ClusterNode node = byId.get(replica);
            if (node != null && isUsable.test(node)) {
                return node;
            }
            known = known == null && node != null && node.port() > 0 ? node : known;
        }
        return known == null ? self : known;
    }

    /// The partitions of [#isListed]. A node that others cannot use yet lists its own, too, for clients that scan it
    /// because they do not know that.
    private BitSet listed(Map<NodeId, ClusterNode> byId) {
        BitSet found = new BitSet();
        for (List<List<NodeId>> order : List.of(snapshot.replicas(), snapshot.former())) {
            for (int partition = 0; partition < order.size(); partition++) {
                if (masterOf(order.get(partition), byId, node -> node.self() || node.isUsable())
                        .self()) {
                    found.set(partition);
                }
            }
        }
        return found;
    }

    private static List<SlotRange> ranges(List<ClusterNode> masters, int slotsPer) {
        List<SlotRange> ranges = new ArrayList<>();
        int from = 0;
        for (int partition = 1; partition <= masters.size(); partition++) {
            if (partition == masters.size() || !masters.get(partition).equals(masters.get(from))) {
                ranges.add(new SlotRange(from * slotsPer, partition * slotsPer - 1, masters.get(from)));
                from = partition;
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

    /// Whether clients of this port find the keys of `partition` at this node. In a cluster, that is the node to which
    /// its slots are assigned, or one that covers them for a client with an old map.
    public boolean isMine(int partition) {
        return mode == ServerMode.STANDALONE || masters.get(partition).self() || covered.get(partition);
    }

    /// Whether this node lists the keys of `partition` in `SCAN`. After a change of the assignment it continues for a
    /// while, for clients that have begun a scan.
    public boolean isListed(int partition) {
        return mode == ServerMode.STANDALONE || listed.get(partition);
    }

    private SlotShare ownShare() {
        List<ClusterNode> nodes = snapshot.nodes();
        List<ClusterNode> unusable =
                nodes.stream().filter(node -> !node.self() && !node.isUsable()).toList();
        if (mode == ServerMode.STANDALONE || unusable.size() > 1) {
            return SlotShare.ALL;
        }
        SlotShare own =
                new SlotShare(nodes.indexOf(self), nodes.indexOf(unusable.isEmpty() ? self : unusable.getFirst()));
        boolean fits = IntStream.range(0, masters.size())
                .allMatch(partition -> isListed(partition) == isListed(partition, own));
        return fits ? own : SlotShare.ALL;
    }

    /// A share that has all listed partitions: the one from the time when some node was away, if there is such a one.
    private SlotShare coveringShare() {
        int own = snapshot.nodes().indexOf(self);
        return IntStream.range(0, snapshot.nodes().size())
                .mapToObj(without -> new SlotShare(own, without))
                .filter(one -> listed.stream().allMatch(partition -> isListed(partition, one)))
                .findFirst()
                .orElse(SlotShare.ALL);
    }

    /// What a scan that begins now lists, for its cursor: what [#isListed] says, or all partitions if that cannot be
    /// described in short, as when several nodes are unreachable.
    public SlotShare share() {
        return share;
    }

    /// Whether a scan with this share began at this port.
    public boolean isOwn(SlotShare asked) {
        return mode == ServerMode.CLUSTER
                && asked.node() == snapshot.nodes().indexOf(self)
                && asked.without() < snapshot.nodes().size();
    }

    /// Whether the keys of `partition` belong to `asked`, which must be all or [own][#isOwn].
    public boolean isListed(int partition, SlotShare asked) {
        return asked.equals(SlotShare.ALL)
                || leads(asked, snapshot.replicas().get(partition))
                || (!snapshot.former().isEmpty()
                        && leads(asked, snapshot.former().get(partition)));
    }

    private boolean leads(SlotShare asked, List<NodeId> replicas) {
        List<ClusterNode> nodes = snapshot.nodes();
        NodeId node = nodes.get(asked.node()).id();
        NodeId without = nodes.get(asked.without()).id();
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

    /// The partitions whose keys clients of this port find at this node, sorted.
    public List<Integer> mine() {
        return IntStream.range(0, masters.size()).filter(this::isMine).boxed().toList();
    }

    /// Number of slots without a majority of reachable replicas.
    public int slotsWithoutMajority() {
        return slotsWithoutMajority;
    }

    /// Number of nodes with slots.
    public int mastersWithSlots() {
        return (int) ranges.stream().map(SlotRange::node).distinct().count();
    }
}
