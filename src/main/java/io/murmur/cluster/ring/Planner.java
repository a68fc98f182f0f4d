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
    public static PartitionMap firstMap(List<NodeId> members, Partitions partitions, int replicas) {
        List<NodeId> nodes = List.copyOf(new TreeSet<>(members));
        requireEnoughNodes(nodes.size(), replicas);
        // One row for each partition, and one column for each node.
        boolean[][] isReplica = new boolean[partitions.count()][nodes.size()];
        int[] load = new int[nodes.size()];
        int[] quota = quotas(load, partitions.count() * replicas);
        assignReplicas(isReplica, load, quota, nodes, replicas);
        Balance.rebalance(load, quota, (from, to, shouldApply) -> moveReplica(isReplica, from, to, shouldApply));
        return balanceFirstReplicas(nodes, partitions, isReplica);
    }

    static void requireEnoughNodes(int nodes, int replicas) {
        if (replicas < 1 || replicas > nodes) {
            throw new IllegalArgumentException("each partition needs " + replicas + " replicas, but there are " + nodes
                    + " nodes; N must be from 1 to the number of nodes");
        }
    }

    /// Returns equal quotas. The remainder goes to the nodes that already hold the most, so that less has to move.
    private static int[] quotas(int[] held, int total) {
        int[] quota = new int[held.length];
        Arrays.fill(quota, total / held.length);
        for (int remainder = total % held.length; remainder > 0; remainder--) {
            int chosen = -1;
            for (int node = 0; node < held.length; node++) {
                boolean lacksExtra = quota[node] == total / held.length;
                if (lacksExtra && (chosen < 0 || held[node] > held[chosen])) {
                    chosen = node;
                }
            }
            quota[chosen]++;
        }
        return quota;
    }

    private static void assignReplicas(
            boolean[][] isReplica, int[] load, int[] quota, List<NodeId> nodes, int replicas) {
        for (int partition = 0; partition < isReplica.length; partition++) {
            for (int held = 0; held < replicas; held++) {
                int chosen = furthestBelowQuota(partition, isReplica[partition], new Loads(load, quota), nodes);
                isReplica[partition][chosen] = true;
                load[chosen]++;
            }
        }
    }

    private static int furthestBelowQuota(int partition, boolean[] row, Loads loads, List<NodeId> nodes) {
        int chosen = -1;
        for (int node = 0; node < row.length; node++) {
            if (!row[node] && (chosen < 0 || isFurtherBelowQuota(partition, node, chosen, loads, nodes))) {
                chosen = node;
            }
        }
        return chosen;
    }

    private static boolean isFurtherBelowQuota(int partition, int node, int other, Loads loads, List<NodeId> nodes) {
        int difference = loads.deficitOf(node) - loads.deficitOf(other);
        return difference != 0
                ? difference > 0
                : Long.compareUnsigned(tieBreak(partition, nodes.get(node)), tieBreak(partition, nodes.get(other))) < 0;
    }

    /// Returns a hash of the partition and the node, which breaks ties in the same way on all nodes.
    private static long tieBreak(int partition, NodeId node) {
        byte[] bytes = new byte[Long.BYTES];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (node.bits() >>> (8 * i));
        }
        return XxHash64.hash(bytes, 0, bytes.length, partition);
    }

    private static int moveReplica(boolean[][] isReplica, int from, int to, boolean shouldApply) {
        for (boolean[] row : isReplica) {
            if (row[from] && !row[to]) {
                // In a dry run, these assignments leave the row as it is.
                row[from] = !shouldApply;
                row[to] = shouldApply;
                return 0;
            }
        }
        return Balance.IMPOSSIBLE;
    }

    private static PartitionMap balanceFirstReplicas(List<NodeId> nodes, Partitions partitions, boolean[][] isReplica) {
        List<List<NodeId>> lists = new ArrayList<>(isReplica.length);
        int[] firstCounts = new int[nodes.size()];
        for (int partition = 0; partition < isReplica.length; partition++) {
            List<NodeId> list = replicaListOf(nodes, partition, isReplica[partition]);
            lists.add(list);
            firstCounts[nodes.indexOf(list.getFirst())]++;
        }
        Balance.rebalance(
                firstCounts,
                quotas(firstCounts, isReplica.length),
                (from, to, shouldApply) -> swapFirst(lists, nodes.get(from), nodes.get(to), shouldApply));
        return new PartitionMap(
                1,
                partitions,
                lists.stream().map(list -> new PartitionMap.ReplicaSet(1, list)).toList());
    }

    /// Returns the replicas of a partition, sorted by a hash of the partition and the node.
    private static List<NodeId> replicaListOf(List<NodeId> nodes, int partition, boolean[] row) {
        List<NodeId> list = new ArrayList<>();
        for (int node = 0; node < row.length; node++) {
            if (row[node]) {
                list.add(nodes.get(node));
            }
        }
        list.sort((left, right) -> Long.compareUnsigned(tieBreak(partition, left), tieBreak(partition, right)));
        return list;
    }

    private static int swapFirst(List<List<NodeId>> lists, NodeId from, NodeId to, boolean shouldApply) {
        for (List<NodeId> list : lists) {
            int index = list.indexOf(to);
            if (index > 0 && list.getFirst().equals(from)) {
                if (shouldApply) {
                    list.set(index, from);
                    list.set(0, to);
                }
                return 0;
            }
        }
        return Balance.IMPOSSIBLE;
    }
}
