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

    private final PartitionMap previousMap;
    private final int partitionCount;
    private final List<Member> members;
    private final int replicas;
    /// For each zone, the indexes of its nodes in `members`.
    private final List<List<Integer>> zones = new ArrayList<>();

    /// The maximum number of replicas of one partition in one zone: the smallest limit with which all N replicas
    /// fit.
    private final int perZoneMax;

    private Placement(PartitionMap previousMap, List<Member> members, int replicas) {
        this.previousMap = previousMap;
        this.partitionCount = previousMap.partitions().count();
        this.members = members.stream()
                .sorted(Comparator.comparing(Member::zone).thenComparing(Member::node))
                .toList();
        this.replicas = replicas;
        for (int memberIndex = 0; memberIndex < members.size(); memberIndex++) {
            String zone = this.members.get(memberIndex).zone();
            if (memberIndex == 0
                    || zone.isEmpty()
                    || !zone.equals(this.members.get(memberIndex - 1).zone())) {
                zones.add(new ArrayList<>());
            }
            zones.getLast().add(memberIndex);
        }
        this.perZoneMax = IntStream.rangeClosed(1, replicas)
                .filter(limit -> zones.stream()
                                .mapToInt(zone -> Math.min(limit, zone.size()))
                                .sum()
                        >= replicas)
                .findFirst()
                .orElseThrow();
    }

    /// Returns the map of the next epoch.
    ///
    /// @param members the nodes that may hold replicas, in any order
    /// @param replicas N, at most the number of members
    public static PartitionMap nextMap(PartitionMap previousMap, List<Member> members, int replicas) {
        Planner.requireEnoughNodes(members.size(), replicas);
        Invariant.check(
                new TreeSet<>(members.stream().map(Member::node).toList()).size() == members.size(),
                "a node must be listed only once");
        Placement placement = new Placement(previousMap, members, replicas);
        return placement.assignFirstReplicas(placement.chosenReplicas());
    }

    /// Returns how many replicas each node should have. Replicas that exceed the limit of a node or a zone go to
    /// the others.
    private double[] shares() {
        // Water filling: raise a common level of replicas per unit of weight until all replicas are placed. Then
        // divide each zone's amount among its nodes in the same way.
        double level = findLevel(
                (double) partitionCount * replicas,
                trialLevel -> zones.stream()
                        .mapToDouble(zone -> replicasAtLevel(zone, trialLevel))
                        .sum());
        double[] shares = new double[members.size()];
        for (List<Integer> zone : zones) {
            double own = findLevel(replicasAtLevel(zone, level), trialLevel -> replicasAtLevel(zone, trialLevel));
            zone.forEach(memberIndex -> shares[memberIndex] = replicasAtLevel(memberIndex, own));
        }
        return shares;
    }

    /// Returns how many replicas the member at the index `memberIndex` holds at a fill level.
    ///
    /// @param level the number of replicas for each unit of weight
    private double replicasAtLevel(int memberIndex, double level) {
        return Math.min(partitionCount, level * members.get(memberIndex).weight());
    }

    private double replicasAtLevel(List<Integer> zone, double level) {
        double total = 0;
        for (int memberIndex : zone) {
            total += replicasAtLevel(memberIndex, level);
        }
        return Math.min(total, (double) partitionCount * perZoneMax);
    }

    /// Returns the lowest fill level at which `total` reaches `wanted`, found by bisection.
    private double findLevel(double wanted, DoubleUnaryOperator total) {
        double low = 0;
        double high = partitionCount;
        for (int i = 0; i < BISECTION_STEPS; i++) {
            double middle = (low + high) / 2;
            if (total.applyAsDouble(middle) >= wanted) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return high;
    }

    /// Returns the replicas of each partition, as indexes into `members`.
    private List<List<Integer>> chosenReplicas() {
        int count = members.size();
        // A zone needs a vertex of its own only if it has more nodes than it may have replicas.
        int limitedZoneCount =
                (int) zones.stream().filter(zone -> zone.size() > perZoneMax).count();
        MinCostFlow flow = buildNetwork(
                shares(), partitionCount * (1 + limitedZoneCount), partitionCount * (1 + limitedZoneCount + count));
        int vertex = vertexOf(count);
        int[][] edges = new int[partitionCount][count];
        // The flow prefers later edges, so the partitions are added in reverse order.
        for (int partition = partitionCount - 1; partition >= 0; partition--) {
            int own = vertex++;
            flow.addEdge(SOURCE, own, replicas, 0);
            for (List<Integer> zone : zones) {
                int from = zone.size() > perZoneMax ? vertex++ : own;
                if (from != own) {
                    flow.addEdge(own, from, perZoneMax, 0);
                }
                for (int memberIndex : zone) {
                    // Keeping a replica is free, and copying one costs 1.
                    int cost = previousMap.isReplica(members.get(memberIndex).node(), partition) ? 0 : 1;
                    edges[partition][memberIndex] = flow.addEdge(from, vertexOf(memberIndex), 1, cost);
                }
            }
        }
        Invariant.check(
                flow.computeMaxFlow(SOURCE, SINK) == partitionCount * replicas,
                "the shares must have capacity for all replicas");
        return Arrays.stream(edges)
                .map(row -> IntStream.range(0, count)
                        .filter(memberIndex -> flow.hasFlow(row[memberIndex]))
                        .boxed()
                        .toList())
                .toList();
    }

    private static int vertexOf(int memberIndex) {
        return SINK + 1 + memberIndex;
    }

    /// Returns a network in which every node takes its share rounded down before any node takes one more.
    private MinCostFlow buildNetwork(double[] shares, int moreVertices, int moreEdges) {
        MinCostFlow flow = new MinCostFlow(vertexOf(shares.length) + moreVertices, 2 * shares.length + moreEdges);
        for (int memberIndex = 0; memberIndex < shares.length; memberIndex++) {
            int wholeShare = (int) (shares[memberIndex] + TOLERANCE);
            flow.addEdge(vertexOf(memberIndex), SINK, wholeShare, 0);
            // This costs more than any chain of copies, because a chain passes each node at most once.
            flow.addEdge(
                    vertexOf(memberIndex),
                    SINK,
                    shares[memberIndex] - wholeShare > TOLERANCE ? 1 : 0,
                    shares.length + 1);
        }
        return flow;
    }

    /// Chooses the first replica of each partition with a second flow, and builds the map.
    private PartitionMap assignFirstReplicas(List<List<Integer>> chosenReplicas) {
        int[] loads = new int[members.size()];
        chosenReplicas.forEach(memberIndexes -> memberIndexes.forEach(memberIndex -> loads[memberIndex]++));
        double[] shares = Arrays.stream(loads)
                .mapToDouble(load -> (double) load / replicas)
                .toArray();
        MinCostFlow flow = buildNetwork(shares, partitionCount, partitionCount * (1 + replicas));
        int[][] edges = new int[partitionCount][replicas];
        for (int partition = partitionCount - 1; partition >= 0; partition--) {
            int own = vertexOf(members.size()) + partition;
            flow.addEdge(SOURCE, own, 1, 0);
            for (int i = 0; i < replicas; i++) {
                int memberIndex = chosenReplicas.get(partition).get(i);
                boolean wasFirst = previousMap
                        .replicasOf(partition)
                        .getFirst()
                        .equals(members.get(memberIndex).node());
                edges[partition][i] = flow.addEdge(own, vertexOf(memberIndex), 1, wasFirst ? 0 : 1);
            }
        }
        Invariant.check(flow.computeMaxFlow(SOURCE, SINK) == partitionCount, "each partition has a first replica");
        List<PartitionMap.ReplicaSet> replicaSets = new ArrayList<>();
        for (int partition = 0; partition < partitionCount; partition++) {
            List<NodeId> nodes = new ArrayList<>();
            int first = 0;
            for (int i = 0; i < replicas; i++) {
                nodes.add(members.get(chosenReplicas.get(partition).get(i)).node());
                first = flow.hasFlow(edges[partition][i]) ? i : first;
            }
            Collections.swap(nodes, 0, first);
            replicaSets.add(replicaSetOf(partition, nodes));
        }
        return new PartitionMap(previousMap.epoch() + 1, previousMap.partitions(), replicaSets);
    }

    /// Returns the replica set for `nodes`. A list with the same nodes and the same first replica keeps its order
    /// and its epoch.
    private PartitionMap.ReplicaSet replicaSetOf(int partition, List<NodeId> nodes) {
        PartitionMap.ReplicaSet previous = previousMap.replicaSets().get(partition);
        boolean isSame = previous.nodes().size() == nodes.size()
                && previous.nodes().containsAll(nodes)
                && previous.nodes().getFirst().equals(nodes.getFirst());
        return isSame ? previous : new PartitionMap.ReplicaSet(previousMap.epoch() + 1, nodes);
    }
}
