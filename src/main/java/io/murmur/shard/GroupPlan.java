package io.murmur.shard;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.resp.FeedNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Maps the namespaces of a cluster to their consensus groups, and each group to the nodes of its replicas.
/// Immutable.
///
/// A namespace with `together = on` has one group. A spread namespace has one group for each partition. The replicas
/// of a group are on the nodes of one partition, which is called the group's *home* partition. Namespaces with a
/// single group get different home partitions, so that their leaders can be on different nodes.
public final class GroupPlan {

    /// The placeholder for the namespace of a group that was dropped because the namespace changed its protocol.
    private static final Namespace DROPPED = Namespace.raft("(dropped)", 1, true);

    private static final long FEED_BYTES_MIN = 64 << 10;

    private final Namespaces namespaces;

    /// The namespace of each range of group numbers.
    private final List<Namespace> namespacesByGroupRange = new ArrayList<>();

    /// The groups of each namespace, ordered by their home partitions.
    private final List<List<GroupId>> groupsByNamespace = new ArrayList<>();

    private final Partitions partitions;
    private final List<NodeId> nodes;
    private final NavigableMap<GroupId, Replicas> replicas = new TreeMap<>();

    /// The plan with the hidden copy of a move in place of its namespace; null if there is no such copy.
    private final @Nullable GroupPlan hidden;

    private final NavigableMap<GroupId, Replicas> hostedReplicas = new TreeMap<>();
    private final boolean isReplicated;
    private final long tokenFloor;
    private final LookupTable<GroupId, FeedSettings> feeds = new LookupTable<>();

    /// Creates the plan for a cluster in which every node has replicas, and leaders are spread.
    public GroupPlan(Namespaces namespaces, PartitionMap map) {
        this(namespaces, map, map.nodes(), _ -> UnaryOperator.identity(), 0);
    }

    /// Creates the plan for a partition map.
    ///
    /// @param nodes all members of the cluster, including members without replicas
    /// @param leaderOrders returns the function that orders the replicas of a namespace's groups, best leader first
    /// @param tokenFloor the fencing token that all new tokens exceed
    public GroupPlan(
            Namespaces namespaces,
            PartitionMap map,
            List<NodeId> nodes,
            Function<Namespace, UnaryOperator<List<NodeId>>> leaderOrders,
            long tokenFloor) {
        this.tokenFloor = tokenFloor;
        this.namespaces = namespaces;
        this.partitions = map.partitions();
        this.nodes = List.copyOf(nodes);
        // This order spreads the leaders among replicas that are equally good.
        List<List<NodeId>> contacts =
                namespaces.all().stream().allMatch(Namespace::isLeaderless) ? List.of() : ContactOrder.of(map);
        for (int namespaceIndex = 0; namespaceIndex < namespaces.all().size(); namespaceIndex++) {
            Namespace namespace = namespaces.all().get(namespaceIndex);
            UnaryOperator<List<NodeId>> leaderOrder = leaderOrders.apply(namespace);
            groupsByNamespace.add(groupsAt(namespaceIndex));
            if (namespace.changes().isRecorded()) {
                addFeeds(namespace, groupsByNamespace.getLast());
            }
            for (int home : homesOf(namespaceIndex)) {
                int range = namespaces.groupRangeAt(namespaceIndex);
                while (namespacesByGroupRange.size() <= range) {
                    namespacesByGroupRange.add(DROPPED);
                }
                namespacesByGroupRange.set(range, namespace);
                replicas.put(
                        idOf(namespaceIndex, home),
                        Replicas.of(map.replicaSets().get(home), leaderOrder.apply(contacts.get(home))));
            }
        }
        Namespaces copy = namespaces.hidden();
        this.hidden = copy == null ? null : new GroupPlan(copy, map, nodes, leaderOrders, tokenFloor);
        if (hidden != null) {
            hostedReplicas.putAll(hidden.replicas);
        }
        hostedReplicas.putAll(replicas);
        this.isReplicated =
                replicas.values().stream().anyMatch(group -> group.voters().size() > 1);
    }

    /// Returns the fencing token that all new tokens exceed. It is part of the plan, so that a group knows it as
    /// soon as it accepts the keys of another group.
    public long tokenFloor() {
        return tokenFloor;
    }

    /// Returns false if each group has a single voter.
    public boolean isReplicated() {
        return isReplicated;
    }

    /// Returns the home partitions of the groups of a namespace.
    private List<Integer> homesOf(int namespaceIndex) {
        return switch (namespaces.all().get(namespaceIndex).kind()) {
            case NamespaceKind.Leaderless _ -> List.of();
            case NamespaceKind.Raft(var together) ->
                together ? List.of(homeOfSingleGroup(namespaces.homeIndexAt(namespaceIndex), partitions)) : allHomes();
            case NamespaceKind.Paxos _ -> allHomes();
        };
    }

    /// The stream of a group has the lowest number as its tag whose slot is in that group.
    private void addFeeds(Namespace namespace, List<GroupId> groups) {
        long bytesMax = namespace.changes().bytesMax();
        long shareBytes = Math.max(FEED_BYTES_MIN, bytesMax / groups.size());
        for (int tag = 0, named = 0; named < groups.size(); tag++) {
            String stream = namespace.together()
                    ? FeedNames.streamOf(namespace.name())
                    : FeedNames.streamOf(namespace.name(), tag);
            GroupId group = groups.get(groups.size() == 1 ? 0 : partitions.of(Key.of(stream)));
            if (!feeds.contains(group)) {
                feeds.put(
                        group,
                        new FeedSettings(
                                namespace.name(), stream, namespace.changes().millis(), shareBytes, bytesMax));
                named++;
            }
        }
    }

    /// Returns the change feed of a group, or null if it is off or suspended.
    public @Nullable FeedSettings feedOf(GroupId group) {
        FeedSettings feed = feeds.get(group);
        return feed == null || namespaceOf(group).changes().isSuspended() ? null : feed;
    }

    /// Returns the change feed of a group if it is suspended, and otherwise null.
    public @Nullable FeedSettings suspendedFeedOf(GroupId group) {
        return feedOf(group) == null ? feeds.get(group) : null;
    }

    private List<Integer> allHomes() {
        return IntStream.range(0, partitions.count()).boxed().toList();
    }

    /// Returns the home partition of a namespace with a single group.
    ///
    /// Neighbouring partitions often have the same leader. So the home partitions are spread by the golden ratio,
    /// which leaves no large gap for any number of namespaces.
    private static int homeOfSingleGroup(int homeIndex, Partitions partitions) {
        // Take the fractional part of the index divided by the golden ratio, as 32 bits, and scale it to the
        // partitions.
        return (int) ((((homeIndex * 0x9E37_79B9L) & 0xFFFF_FFFFL) * partitions.count()) >>> 32);
    }

    private GroupId idOf(int namespaceIndex, int home) {
        return GroupId.of(namespaces.groupRangeAt(namespaceIndex), home, partitions);
    }

    public Namespaces settings() {
        return namespaces;
    }

    /// Returns the namespaces that this plan covers.
    public List<Namespace> namespaces() {
        return namespaces.all();
    }

    /// Returns the groups of the namespace at this index of [#namespaces], ordered by their home partitions.
    public List<GroupId> groupsAt(int namespaceIndex) {
        return homesOf(namespaceIndex).stream()
                .map(home -> idOf(namespaceIndex, home))
                .toList();
    }

    /// Returns whether there are no groups.
    public boolean isEmpty() {
        return replicas.isEmpty();
    }

    /// Returns the group of a key, or null if the key's namespace is leaderless.
    public @Nullable GroupId groupOf(Key key) {
        List<GroupId> groups = groupsByNamespace.get(namespaces.indexOf(key));
        return groups.isEmpty() ? null : groups.get(groups.size() == 1 ? 0 : partitions.of(key));
    }

    /// Returns the partition whose nodes store a key. This works for every kind of namespace.
    public static int homeOf(Key key, Namespaces namespaces, Partitions partitions) {
        int namespaceIndex = namespaces.indexOf(key);
        return namespaces.all().get(namespaceIndex).together()
                ? homeOfSingleGroup(namespaces.homeIndexAt(namespaceIndex), partitions)
                : partitions.of(key);
    }

    /// Returns the home partitions of the namespaces with a single group. Such a partition stores keys of any slot.
    public SortedSet<Integer> homesOfTogether() {
        SortedSet<Integer> result = new TreeSet<>();
        replicas.keySet().stream().filter(this::isTogether).forEach(group -> result.add(homeOf(group)));
        return result;
    }

    /// Returns whether a group holds all keys of its namespace.
    public boolean isTogether(GroupId group) {
        return namespaceOf(group).together();
    }

    /// Returns the namespace that a group belongs to.
    public Namespace namespaceOf(GroupId group) {
        List<Namespace> byRange = seenBy(group).namespacesByGroupRange;
        int range = group.range(partitions);
        return range < byRange.size() ? byRange.get(range) : DROPPED;
    }

    /// Returns the plan in which keys map to `group`. That is this plan, unless the group belongs to a hidden copy.
    public GroupPlan seenBy(GroupId group) {
        return hidden == null || replicas.containsKey(group) ? this : hidden;
    }

    /// Returns the plan that routes keys to the hidden copy of a move, or null if there is no such copy.
    public @Nullable GroupPlan hidden() {
        return hidden;
    }

    /// Like [#replicas], but includes the groups of a hidden copy.
    public SortedMap<GroupId, Replicas> hostedReplicas() {
        return Collections.unmodifiableSortedMap(hostedReplicas);
    }

    /// Returns the namespace of a key.
    public Namespace namespaceOf(Key key) {
        return namespaces.of(key);
    }

    /// Returns the group that runs scripts and transactions without keys, or null if there is no `raft` namespace. It
    /// is the first group of the first `raft` namespace. That namespace is `default` if `default` uses `raft`.
    public @Nullable GroupId groupWithoutKeys() {
        int index = namespaces.indexOfFirstRaft();
        return index < 0 ? null : idOf(index, homesOf(index).getFirst());
    }

    /// Returns the partition whose nodes have the replicas of a group.
    public int homeOf(GroupId group) {
        return group.home(partitions);
    }

    /// Returns the groups whose home partition is `home`.
    public List<GroupId> groupsWithHome(int home) {
        return IntStream.range(0, namespaces.all().size())
                .mapToObj(namespaceIndex -> idOf(namespaceIndex, home))
                .filter(replicas::containsKey)
                .toList();
    }

    /// Returns whether a node is the preferred leader of a group, which leads the group whenever it can.
    public boolean isPreferredLeader(NodeId node, GroupId group) {
        Replicas result = replicas.get(group);
        return result != null && result.voters().indexOf(node) == 0;
    }

    /// Returns the replicas of each group.
    public SortedMap<GroupId, Replicas> replicas() {
        return Collections.unmodifiableSortedMap(replicas);
    }

    /// Returns whether a key is reserved. A reserved key must not be used, because its namespace is being added or
    /// removed, or is changing its protocol.
    public boolean isReserved(Key key) {
        return namespaces.isReserved(key);
    }

    /// Returns the name of the namespace whose keys are reserved, or an empty string if there is none.
    public String reservedNamespace() {
        return namespaces.reserved();
    }

    /// Returns whether any keys are reserved.
    public boolean hasReserved() {
        return namespaces.hasReserved();
    }

    /// Returns all nodes, including nodes without a replica of any group.
    public List<NodeId> nodes() {
        return nodes;
    }

    /// Returns whether there are namespaces other than `default`.
    public boolean hasNamedNamespaces() {
        return !namespaces.named().isEmpty();
    }

    /// Returns whether any namespace is leaderless, and therefore has no groups.
    public boolean hasLeaderless() {
        return namespaces.all().stream().anyMatch(Namespace::isLeaderless);
    }
}
