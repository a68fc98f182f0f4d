package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A cluster in one epoch, as every member stores it. The bootstrap decides the first epoch, the stewards each later
/// one.
///
/// @param cluster its id
/// @param terms the settings with which it was formed
/// @param members its members, sorted by name; names and ids are unique
/// @param partitionMap the replicas of each partition, and the number of the epoch
/// @param rules N and the namespaces as they are now
/// @param stewards who decides the next epoch
/// @param lost former members whose data is gone; they may still have places in the partition map
/// @param planning what operators want to change
public record FormedCluster(
        ClusterId cluster,
        ClusterTerms terms,
        List<Member> members,
        PartitionMap partitionMap,
        Rules rules,
        Stewards stewards,
        List<Lost> lost,
        Planning planning) {

    /// A member.
    ///
    /// @param address `host:port` for other nodes; if empty it is the one in `murmur.cluster.nodes`
    /// @param isAddressFixed whether the address holds even if `murmur.cluster.nodes` has another one for this name
    /// @param zone what may fail as a whole; empty if nothing is known of it
    /// @param weight how much it should hold beside the others
    public record Member(
            String name, NodeId node, String address, boolean isAddressFixed, String zone, int weight, State state) {

        /// The weight of a node for which nobody has set one.
        public static final int USUAL_WEIGHT = 100;

        /// A member of the first epoch.
        public Member(String name, NodeId node) {
            this(name, node, "", false, "", USUAL_WEIGHT, State.ACTIVE);
        }

        public Member in(State next) {
            return new Member(name, node, address, isAddressFixed, zone, weight, next);
        }

        public Member at(String next, boolean isFixed) {
            return new Member(name, node, next, isFixed, zone, weight, state);
        }

        public Member placed(String nextZone, int nextWeight) {
            return new Member(name, node, address, isAddressFixed, nextZone, nextWeight, state);
        }
    }

    /// Whether a member should have replicas.
    public enum State {
        /// It was admitted, and no plan has given it any yet.
        WAITING,
        ACTIVE,
        /// It gives them up, and then leaves the cluster.
        LEAVING
    }

    /// A node that never returns.
    ///
    /// @param was how it was a member
    /// @param heir the name of the node that gets its places; empty if all share them, or they are given away
    public record Lost(Member was, String heir) {}

    /// What all nodes must apply alike.
    ///
    /// @param replicas N
    /// @param settings of the namespaces, see [SettingsText]
    public record Rules(int replicas, String settings) {

        /// Whether there is a namespace of this name.
        public boolean has(String namespace) {
            return SettingsText.namesIn(settings).contains(namespace);
        }

        /// The namespace that `next` adds, or stores in another way; null if there is none.
        public @Nullable String storedDifferentlyBy(Rules next) {
            return SettingsText.firstStoredDifferently(settings, next.settings);
        }
    }

    /// The nodes of which a majority decides the next epoch.
    ///
    /// @param mark random for each proposal of an epoch
    /// @param recovery the number of the last recovery after which stewards were chosen; 0 if there was none
    public record Stewards(List<NodeId> nodes, long mark, long recovery) {

        public Stewards {
            nodes = List.copyOf(nodes);
        }

        /// How many stewards so many nodes have: 3 or 5, or all of fewer than three.
        public static int countAmong(int nodes) {
            return nodes >= 5 ? 5 : Math.min(nodes, 3);
        }
    }

    public FormedCluster {
        members = List.copyOf(members);
        lost = List.copyOf(lost);
        String flaw = flaw(members, lost, partitionMap);
        Invariant.check(flaw == null, () -> String.valueOf(flaw));
    }

    /// A cluster as its bootstrap has left it.
    public FormedCluster(ClusterId cluster, ClusterTerms terms, List<Member> members, PartitionMap partitionMap) {
        this(
                cluster,
                terms,
                members,
                partitionMap,
                new Rules(terms.replicas(), terms.settings()),
                new Stewards(
                        members.stream()
                                .map(Member::node)
                                .limit(Stewards.countAmong(members.size()))
                                .toList(),
                        0,
                        0),
                List.of(),
                Planning.NOTHING);
    }

    private static @Nullable String flaw(List<Member> members, List<Lost> lost, PartitionMap partitionMap) {
        TreeSet<NodeId> ids = new TreeSet<>();
        for (int at = 0; at < members.size(); at++) {
            if (at > 0 && members.get(at - 1).name().compareTo(members.get(at).name()) >= 0) {
                return "the members of a cluster have different names, ascending";
            }
            ids.add(members.get(at).node());
        }
        lost.forEach(one -> ids.add(one.was().node()));
        if (ids.size() != members.size() + lost.size()) {
            return "the members of a cluster have different ids";
        }
        return ids.containsAll(partitionMap.nodes()) ? null : "every replica of a partition is a member of its cluster";
    }

    /// A new cluster of `members`.
    public static FormedCluster first(ClusterId cluster, ClusterTerms terms, List<Member> members) {
        List<Member> sorted =
                members.stream().sorted(Comparator.comparing(Member::name)).toList();
        List<NodeId> ids = sorted.stream().map(Member::node).toList();
        PartitionMap partitionMap = Planner.first(ids, new Partitions(terms.partitions()), terms.replicas());
        return new FormedCluster(cluster, terms, sorted, partitionMap);
    }

    /// The same epoch with other stewards.
    public FormedCluster with(Stewards others) {
        return new FormedCluster(cluster, terms, members, partitionMap, rules, others, lost, planning);
    }

    /// The one number for the age of members, placement and settings.
    public long epoch() {
        return partitionMap.epoch();
    }

    /// The member `name`; null if there is none.
    public @Nullable Member member(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /// The member `node`; null if there is none.
    public @Nullable Member member(NodeId node) {
        for (Member member : members) {
            if (member.node().equals(node)) {
                return member;
            }
        }
        return null;
    }

    /// The id of the member `name`; null if there is none.
    public @Nullable NodeId idOf(String name) {
        Member member = member(name);
        return member == null ? null : member.node();
    }

    /// The name of the member `node`; null if there is none.
    public @Nullable String nameOf(NodeId node) {
        Member member = member(node);
        return member == null ? null : member.name();
    }

    /// The ids of all members, in the order of their names.
    public List<NodeId> nodes() {
        return members.stream().map(Member::node).toList();
    }

    /// The ids of all lost nodes.
    public Set<NodeId> lostNodes() {
        Set<NodeId> nodes = new TreeSet<>();
        lost.forEach(one -> nodes.add(one.was().node()));
        return nodes;
    }

    /// The rules that a plan is about to put in force; null if none changes them.
    public @Nullable Rules nextRules() {
        Planning.Plan plan = planning.plan();
        return plan == null || plan.rules().equals(rules) ? null : plan.rules();
    }

    /// The namespace that a plan is about to add, or to store in another way; null if there is none. The plan succeeds
    /// only if that namespace has no keys.
    public @Nullable String reservedNamespace() {
        Rules next = nextRules();
        return next == null ? null : rules.storedDifferentlyBy(next);
    }

    /// The binary form (`src/docs/formats.md`, "Epochs").
    public byte[] encode() {
        BytesWriter out = new BytesWriter(4096);
        ClusterFormat.write(this, out);
        return out.toByteArray();
    }

    /// Reads the binary form.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a cluster
    public static FormedCluster decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        FormedCluster formed = ClusterFormat.read(in);
        in.expectEnd();
        return formed;
    }
}
