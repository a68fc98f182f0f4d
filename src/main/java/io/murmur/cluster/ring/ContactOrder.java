package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Determines the order in which clients are sent to the replicas of each partition. The order depends only on the
/// partition map, so it is the same on all nodes.
///
/// Clients learn the first replicas as ranges of slots. Some clients do work for each range, so there should be few
/// ranges. Consecutive partitions therefore have the same first replica as long as they share one. Always taking the
/// longest such range gives the fewest ranges. As far as the map allows, no node is first for more than its share of
/// partitions, which costs a few more ranges.
///
/// If a node is unreachable, its partitions go to their second replicas, which are chosen by the same rules. All
/// other partitions stay where they are.
public final class ContactOrder {

    private static final int NONE = -1;

    private final List<NodeId> nodes;
    /// The replicas of each partition, as indexes into the list of nodes.
    private final int[][] replicas;
    private final int[] firstContact;
    private final int[] secondContact;

    private ContactOrder(PartitionMap partitionMap) {
        this.nodes = partitionMap.nodes();
        this.replicas = partitionMap.replicaSets().stream()
                .map(replicas ->
                        replicas.nodes().stream().mapToInt(nodes::indexOf).toArray())
                .toArray(int[][]::new);
        this.firstContact = new int[replicas.length];
        this.secondContact = new int[replicas.length];
        Arrays.fill(firstContact, NONE);
        Arrays.fill(secondContact, NONE);
        distribute(NONE, firstContact);
        for (int node = 0; node < nodes.size(); node++) {
            distribute(node, secondContact);
        }
    }

    /// Returns the ordered replicas of each partition. After the first epoch, this is the order in the map itself,
    /// so that a move changes nothing for other partitions.
    public static List<List<NodeId>> of(PartitionMap partitionMap) {
        if (partitionMap.epoch() > 1) {
            return partitionMap.replicaSets().stream()
                    .map(PartitionMap.ReplicaSet::nodes)
                    .toList();
        }
        ContactOrder order = new ContactOrder(partitionMap);
        return IntStream.range(0, order.replicas.length)
                .mapToObj(order::contactsOf)
                .toList();
    }

    /// Returns the replica sets of a map with their nodes in this order, as every epoch after the first stores them.
    public static List<PartitionMap.ReplicaSet> replicaSetsOf(PartitionMap partitionMap) {
        List<List<NodeId>> contacts = of(partitionMap);
        List<PartitionMap.ReplicaSet> ordered = new ArrayList<>();
        for (PartitionMap.ReplicaSet replicaSet : partitionMap.replicaSets()) {
            ordered.add(
                    new PartitionMap.ReplicaSet(replicaSet.epoch(), contacts.get(ordered.size()), replicaSet.move()));
        }
        return ordered;
    }

    private List<NodeId> contactsOf(int partition) {
        List<NodeId> contacts = new ArrayList<>();
        contacts.add(nodes.get(firstContact[partition]));
        if (secondContact[partition] != NONE) {
            contacts.add(nodes.get(secondContact[partition]));
        }
        for (int replica : replicas[partition]) {
            if (!contacts.contains(nodes.get(replica))) {
                contacts.add(nodes.get(replica));
            }
        }
        return List.copyOf(contacts);
    }

    /// Distributes the partitions whose first replica is the node `unreachable` among their other replicas, and writes
    /// the result to `chosen`. With `NONE`, it chooses the first replicas of all partitions.
    private void distribute(int unreachable, int[] chosen) {
        int[] partitions = IntStream.range(0, firstContact.length)
                .filter(partition -> firstContact[partition] == unreachable)
                .toArray();
        int[][] runLengths = runLengths(partitions);
        int[] remainingShare = shares(partitions.length, unreachable);
        for (int i = 0; i < partitions.length; i++) {
            int partition = partitions[i];
            // The contact of the preceding partition is preferred, because choosing it continues a range.
            int neighbour = contactOfPrevious(partition, unreachable);
            long bestRank = Long.MIN_VALUE;
            for (int node : replicas[partition]) {
                long runLength = Math.min(remainingShare[node], runLengths[i][node]);
                // If ranges are equally long, the node with the most partitions left to take wins.
                long rank = node == neighbour && runLength > 0
                        ? Long.MAX_VALUE
                        : runLength * firstContact.length + remainingShare[node];
                if (node != unreachable && rank > bestRank) {
                    bestRank = rank;
                    chosen[partition] = node;
                }
            }
            if (chosen[partition] != NONE) {
                remainingShare[chosen[partition]]--;
            }
        }
    }

    /// Returns the node to which clients of the preceding partition are sent while `unreachable` is unreachable.
    private int contactOfPrevious(int partition, int unreachable) {
        if (partition == 0) {
            return NONE;
        }
        return firstContact[partition - 1] == unreachable ? secondContact[partition - 1] : firstContact[partition - 1];
    }

    /// Returns the run length for each of these partitions and each node. That is the number of consecutive
    /// partitions, starting with this one, of which the node is a replica.
    private int[][] runLengths(int[] partitions) {
        int[][] runLengths = new int[partitions.length][nodes.size()];
        for (int i = partitions.length - 1; i >= 0; i--) {
            for (int node : replicas[partitions[i]]) {
                runLengths[i][node] = 1 + (i + 1 < partitions.length ? runLengths[i + 1][node] : 0);
            }
        }
        return runLengths;
    }

    /// Returns how many of `partitions` partitions each node should take. The first nodes take the remainder.
    private int[] shares(int partitions, int unreachable) {
        int[] shares = new int[nodes.size()];
        int reachableCount = unreachable == NONE ? shares.length : shares.length - 1;
        int assignedCount = 0;
        for (int node = 0; node < shares.length; node++) {
            if (node != unreachable) {
                shares[node] = partitions / reachableCount + (assignedCount < partitions % reachableCount ? 1 : 0);
                assignedCount++;
            }
        }
        return shares;
    }
}
