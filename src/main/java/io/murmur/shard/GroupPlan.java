package io.murmur.shard;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupId;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Which consensus groups the namespaces of a cluster have, and where their replicas are. Immutable.
///
/// A namespace that keeps its keys together has one group, a spread one has a group for each partition. Each group
/// uses the nodes of one partition, its *home*. So the leaders of several namespaces are on different nodes.
public final class GroupPlan {

    /// Stands for the namespace of a group that was dropped when the protocol changed.
    private static final Namespace DROPPED = Namespace.raft("(dropped)", 1, true);

    private final Namespaces namespaces;
    private final SortedMap<Integer, Namespace> byGroupRange = new TreeMap<>();
    private final Partitions homes;
    private final List<NodeId> nodes;
    private final NavigableMap<GroupId, Replicas> replicas = new TreeMap<>();

    /// For a cluster in which every node has replicas.
    public GroupPlan(Namespaces namespaces, PartitionMap map) {
        this(namespaces, map, map.nodes());
    }

    /// @param nodes all members of the cluster
    public GroupPlan(Namespaces namespaces, PartitionMap map, List<NodeId> nodes) {
        this.namespaces = namespaces;
        this.homes = map.partitions();
        this.nodes = List.copyOf(nodes);
        // Clients of Redis Cluster are sent to the first replica in this order, so that one should lead.
        List<List<NodeId>> contacts =
                namespaces.all().stream().allMatch(Namespace::isLeaderless) ? List.of() : ContactOrder.of(map);
        for (int place = 0; place < namespaces.all().size(); place++) {
            for (int home : homesOf(place)) {
                byGroupRange.put(
                        namespaces.groupRangeAt(place), namespaces.all().get(place));
                replicas.put(idOf(place, home), Replicas.of(map.replicaSets().get(home), contacts.get(home)));
            }
        }
    }

    /// The homes of the groups of a namespace.
    private List<Integer> homesOf(int place) {
        return switch (namespaces.all().get(place).kind()) {
            case NamespaceKind.Leaderless _ -> List.of();
            case NamespaceKind.Raft(var together) -> together ? List.of(homeOfAll(place, homes)) : allHomes();
            case NamespaceKind.Paxos _ -> allHomes();
        };
    }

    private List<Integer> allHomes() {
        return IntStream.range(0, homes.count()).boxed().toList();
    }

    /// The home of a namespace that keeps its keys together. Neighbouring partitions often have the same leader, so
    /// homes are spread by the golden ratio, which leaves no large gap for any number of them.
    private static int homeOfAll(int place, Partitions homes) {
        return (int) ((((place * 0x9E37_79B9L) & 0xFFFF_FFFFL) * homes.count()) >>> 32);
    }

    private GroupId idOf(int place, int home) {
        return GroupId.of(namespaces.groupRangeAt(place), home, homes);
    }

    /// The namespaces that the plan is for.
    public List<Namespace> namespaces() {
        return namespaces.all();
    }

    /// The groups of the namespace at a place of [#namespaces], in the order of their homes.
    public List<GroupId> groupsAt(int place) {
        return homesOf(place).stream().map(home -> idOf(place, home)).toList();
    }

    /// Whether there are no groups.
    public boolean isEmpty() {
        return replicas.isEmpty();
    }

    /// The group of a key; null if its namespace is leaderless.
    public @Nullable GroupId groupOf(Key key) {
        int place = namespaces.placeOf(key);
        return namespaces.all().get(place).isLeaderless() ? null : idOf(place, homeOf(key, namespaces, homes));
    }

    /// The partition whose nodes have a key, whatever its namespace.
    public static int homeOf(Key key, Namespaces namespaces, Partitions homes) {
        int place = namespaces.placeOf(key);
        return namespaces.all().get(place).together() ? homeOfAll(place, homes) : homes.of(key);
    }

    /// The homes of the groups that have all keys of their namespaces, and so keys of any slot.
    public SortedSet<Integer> homesOfTogether() {
        SortedSet<Integer> found = new TreeSet<>();
        replicas.keySet().stream().filter(this::isTogether).forEach(group -> found.add(homeOf(group)));
        return found;
    }

    /// Whether a group has all keys of its namespace.
    public boolean isTogether(GroupId group) {
        return namespaceOf(group).together();
    }

    /// The namespace whose keys a group has.
    public Namespace namespaceOf(GroupId group) {
        return byGroupRange.getOrDefault(group.range(homes), DROPPED);
    }

    /// The namespace of a key.
    public Namespace namespaceOf(Key key) {
        return namespaces.of(key);
    }

    /// Where scripts and transactions without keys run: in the first `raft` namespace, which is `default` if that is
    /// one. Null if there is none.
    public @Nullable GroupId groupWithoutKeys() {
        for (int place = 0; place < namespaces.all().size(); place++) {
            if (namespaces.all().get(place).kind() instanceof NamespaceKind.Raft) {
                return idOf(place, homesOf(place).getFirst());
            }
        }
        return null;
    }

    /// The partition whose nodes have the replicas of a group.
    public int homeOf(GroupId group) {
        return group.home(homes);
    }

    /// The groups whose home is `home`.
    public List<GroupId> at(int home) {
        return IntStream.range(0, namespaces.all().size())
                .mapToObj(place -> idOf(place, home))
                .filter(replicas::containsKey)
                .toList();
    }

    /// Whether a node leads a group whenever it can.
    public boolean isPreferredLeader(NodeId node, GroupId group) {
        Replicas found = replicas.get(group);
        return found != null && found.voters().indexOf(node) == 0;
    }

    /// The replicas of each group.
    public SortedMap<GroupId, Replicas> replicas() {
        return Collections.unmodifiableSortedMap(replicas);
    }

    /// Whether a key must not be used at the moment, since its namespace is being added or changes its protocol.
    public boolean isReserved(Key key) {
        return namespaces.isReserved(key);
    }

    /// The name of the namespace of such keys; empty if there is none.
    public String reserved() {
        return namespaces.reserved();
    }

    /// Whether there are such keys.
    public boolean hasReserved() {
        return namespaces.hasReserved();
    }

    /// All nodes, also those without a replica of these groups.
    public List<NodeId> nodes() {
        return nodes;
    }

    /// Whether there are namespaces beside the default one.
    public boolean hasNamed() {
        return !namespaces.named().isEmpty();
    }

    /// Whether some namespace has no groups.
    public boolean hasOthers() {
        return namespaces.all().stream().anyMatch(Namespace::isLeaderless);
    }
}
