package io.murmur.cluster.ring;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/// Computes the next partition map when the nodes, their weights or zones, or the number of replicas change. It is a
/// pure function with these goals, in order of priority:
///
/// 1. No zone has more replicas of a partition than necessary. With enough zones, that is one replica.
/// 2. Each node has its share of all replicas, rounded up or down. Shares follow the weights, as far as zones allow.
/// 3. As few replicas as possible are copied.
/// 4. A node gets consecutive partitions, so that clients see few ranges of slots.
///
/// The first three goals are solved as a minimum-cost flow from partitions through zones to nodes. A second flow
/// makes each node the first replica of its share of partitions, which copies no data.
public final class Placement {

    /// A node that may hold replicas.
    ///
    /// @param zone the node's failure domain; if empty, the node forms a zone of its own
    /// @param weight the node's share of the data, relative to the other nodes; at least 1
    public record Member(NodeId node, String zone, int weight) {

        public Member {
            if (weight < 1) {
                throw new IllegalArgumentException("the weight of a node is at least 1, not " + weight);
            }
        }
    }

    /// The tolerance for rounding errors in shares.
    private static final double TOLERANCE = 1e-6;

    private static final int BISECTION_STEPS = 100;
    private static final int SOURCE = 0;
    private static final int SINK = 1;

    private final PartitionMap old;
    private final int partitions;
    private final List<Member> members;
    private final int replicas;
    /// For each zone, the indexes of its nodes in `members`.
    private final List<List<Integer>> zones = new ArrayList<>();

    /// The maximum number of replicas of one partition in one zone: the smallest limit with which all N replicas
    /// fit.
    private final int perZoneMax;

    private Placement(PartitionMap old, List<Member> members, int replicas) {
        this.old = old;
        this.partitions = old.partitions().count();
        this.members = members.stream()
                .sorted(Comparator.comparing(Member::zone).thenComparing(Member::node))
                .toList();
        this.replicas = replicas;
        for (int place = 0; place < members.size(); place++) {
            String zone = this.members.get(place).zone();
            if (place == 0
                    || zone.isEmpty()
                    || !zone.equals(this.members.get(place - 1).zone())) {
                zones.add(new ArrayList<>());
            }
            zones.getLast().add(place);
        }
        this.perZoneMax = IntStream.rangeClosed(1, replicas)
                .filter(most -> zones.stream()
                                .mapToInt(zone -> Math.min(most, zone.size()))
                                .sum()
                        >= replicas)
                .findFirst()
                .orElseThrow();
    }

    /// Returns the map of the next epoch.
    ///
    /// @param members the nodes that may hold replicas, in any order
    /// @param replicas N, at most the number of members
    public static PartitionMap after(PartitionMap old, List<Member> members, int replicas) {
        Planner.requireEnough(members.size(), replicas);
        Invariant.check(
                new TreeSet<>(members.stream().map(Member::node).toList()).size() == members.size(),
                "a node must be listed only once");
        Placement placement = new Placement(old, members, replicas);
        return placement.ordered(placement.chosen());
    }

    /// Returns how many replicas each node should have. Replicas that exceed the limit of a node or a zone go to
    /// the others.
    private double[] shares() {
        // Water filling: raise a common level of replicas per unit of weight until all replicas are placed. Then
        // divide each zone's amount among its nodes in the same way.
        double level = levelOf(
                (double) partitions * replicas,
                one -> zones.stream().mapToDouble(zone -> heldBy(zone, one)).sum());
        double[] shares = new double[members.size()];
        for (List<Integer> zone : zones) {
            double own = levelOf(heldBy(zone, level), one -> heldBy(zone, one));
            zone.forEach(place -> shares[place] = heldBy(place, own));
        }
        return shares;
    }

    /// Returns how many replicas the member at the index `place` holds at a fill level.
    ///
    /// @param level the number of replicas for each unit of weight
    private double heldBy(int place, double level) {
        return Math.min(partitions, level * members.get(place).weight());
    }

    private double heldBy(List<Integer> zone, double level) {
        double held = 0;
        for (int place : zone) {
            held += heldBy(place, level);
        }
        return Math.min(held, (double) partitions * perZoneMax);
    }

    /// Returns the lowest fill level at which `held` reaches `wanted`, found by bisection.
    private double levelOf(double wanted, DoubleUnaryOperator held) {
        double low = 0;
        double high = partitions;
        for (int i = 0; i < BISECTION_STEPS; i++) {
            double middle = (low + high) / 2;
            if (held.applyAsDouble(middle) >= wanted) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return high;
    }

    /// Returns the replicas of each partition, as indexes into `members`.
    private List<List<Integer>> chosen() {
        int count = members.size();
        // A zone needs a vertex of its own only if it has more nodes than it may have replicas.
        int limited =
                (int) zones.stream().filter(zone -> zone.size() > perZoneMax).count();
        MinCostFlow flow = network(shares(), partitions * (1 + limited), partitions * (1 + limited + count));
        int vertex = vertexOf(count);
        int[][] edges = new int[partitions][count];
        // The flow prefers later edges, so the partitions are added in reverse order.
        for (int partition = partitions - 1; partition >= 0; partition--) {
            int own = vertex++;
            flow.add(SOURCE, own, replicas, 0);
            for (List<Integer> zone : zones) {
                int from = zone.size() > perZoneMax ? vertex++ : own;
                if (from != own) {
                    flow.add(own, from, perZoneMax, 0);
                }
                for (int place : zone) {
                    // Keeping a replica is free, and copying one costs 1.
                    int cost = old.isReplica(members.get(place).node(), partition) ? 0 : 1;
                    edges[partition][place] = flow.add(from, vertexOf(place), 1, cost);
                }
            }
        }
        Invariant.check(
                flow.fill(SOURCE, SINK) == partitions * replicas, "the shares must have capacity for all replicas");
        return Arrays.stream(edges)
                .map(row -> IntStream.range(0, count)
                        .filter(place -> flow.carries(row[place]))
                        .boxed()
                        .toList())
                .toList();
    }

    private static int vertexOf(int place) {
        return SINK + 1 + place;
    }

    /// Returns a network in which every node takes its share rounded down before any node takes one more.
    private MinCostFlow network(double[] shares, int moreVertices, int moreEdges) {
        MinCostFlow flow = new MinCostFlow(vertexOf(shares.length) + moreVertices, 2 * shares.length + moreEdges);
        for (int place = 0; place < shares.length; place++) {
            int least = (int) (shares[place] + TOLERANCE);
            flow.add(vertexOf(place), SINK, least, 0);
            // This costs more than any chain of copies, because a chain passes each node at most once.
            flow.add(vertexOf(place), SINK, shares[place] - least > TOLERANCE ? 1 : 0, shares.length + 1);
        }
        return flow;
    }

    /// Chooses the first replica of each partition with a second flow, and builds the map.
    private PartitionMap ordered(List<List<Integer>> chosen) {
        int[] loads = new int[members.size()];
        chosen.forEach(places -> places.forEach(place -> loads[place]++));
        double[] shares = Arrays.stream(loads)
                .mapToDouble(load -> (double) load / replicas)
                .toArray();
        MinCostFlow flow = network(shares, partitions, partitions * (1 + replicas));
        int[][] edges = new int[partitions][replicas];
        for (int partition = partitions - 1; partition >= 0; partition--) {
            int own = vertexOf(members.size()) + partition;
            flow.add(SOURCE, own, 1, 0);
            for (int i = 0; i < replicas; i++) {
                int place = chosen.get(partition).get(i);
                boolean wasFirst = old.replicasOf(partition)
                        .getFirst()
                        .equals(members.get(place).node());
                edges[partition][i] = flow.add(own, vertexOf(place), 1, wasFirst ? 0 : 1);
            }
        }
        Invariant.check(flow.fill(SOURCE, SINK) == partitions, "each partition has a first replica");
        List<PartitionMap.ReplicaSet> sets = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            List<NodeId> nodes = new ArrayList<>();
            int first = 0;
            for (int i = 0; i < replicas; i++) {
                nodes.add(members.get(chosen.get(partition).get(i)).node());
                first = flow.carries(edges[partition][i]) ? i : first;
            }
            Collections.swap(nodes, 0, first);
            sets.add(setOf(partition, nodes));
        }
        return new PartitionMap(old.epoch() + 1, old.partitions(), sets);
    }

    /// Returns the replica set for `nodes`. A list with the same nodes and the same first replica keeps its order
    /// and its epoch.
    private PartitionMap.ReplicaSet setOf(int partition, List<NodeId> nodes) {
        PartitionMap.ReplicaSet before = old.replicaSets().get(partition);
        boolean isSame = before.nodes().size() == nodes.size()
                && before.nodes().containsAll(nodes)
                && before.nodes().getFirst().equals(nodes.getFirst());
        return isSame ? before : new PartitionMap.ReplicaSet(old.epoch() + 1, nodes);
    }
}
