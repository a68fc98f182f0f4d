package io.murmur.cluster.ring;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Voters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The partition map: an ordered list of N replicas for each partition. Immutable. The constructor checks the
/// invariants.
///
/// @param epoch increases with every change of the map; 1 for the first map
/// @param partitions how slots are divided into partitions
/// @param replicaSets the replicas of each partition, preferred first
public record PartitionMap(long epoch, Partitions partitions, List<ReplicaSet> replicaSets) {

    /// The replicas of one partition.
    ///
    /// @param epoch the last epoch in which the partition's replicas, the stage of its move or its quorums changed
    /// @param nodes the replicas that have all data, preferred first. A joining node is not among them
    /// @param move the move in progress; null if there is none
    public record ReplicaSet(
            long epoch, List<NodeId> nodes, @Nullable Move move) {

        public ReplicaSet {
            nodes = List.copyOf(nodes);
            Invariant.check(epoch > 0, "epochs start at 1");
            Invariant.check(
                    !nodes.isEmpty() && new TreeSet<>(nodes).size() == nodes.size(),
                    "a partition has at least one replica, all different");
            NodeId joining = move == null ? null : move.joining();
            Invariant.check(joining == null || !nodes.contains(joining), "a joining node must not be a replica yet");
        }

        public ReplicaSet(long epoch, List<NodeId> nodes) {
            this(epoch, nodes, null);
        }

        /// Returns the nodes whose replies count towards a quorum. In the joint stage of a move, these are the nodes of
        /// both the old and the new list.
        public Voters voters() {
            if (!isInStage(Move.Stage.JOINT)) {
                return Voters.of(nodes);
            }
            List<NodeId> oldAndNew = new ArrayList<>(nodes);
            NodeId joining = joining();
            if (joining != null) {
                oldAndNew.add(joining);
            }
            return new Voters(oldAndNew, joining, leaving());
        }

        public boolean isInStage(Move.Stage stage) {
            return move != null && move.stage() == stage;
        }

        public @Nullable NodeId joining() {
            return move == null ? null : move.joining();
        }

        public @Nullable NodeId leaving() {
            return move == null ? null : move.leaving();
        }

        /// Returns whether a node is a replica, or takes part in the move.
        public boolean involves(NodeId node) {
            return nodes.contains(node) || node.equals(joining()) || node.equals(leaving());
        }

        /// Returns the node that has to catch up before the move enters its next stage. That is the joining
        /// node or, if there is none, the first replica that stays. Returns null if no node has to catch up.
        public @Nullable NodeId nodeToCatchUp() {
            if (move == null || move.stage() == Move.Stage.LEAVING) {
                return null;
            }
            return move.joining() != null
                    ? move.joining()
                    : nodes.get(nodes.getFirst().equals(leaving()) ? 1 : 0);
        }

        /// Returns the replicas after the move.
        public List<NodeId> nodesAfterMove() {
            List<NodeId> nodesAfterMove = new ArrayList<>(nodes);
            nodesAfterMove.remove(leaving());
            NodeId joining = joining();
            if (joining != null) {
                nodesAfterMove.add(joining);
            }
            return nodesAfterMove;
        }
    }

    public PartitionMap {
        replicaSets = List.copyOf(replicaSets);
        Invariant.check(replicaSets.size() == partitions.count(), "the table has one entry per partition");
        for (ReplicaSet replicaSet : replicaSets) {
            Invariant.check(replicaSet.epoch() <= epoch, "no partition is newer than its table");
        }
    }

    public List<NodeId> replicasOf(int partition) {
        return replicaSets.get(partition).nodes();
    }

    public long epochOf(int partition) {
        return replicaSets.get(partition).epoch();
    }

    /// Returns whether `node` is a replica of `partition`. Returns false if the partition does not exist, because
    /// messages from other nodes may contain any number.
    public boolean isReplica(NodeId node, int partition) {
        return partition >= 0
                && partition < partitions.count()
                && replicasOf(partition).contains(node);
    }

    /// Returns the partitions of which `node` is a replica, ascending.
    public List<Integer> partitionsOf(NodeId node) {
        List<Integer> owned = new ArrayList<>();
        for (int partition = 0; partition < replicaSets.size(); partition++) {
            if (isReplica(node, partition)) {
                owned.add(partition);
            }
        }
        return owned;
    }

    /// Returns the partitions of which `node` is not a replica, ascending.
    public List<Integer> partitionsWithout(NodeId node) {
        List<Integer> foreign = new ArrayList<>();
        for (int partition = 0; partition < replicaSets.size(); partition++) {
            if (!isReplica(node, partition)) {
                foreign.add(partition);
            }
        }
        return foreign;
    }

    /// Returns all nodes that are a replica of some partition, ascending.
    public List<NodeId> nodes() {
        TreeSet<NodeId> nodes = new TreeSet<>();
        replicaSets.forEach(replicaSet -> nodes.addAll(replicaSet.nodes()));
        return List.copyOf(nodes);
    }

    /// Returns N, the number of replicas of each partition. While N changes, returns the largest number.
    public int replicationFactor() {
        int max = 0;
        for (ReplicaSet replicaSet : replicaSets) {
            max = Math.max(max, replicaSet.nodes().size());
        }
        return max;
    }

    /// Returns whether a node is a replica of some partition, or takes part in a move.
    public boolean involves(NodeId node) {
        return replicaSets.stream().anyMatch(replicaSet -> replicaSet.involves(node));
    }

    /// Returns the binary form (`src/main/java/io/murmur/cluster/FORMATS.md`, "Partition map").
    public byte[] encode() {
        return MapFormat.encode(this);
    }

    /// Reads the binary form.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a partition map, or damaged
    public static PartitionMap decode(byte[] encoded) {
        return MapFormat.decode(encoded);
    }

    /// Returns how many partitions have a replica on a node that is not in `members`. Such a node was declared
    /// lost, and its replica has not been replaced yet.
    public int partitionsWithLostReplica(Collection<NodeId> members) {
        return (int) replicaSets().stream()
                .filter(set -> !members.containsAll(set.nodes()))
                .count();
    }
}
