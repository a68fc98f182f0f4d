package io.murmur.cluster.ring;

import io.murmur.cluster.ring.Placement.Member;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks a partition map without using the planner's code. It computes the shares by a different method: all shares
/// grow in proportion to their weights, and a share stops growing when its node or zone is full.
final class PlacementGoals {
    private static final double ERROR = 1e-6;

    private final Map<NodeId, String> zones = new HashMap<>();
    private final Map<NodeId, Double> shares = new HashMap<>();
    private final int partitions;
    private int perZoneMax = 1;

    PlacementGoals(List<Member> members, int partitions, int replicas) {
        this.partitions = partitions;
        members.forEach(one -> zones.put(one.node(), one.zone().isEmpty() ? "only " + one.node() : one.zone()));
        while (zones.values().stream()
                        .distinct()
                        .mapToInt(zone -> Math.min(perZoneMax, Collections.frequency(zones.values(), zone)))
                        .sum()
                < replicas) {
            perZoneMax++;
        }
        members.forEach(one -> shares.put(one.node(), 0.0));
        double left = (double) partitions * replicas;
        while (left > ERROR / 10) {
            List<Member> growing = members.stream()
                    .filter(one -> Math.min(roomOf(one), roomOfZone(one)) > ERROR / 100)
                    .toList();
            left -= grow(growing, left);
        }
    }

    private double grow(List<Member> growing, double left) {
        double weights = growing.stream().mapToInt(Member::weight).sum();
        double step = left / weights;
        for (Member one : growing) {
            double ofZone = growing.stream()
                    .filter(other -> isInZoneOf(one.node(), other.node()))
                    .mapToInt(Member::weight)
                    .sum();
            step = Math.min(step, Math.min(roomOf(one) / one.weight(), roomOfZone(one) / ofZone));
        }
        for (Member one : growing) {
            shares.merge(one.node(), step * one.weight(), Double::sum);
        }
        return step * weights;
    }

    private boolean isInZoneOf(NodeId node, NodeId other) {
        return zones.getOrDefault(node, "").equals(zones.get(other));
    }

    private double roomOf(Member one) {
        return partitions - shares.getOrDefault(one.node(), 0.0);
    }

    private double roomOfZone(Member one) {
        return (double) partitions * perZoneMax
                - shares.entrySet().stream()
                        .filter(share -> isInZoneOf(one.node(), share.getKey()))
                        .mapToDouble(Map.Entry::getValue)
                        .sum();
    }

    boolean areMetBy(PartitionMap map) {
        return zones.keySet().containsAll(map.nodes())
                && map.replicaSets().stream().allMatch(set -> isSpread(set.nodes()))
                && shares.entrySet().stream()
                        .allMatch(share ->
                                Math.abs(map.partitionsOf(share.getKey()).size() - share.getValue()) < 1 - ERROR);
    }

    private boolean isSpread(List<NodeId> nodes) {
        return nodes.stream()
                .allMatch(node ->
                        nodes.stream().filter(other -> isInZoneOf(node, other)).count() <= perZoneMax);
    }

    /// A move of one replica from one node to another. `copies` is the number of additional copies that the move
    /// costs.
    private record Change(int from, int to, int copies) {}

    /// Returns whether no map that meets the goals needs fewer copies than `next`, which must meet them. Any other
    /// such map differs from `next` by cycles of changes. It is therefore enough that no cycle saves copies
    /// (Klein's condition for a minimum-cost flow).
    boolean isLeast(PartitionMap old, PartitionMap next) {
        List<NodeId> nodes = List.copyOf(zones.keySet());
        int spare = nodes.size();
        List<Change> changes = new ArrayList<>();
        for (int place = 0; place < nodes.size(); place++) {
            double more = shares.getOrDefault(nodes.get(place), 0.0)
                    - next.partitionsOf(nodes.get(place)).size();
            if (Math.abs(more) > ERROR) {
                // The node may hold one replica more or one fewer.
                changes.add(more > 0 ? new Change(place, spare, 0) : new Change(spare, place, 0));
            }
        }
        for (int partition = 0; partition < partitions; partition++) {
            for (NodeId from : next.replicasOf(partition)) {
                addChanges(nodes, from, old.replicasOf(partition), next.replicasOf(partition), changes);
            }
        }
        return !hasCycleThatSaves(changes, spare + 1);
    }

    private void addChanges(List<NodeId> nodes, NodeId from, List<NodeId> old, List<NodeId> next, List<Change> all) {
        List<String> taken = new ArrayList<>();
        next.stream().filter(node -> !node.equals(from)).forEach(node -> taken.add(zones.getOrDefault(node, "")));
        int place = nodes.indexOf(from);
        int saved = old.contains(from) ? 0 : 1;
        for (int to = 0; to < nodes.size(); to++) {
            NodeId node = nodes.get(to);
            if (!next.contains(node) && Collections.frequency(taken, zones.get(node)) < perZoneMax) {
                all.add(new Change(place, to, (old.contains(node) ? 0 : 1) - saved));
            }
        }
    }

    /// Returns whether some cycle of changes saves copies. That is the case if the Bellman-Ford search still finds
    /// a cheaper path after as many rounds as the graph has vertices.
    private static boolean hasCycleThatSaves(List<Change> changes, int places) {
        int[] cheapest = new int[places];
        boolean isCheaper = true;
        for (int round = 0; round <= places && isCheaper; round++) {
            isCheaper = false;
            for (Change change : changes) {
                int through = cheapest[change.from()] + change.copies();
                isCheaper |= through < cheapest[change.to()];
                cheapest[change.to()] = Math.min(through, cheapest[change.to()]);
            }
        }
        return isCheaper;
    }
}
