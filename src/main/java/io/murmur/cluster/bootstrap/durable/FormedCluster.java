package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.LeaderOrder;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.cluster.ring.Sites;
import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The configuration of a cluster in one epoch, as every member stores it. The bootstrap decides the first epoch, and
/// the stewards decide each later one. Immutable.
///
/// @param cluster the cluster's id
/// @param terms the settings with which the cluster was formed
/// @param members the members, sorted by name; names and ids are unique
/// @param partitionMap the replicas of each partition, and the number of the epoch
/// @param rules the current number of replicas and the current namespaces
/// @param stewards the nodes that decide the next epoch
/// @param lost former members whose data is gone; the partition map may still list them
/// @param planning the changes that operators have drafted or committed
/// @param placement the measurements from which the preferred leaders follow
/// @param functions the libraries of `FUNCTION LOAD`
/// @param links the other clusters that share the leaderless data
public record FormedCluster(
        ClusterId cluster,
        ClusterTerms terms,
        List<Member> members,
        PartitionMap partitionMap,
        Rules rules,
        Stewards stewards,
        List<Lost> lost,
        Planning planning,
        LeaderPlacement placement,
        StoredFunctions functions,
        Links links) {

    /// A member of the cluster.
    ///
    /// @param address the `host:port` for other nodes; if empty, the address in `murmur.cluster.nodes` applies
    /// @param isAddressFixed whether `address` applies even if `murmur.cluster.nodes` has another one for this name
    /// @param zone the member's failure domain; empty if unknown
    /// @param weight the member's share of the data, relative to the other members
    public record Member(
            String name, NodeId node, String address, boolean isAddressFixed, String zone, int weight, State state) {

        /// The default weight of a member.
        public static final int DEFAULT_WEIGHT = 100;

        /// Creates a member of the first epoch.
        public Member(String name, NodeId node) {
            this(name, node, "", false, "", DEFAULT_WEIGHT, State.ACTIVE);
        }

        /// Returns whether `zoneOrName` is this member's zone or its name.
        public boolean matches(String zoneOrName) {
            return name.equals(zoneOrName) || zone.equals(zoneOrName);
        }

        public Member withState(State next) {
            return new Member(name, node, address, isAddressFixed, zone, weight, next);
        }

        public Member at(String next, boolean isFixed) {
            return new Member(name, node, next, isFixed, zone, weight, state);
        }

        public Member withPlacement(String newZone, int newWeight) {
            return new Member(name, node, address, isAddressFixed, newZone, newWeight, state);
        }
    }

    /// Whether a member should have replicas.
    public enum State {
        /// The member was admitted, but no plan has assigned replicas to it yet.
        WAITING,
        ACTIVE,
        /// The member hands over its replicas, and then leaves the cluster.
        LEAVING
    }

    /// A node that an operator or self-repair has declared permanently gone.
    ///
    /// @param member the node's last entry as a member
    /// @param replacement the name of the node that takes over its replicas; empty if all nodes share them, or if
    ///     they have been reassigned
    public record Lost(Member member, String replacement) {

        /// Tells an operator where to look for the data that has succeeded a lost data directory.
        public static final String NEWER_DATA_ADVICE =
                "If a volume was mounted after its node had run without it, newer data lies beneath the mount point";
    }

    /// The replication settings, which must be the same on all nodes.
    ///
    /// @param replicas the number of replicas, N
    /// @param settings the settings of the namespaces, see [SettingsText]
    public record Rules(int replicas, String settings) {

        /// Returns whether a namespace of this name exists.
        public boolean hasNamespace(String namespace) {
            return SettingsText.namesIn(settings).contains(namespace);
        }

        /// Returns whether `next` may apply before all members know it. It may differ from these rules in size limits,
        /// also those of change feeds, `expendable` and preferred leaders, and may end `access = read-only`.
        public boolean mayChangeAtOnceTo(Rules next) {
            return SettingsText.readOnlyIn(settings).containsAll(SettingsText.readOnlyIn(next.settings))
                    && isEqualApartFrom(
                            next,
                            SettingsText.ACCESS,
                            SettingsText.SIZE_MAX,
                            SettingsText.WHEN_FULL,
                            SettingsText.EXPENDABLE,
                            SettingsText.LEADERS,
                            SettingsText.CHANGES,
                            SettingsText.CHANGES_MAX);
        }

        /// Returns whether `next` differs from these rules in size limits or `expendable`, and in nothing else.
        public boolean differsOnlyInLimits(Rules next) {
            return !equals(next)
                    && isEqualApartFrom(next, SettingsText.SIZE_MAX, SettingsText.WHEN_FULL, SettingsText.EXPENDABLE);
        }

        private boolean isEqualApartFrom(Rules next, String... keys) {
            return replicas == next.replicas && SettingsText.isEqualApartFrom(List.of(keys), settings, next.settings);
        }

        /// Returns the namespace that `next` adds, removes or stores differently, or null if there is none.
        public @Nullable String storedDifferentlyBy(Rules next) {
            return SettingsText.firstStoredDifferently(settings, next.settings);
        }

        /// Returns the namespace whose keys must move for `next` to apply, or null if there is none.
        public @Nullable String movedBy(Rules next) {
            String name = storedDifferentlyBy(next);
            return name != null && hasNamespace(name) && next.hasNamespace(name) ? name : null;
        }

        public boolean isLeaderless(String namespace) {
            return SettingsText.isLeaderless(settings, namespace);
        }
    }

    /// The nodes that decide the next epoch by majority.
    ///
    /// @param mark a random number that identifies the proposal of this epoch
    /// @param recovery the number of the last recovery after which stewards were chosen; 0 if there was none
    public record Stewards(List<NodeId> nodes, long mark, long recovery) {

        public Stewards {
            nodes = List.copyOf(nodes);
        }

        /// Returns the number of stewards for a cluster of `nodes` nodes: 5 from five nodes on, otherwise at most 3.
        public static int countFor(int nodes) {
            return nodes >= 5 ? 5 : Math.min(nodes, 3);
        }
    }

    public FormedCluster {
        members = List.copyOf(members);
        lost = List.copyOf(lost);
        String validationError = validationError(members, lost, partitionMap);
        Invariant.check(validationError == null, () -> String.valueOf(validationError));
    }

    /// Creates the first epoch of a cluster, as the bootstrap forms it.
    public FormedCluster(ClusterId cluster, ClusterTerms terms, List<Member> members, PartitionMap partitionMap) {
        this(
                cluster,
                terms,
                members,
                partitionMap,
                new Rules(terms.replicas(), terms.settings()),
                // The first stewards are the members with the lowest names. No proposal or recovery precedes them,
                // hence the zeros.
                new Stewards(
                        members.stream()
                                .map(Member::node)
                                .limit(Stewards.countFor(members.size()))
                                .toList(),
                        0,
                        0),
                List.of(),
                Planning.NOTHING,
                LeaderPlacement.NONE,
                StoredFunctions.NONE,
                Links.NONE);
    }

    private static @Nullable String validationError(List<Member> members, List<Lost> lost, PartitionMap partitionMap) {
        TreeSet<NodeId> ids = new TreeSet<>();
        for (int at = 0; at < members.size(); at++) {
            if (at > 0 && members.get(at - 1).name().compareTo(members.get(at).name()) >= 0) {
                return "the members of a cluster have different names, ascending";
            }
            ids.add(members.get(at).node());
        }
        lost.forEach(lostNode -> ids.add(lostNode.member().node()));
        if (ids.size() != members.size() + lost.size()) {
            return "the members of a cluster have different ids";
        }
        return ids.containsAll(partitionMap.nodes()) ? null : "every replica of a partition is a member of its cluster";
    }

    /// Returns a new cluster of `members`, with its initial partition map.
    public static FormedCluster firstEpoch(ClusterId cluster, ClusterTerms terms, List<Member> members) {
        List<Member> sorted =
                members.stream().sorted(Comparator.comparing(Member::name)).toList();
        List<NodeId> ids = sorted.stream().map(Member::node).toList();
        PartitionMap partitionMap = Planner.firstMap(ids, new Partitions(terms.partitions()), terms.replicas());
        return new FormedCluster(cluster, terms, sorted, partitionMap);
    }

    /// Returns the same epoch with other stewards.
    public FormedCluster withStewards(Stewards newStewards) {
        return new FormedCluster(
                cluster, terms, members, partitionMap, rules, newStewards, lost, planning, placement, functions, links);
    }

    /// Returns the same epoch with other links.
    public FormedCluster withLinks(Links newLinks) {
        return new FormedCluster(
                cluster, terms, members, partitionMap, rules, stewards, lost, planning, placement, functions, newLinks);
    }

    /// Returns the next epoch, in which only the sites differ. No partition gets a new epoch, and no address is
    /// recorded.
    public FormedCluster nextWithSites(Sites sites) {
        return nextWith(new LeaderPlacement(sites, placement.changes() + 1), functions);
    }

    /// Returns the next epoch, in which only the function libraries differ. See also [#nextWithSites].
    public FormedCluster nextWithFunctions(Value content) {
        return nextWith(placement, new StoredFunctions(content, functions.changes() + 1));
    }

    private FormedCluster nextWith(LeaderPlacement nextPlacement, StoredFunctions nextFunctions) {
        return new FormedCluster(
                cluster,
                terms,
                members,
                new PartitionMap(epoch() + 1, partitionMap.partitions(), ContactOrder.replicaSetsOf(partitionMap)),
                rules,
                stewards,
                lost,
                planning,
                nextPlacement,
                nextFunctions,
                links);
    }

    /// Returns the version of the function libraries. It grows with each change. It also grows with each recovery,
    /// because a group may have stored the version of a change that the recovery has lost.
    public long functionsVersion() {
        return (stewards.recovery() << Integer.SIZE) + functions.changes();
    }

    /// Returns whether nothing but leaders and functions have changed since the cluster was formed.
    public boolean isAsFormed() {
        return epoch() == 1 + placement.changes() + functions.changes();
    }

    /// Returns a function that orders the replicas of a partition, best leader first. Its argument must be in
    /// [ContactOrder]. The function is not thread-safe.
    ///
    /// @param leaders the zones or node names that a namespace prefers, best first
    public UnaryOperator<List<NodeId>> leaderOrder(List<String> leaders) {
        Map<NodeId, Integer> preferenceByNode = new TreeMap<>();
        for (Member member : members) {
            leaders.stream()
                    .filter(member::matches)
                    .findFirst()
                    .ifPresent(name -> preferenceByNode.put(member.node(), leaders.indexOf(name)));
        }
        LeaderOrder order = new LeaderOrder(placement.sites());
        return voters -> order.of(voters, preferenceByNode);
    }

    /// Returns the number of the epoch. It is the common version of the members, the placement and the settings.
    public long epoch() {
        return partitionMap.epoch();
    }

    /// Returns the member called `name`, or null if there is none.
    public @Nullable Member member(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /// Returns the member with the id `node`, or null if there is none.
    public @Nullable Member member(NodeId node) {
        for (Member member : members) {
            if (member.node().equals(node)) {
                return member;
            }
        }
        return null;
    }

    /// Returns the id of the member called `name`, or null if there is none.
    public @Nullable NodeId idOf(String name) {
        Member member = member(name);
        return member == null ? null : member.node();
    }

    /// Returns the name of the member `node`, or null if there is none.
    public @Nullable String nameOf(NodeId node) {
        Member member = member(node);
        return member == null ? null : member.name();
    }

    /// Returns the ids of all members, in the order of their names.
    public List<NodeId> nodes() {
        return members.stream().map(Member::node).toList();
    }

    /// Returns the ids of all lost nodes.
    public Set<NodeId> lostNodes() {
        Set<NodeId> nodes = new TreeSet<>();
        lost.forEach(lostNode -> nodes.add(lostNode.member().node()));
        return nodes;
    }

    /// Returns the names of the members that have had another data directory, which was declared lost.
    public List<String> namesWithLostDirectory() {
        return members.stream()
                .map(Member::name)
                .filter(name -> lost.stream()
                        .anyMatch(lostNode -> lostNode.member().name().equals(name)))
                .toList();
    }

    /// Returns the last entries of the members that self-repair has removed. Each gets its share again if a node of
    /// its name returns.
    public List<Member> mayReturn() {
        return lost.stream()
                .map(Lost::member)
                .filter(member -> planning.repairs().removed().contains(member.node()))
                .toList();
    }

    /// Returns the rules that the running plan will activate, or null if no plan changes the rules.
    public @Nullable Rules nextRules() {
        Planning.Plan plan = planning.plan();
        return plan == null || plan.rules().equals(rules) ? null : plan.rules();
    }

    /// Returns the namespace that the running plan will add, remove or store differently, or null if there is none.
    /// The plan succeeds only if that namespace has no keys. A plan that moves keys reserves nothing.
    public @Nullable String reservedNamespace() {
        Rules next = nextRules();
        return next == null || keyMove() != null ? null : rules.storedDifferentlyBy(next);
    }

    /// Returns the move of keys that the running plan executes, or null if there is none.
    public @Nullable KeyMove keyMove() {
        Planning.Plan plan = planning.plan();
        return plan == null ? null : plan.keyMove();
    }

    /// Returns the binary form (`src/main/java/io/murmur/cluster/FORMATS.md`, "Epochs").
    public byte[] encode() {
        BytesWriter out = new BytesWriter(4096);
        ClusterFormat.write(this, out);
        return out.toByteArray();
    }

    /// Reads the binary form.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a cluster
    public static FormedCluster decode(byte[] bytes) {
        BytesReader withState = new BytesReader(bytes);
        FormedCluster formed = ClusterFormat.read(withState);
        withState.expectEnd();
        return formed;
    }
}
