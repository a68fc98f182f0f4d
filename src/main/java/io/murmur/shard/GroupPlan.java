package io.murmur.shard;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.consensus.raft.Replicas;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Which groups the `raft` namespaces of a cluster have, and where their replicas are. Immutable.
///
/// A namespace that keeps its keys together has one group, any other one for each partition of the map. Each
/// has the replicas of one partition of the map, its *home*: with several namespaces, their leaders are on several
/// nodes.
public final class GroupPlan {

    /// For keys of namespaces in which nobody leads.
    public static final int NONE = -1;

    /// Stands for the namespace of a group that was dropped when the protocol changed.
    private static final Namespace DROPPED = Namespace.led("(dropped)", 1, true);

    private final Namespaces namespaces;
    private final SortedMap<Integer, Namespace> byGroupRange = new TreeMap<>();
    private final Partitions homes;
    private final List<NodeId> nodes;
    private final SortedMap<Integer, List<NodeId>> members = new TreeMap<>();
    private final SortedMap<Integer, Replicas> replicas = new TreeMap<>();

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
                namespaces.all().stream().anyMatch(Namespace::isLed) ? ContactOrder.of(map) : List.of();
        for (int place = 0; place < namespaces.all().size(); place++) {
            if (namespaces.all().get(place).isLed()) {
                byGroupRange.put(
                        namespaces.groupRangeAt(place), namespaces.all().get(place));
                for (int home : homesOf(place)) {
                    members.put(numberOf(place, home), contacts.get(home));
                    replicas.put(
                            numberOf(place, home), Replicas.of(map.replicaSets().get(home), contacts.get(home)));
                }
            }
        }
    }

    private List<Integer> homesOf(int place) {
        return namespaces.all().get(place).together()
                ? List.of(homeOfAll(place, homes))
                : IntStream.range(0, homes.count()).boxed().toList();
    }

    /// The home of a namespace that keeps its keys together. Neighbouring groups often have the same leader, so
    /// homes are spread by the golden ratio, which leaves no large gap for any number of them.
    private static int homeOfAll(int place, Partitions homes) {
        return (int) ((((place * 0x9E37_79B9L) & 0xFFFF_FFFFL) * homes.count()) >>> 32);
    }

    /// The home can be told from the number.
    private int numberOf(int place, int home) {
        return namespaces.groupRangeAt(place) * homes.count() + home;
    }

    /// Whether there is no `raft` namespace.
    public boolean isEmpty() {
        return members.isEmpty();
    }

    /// The group of a key, or [#NONE].
    public int partitionOf(Key key) {
        int place = namespaces.placeOf(key);
        Namespace namespace = namespaces.all().get(place);
        return namespace.isLed() ? numberOf(place, homeOf(key, namespaces, homes)) : NONE;
    }

    /// The partition of the map whose replicas have a key, whatever its namespace.
    public static int homeOf(Key key, Namespaces namespaces, Partitions homes) {
        int place = namespaces.placeOf(key);
        return namespaces.all().get(place).together() ? homeOfAll(place, homes) : homes.of(key);
    }

    /// Homes of the groups that have all keys of their namespaces, and so keys of any slot.
    public SortedSet<Integer> homesOfTogether() {
        SortedSet<Integer> found = new TreeSet<>();
        members.keySet().stream().filter(this::isTogether).forEach(partition -> found.add(homeOf(partition)));
        return found;
    }

    /// Whether a group has all keys of its namespace.
    public boolean isTogether(int partition) {
        return namespaceOf(partition).together();
    }

    /// The namespace whose keys a group has.
    public Namespace namespaceOf(int partition) {
        return byGroupRange.getOrDefault(partition / homes.count(), DROPPED);
    }

    /// The namespace of a key.
    public Namespace namespaceOf(Key key) {
        return namespaces.of(key);
    }

    /// Where scripts and transactions without keys run: in the first `raft` namespace, which is `default` if that is
    /// one. [#NONE] if there is none.
    public int groupWithoutKeys() {
        for (int place = 0; place < namespaces.all().size(); place++) {
            if (namespaces.all().get(place).isLed()) {
                return numberOf(place, homesOf(place).getFirst());
            }
        }
        return NONE;
    }

    /// The partition of the map whose replicas a group has.
    public int homeOf(int partition) {
        return partition % homes.count();
    }

    /// The groups whose home is `home`.
    public List<Integer> at(int home) {
        List<Integer> found = new ArrayList<>();
        for (int place = 0; place < namespaces.all().size(); place++) {
            int number = numberOf(place, home);
            if (members.containsKey(number)) {
                found.add(number);
            }
        }
        return found;
    }

    /// Whether a node leads a group whenever it can.
    public boolean isPreferredLeader(NodeId node, int partition) {
        return members.getOrDefault(partition, List.of()).indexOf(node) == 0;
    }

    /// The replicas of each group. The one that leads whenever it can is the first.
    public SortedMap<Integer, List<NodeId>> members() {
        return Collections.unmodifiableSortedMap(members);
    }

    /// The same with their epochs, and with the nodes that join.
    public SortedMap<Integer, Replicas> replicas() {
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

    /// Whether some namespace has no leader.
    public boolean hasOthers() {
        return !namespaces.all().stream().allMatch(Namespace::isLed);
    }
}
