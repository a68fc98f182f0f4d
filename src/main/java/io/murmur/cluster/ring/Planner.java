package io.murmur.cluster.ring;

import io.murmur.bytes.XxHash64;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/// Computes the first partition map of a cluster. [Placement] computes all later ones. It is a pure function. Each
/// founding node computes the map for itself, so the results must never change between versions.
///
/// 1. Every node gets a quota of replicas. Quotas differ by at most one.
/// 2. Each replica goes to the node that is furthest below its quota.
/// 3. While a node is above its quota, replicas move along a chain of nodes.
/// 4. Replicas are swapped within lists until each node is first equally often, give or take one.
public final class Planner {

    private Planner() {}

    /// Returns the map of epoch 1.
    ///
    /// @param members the nodes that may be replicas, in any order
    /// @param replicas N, at most the number of members
    public static PartitionMap first(List<NodeId> members, Partitions partitions, int replicas) {
        List<NodeId> nodes = List.copyOf(new TreeSet<>(members));
        requireEnough(nodes.size(), replicas);
        // One row for each partition, and one column for each node.
        boolean[][] owns = new boolean[partitions.count()][nodes.size()];
        int[] load = new int[nodes.size()];
        int[] quota = quotas(load, partitions.count() * replicas);
        fill(owns, load, quota, nodes, replicas);
        Balance.rebalance(load, quota, (from, to, apply) -> moveReplica(owns, from, to, apply));
        return ordered(nodes, partitions, owns);
    }

    static void requireEnough(int nodes, int replicas) {
        if (replicas < 1 || replicas > nodes) {
            throw new IllegalArgumentException("each partition needs " + replicas + " replicas, but there are " + nodes
                    + " nodes; N must be from 1 to the number of nodes");
        }
    }

    /// Returns equal quotas. The remainder goes to the nodes that already hold the most, so that less has to move.
    private static int[] quotas(int[] held, int places) {
        int[] quota = new int[held.length];
        Arrays.fill(quota, places / held.length);
        for (int rest = places % held.length; rest > 0; rest--) {
            int chosen = -1;
            for (int node = 0; node < held.length; node++) {
                boolean open = quota[node] == places / held.length;
                if (open && (chosen < 0 || held[node] > held[chosen])) {
                    chosen = node;
                }
            }
            quota[chosen]++;
        }
        return quota;
    }

    private static void fill(boolean[][] owns, int[] load, int[] quota, List<NodeId> nodes, int replicas) {
        for (int partition = 0; partition < owns.length; partition++) {
            for (int held = 0; held < replicas; held++) {
                int chosen = neediest(partition, owns[partition], new Loads(load, quota), nodes);
                owns[partition][chosen] = true;
                load[chosen]++;
            }
        }
    }

    private static int neediest(int partition, boolean[] row, Loads loads, List<NodeId> nodes) {
        int chosen = -1;
        for (int node = 0; node < row.length; node++) {
            if (!row[node] && (chosen < 0 || isNeedier(partition, node, chosen, loads, nodes))) {
                chosen = node;
            }
        }
        return chosen;
    }

    private static boolean isNeedier(int partition, int node, int than, Loads loads, List<NodeId> nodes) {
        int difference = loads.missing(node) - loads.missing(than);
        return difference != 0
                ? difference > 0
                : Long.compareUnsigned(tieBreak(partition, nodes.get(node)), tieBreak(partition, nodes.get(than))) < 0;
    }

    /// Returns a hash of the partition and the node, which breaks ties in the same way on all nodes.
    private static long tieBreak(int partition, NodeId node) {
        byte[] bytes = new byte[Long.BYTES];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (node.bits() >>> (8 * i));
        }
        return XxHash64.hash(bytes, 0, bytes.length, partition);
    }

    private static int moveReplica(boolean[][] owns, int from, int to, boolean apply) {
        for (boolean[] row : owns) {
            if (row[from] && !row[to]) {
                // In a dry run, these assignments leave the row as it is.
                row[from] = !apply;
                row[to] = apply;
                return 0;
            }
        }
        return Balance.IMPOSSIBLE;
    }

    private static PartitionMap ordered(List<NodeId> nodes, Partitions partitions, boolean[][] owns) {
        List<List<NodeId>> lists = new ArrayList<>(owns.length);
        int[] firsts = new int[nodes.size()];
        for (int partition = 0; partition < owns.length; partition++) {
            List<NodeId> list = listOf(nodes, partition, owns[partition]);
            lists.add(list);
            firsts[nodes.indexOf(list.getFirst())]++;
        }
        Balance.rebalance(
                firsts,
                quotas(firsts, owns.length),
                (from, to, apply) -> swapFirst(lists, nodes.get(from), nodes.get(to), apply));
        return new PartitionMap(
                1,
                partitions,
                lists.stream().map(list -> new PartitionMap.ReplicaSet(1, list)).toList());
    }

    /// Returns the replicas of a partition, sorted by a hash of the partition and the node.
    private static List<NodeId> listOf(List<NodeId> nodes, int partition, boolean[] row) {
        List<NodeId> list = new ArrayList<>();
        for (int node = 0; node < row.length; node++) {
            if (row[node]) {
                list.add(nodes.get(node));
            }
        }
        list.sort((left, right) -> Long.compareUnsigned(tieBreak(partition, left), tieBreak(partition, right)));
        return list;
    }

    private static int swapFirst(List<List<NodeId>> lists, NodeId from, NodeId to, boolean apply) {
        for (List<NodeId> list : lists) {
            int place = list.indexOf(to);
            if (place > 0 && list.getFirst().equals(from)) {
                if (apply) {
                    list.set(place, from);
                    list.set(0, to);
                }
                return 0;
            }
        }
        return Balance.IMPOSSIBLE;
    }
}
