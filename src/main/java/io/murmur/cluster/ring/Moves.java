package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Computes the steps that turn a partition map into a target map. Each partition moves one replica at a time. All
/// methods are pure functions.
///
/// Each step is proposed by the node that has completed the work for it (see [Done]).
public final class Moves {

    /// The maximum number of partitions that move to one node at the same time.
    public static final int CONCURRENT_MAX = 16;

    /// The work that a node has completed. Each map goes from a partition to the partition's epoch in which the
    /// work was done.
    ///
    /// @param caughtUp the partitions in which the node has caught up, see [PartitionMap.ReplicaSet#nodeToCatchUp]
    /// @param emptied the partitions whose rows the node has dropped as the leaving node
    public record Done(Map<Integer, Long> caughtUp, Map<Integer, Long> emptied) {}

    private final PartitionMap map;
    private final PartitionMap target;
    private final Set<NodeId> lost;
    private final long nextEpoch;

    /// Prepares the steps from `map` to `target`.
    ///
    /// @param target the partition map at the end of the plan
    /// @param lost the nodes whose data is permanently gone
    public Moves(PartitionMap map, PartitionMap target, Set<NodeId> lost) {
        this.map = map;
        this.target = target;
        this.lost = lost;
        this.nextEpoch = map.epoch() + 1;
    }

    /// Returns the replica lists of the next epoch, after all steps that `self` can take.
    ///
    /// @param mayBegin whether new moves may begin
    public List<PartitionMap.ReplicaSet> stepsOf(NodeId self, Done done, boolean mayBegin) {
        List<PartitionMap.ReplicaSet> replicaSets = new ArrayList<>(map.replicaSets());
        int freeCapacity = mayBegin ? CONCURRENT_MAX : 0;
        for (int partition = 0; partition < replicaSets.size(); partition++) {
            PartitionMap.ReplicaSet next = advanceMove(partition, self, done);
            replicaSets.set(partition, next);
            freeCapacity -= self.equals(next.nodeToCatchUp()) ? 1 : 0;
        }
        for (int partition = 0; partition < replicaSets.size(); partition++) {
            PartitionMap.ReplicaSet before = map.replicaSets().get(partition);
            PartitionMap.ReplicaSet begun = before.move() == null ? begun(before, target.replicasOf(partition)) : null;
            // Only the order of the replicas changes, which needs no copying.
            if (begun != null && begun.move() == null) {
                replicaSets.set(partition, begun);
            } else if (begun != null && freeCapacity > 0 && self.equals(begun.nodeToCatchUp())) {
                replicaSets.set(partition, begun);
                freeCapacity--;
            }
        }
        return replicaSets;
    }

    /// Returns the partition's replica list after the next stage of its move, or the unchanged list if the move
    /// cannot advance yet.
    private PartitionMap.ReplicaSet advanceMove(int partition, NodeId self, Done done) {
        PartitionMap.ReplicaSet replicaSet = map.replicaSets().get(partition);
        Move move = replicaSet.move();
        if (move == null) {
            return replicaSet;
        }
        Long partitionEpoch = replicaSet.epoch();
        if (move.stage() == Move.Stage.LEAVING) {
            boolean isEmpty = self.equals(move.leaving())
                    && partitionEpoch.equals(done.emptied().get(partition));
            // If a replica is lost, too few may remain to take the rows, and the next move must not wait for that.
            boolean cannotWait = isLost(move.leaving()) || !Collections.disjoint(replicaSet.nodes(), lost);
            return isEmpty || cannotWait ? new PartitionMap.ReplicaSet(nextEpoch, replicaSet.nodes()) : replicaSet;
        } else if (isLost(replicaSet.nodeToCatchUp())) {
            // The node that should catch up is lost, so the move is cancelled.
            return new PartitionMap.ReplicaSet(nextEpoch, replicaSet.nodes());
        } else if (!self.equals(replicaSet.nodeToCatchUp())
                || !partitionEpoch.equals(done.caughtUp().get(partition))) {
            return replicaSet;
        }
        return move.stage() == Move.Stage.COPYING
                ? enterJointStage(replicaSet, move)
                : switchToNewList(replicaSet, move, target.replicasOf(partition));
    }

    private boolean isLost(@Nullable NodeId node) {
        return node != null && lost.contains(node);
    }

    /// Returns the joint stage of a move. The leaving node goes to the end of the list, so that clients and
    /// leadership shift to the other replicas.
    private PartitionMap.ReplicaSet enterJointStage(PartitionMap.ReplicaSet replicaSet, Move move) {
        List<NodeId> nodes = new ArrayList<>(replicaSet.nodes());
        NodeId leaving = move.leaving();
        if (leaving != null) {
            nodes.remove(leaving);
            nodes.add(leaving);
        }
        return new PartitionMap.ReplicaSet(
                nextEpoch, nodes, new Move(Move.Stage.JOINT, move.startEpoch(), move.joining(), leaving));
    }

    private PartitionMap.ReplicaSet switchToNewList(
            PartitionMap.ReplicaSet replicaSet, Move move, List<NodeId> targetReplicas) {
        List<NodeId> nodes = replicaSet.nodesAfterMove();
        nodes.sort(Comparator.comparingInt(
                node -> targetReplicas.contains(node) ? targetReplicas.indexOf(node) : targetReplicas.size()));
        boolean hasRows = move.leaving() != null && !isLost(move.leaving());
        return new PartitionMap.ReplicaSet(
                nextEpoch,
                nodes,
                hasRows ? new Move(Move.Stage.LEAVING, move.startEpoch(), null, move.leaving()) : null);
    }

    /// Returns the first stage of the next move. Lost nodes are replaced first. If only the order of the replicas
    /// differs, nothing moves, and the partition keeps its epoch.
    private PartitionMap.ReplicaSet begun(PartitionMap.ReplicaSet replicaSet, List<NodeId> targetReplicas) {
        if (targetReplicas.equals(replicaSet.nodes())) {
            return replicaSet;
        }
        NodeId joining = targetReplicas.stream()
                .filter(node -> !replicaSet.nodes().contains(node))
                .findFirst()
                .orElse(null);
        NodeId leaving = replicaSet.nodes().stream()
                .filter(node -> !targetReplicas.contains(node))
                // `false` sorts first, so a lost node is chosen if there is one.
                .min(Comparator.comparing(node -> !lost.contains(node)))
                .orElse(null);
        if (joining == null && leaving == null) {
            return new PartitionMap.ReplicaSet(replicaSet.epoch(), targetReplicas);
        }
        // If no node joins, the first remaining node proposes the steps, so it must not be a lost node.
        List<NodeId> nodes = new ArrayList<>(replicaSet.nodes());
        nodes.sort(Comparator.comparing(node -> joining == null && lost.contains(node)));
        return new PartitionMap.ReplicaSet(nextEpoch, nodes, new Move(Move.Stage.COPYING, nextEpoch, joining, leaving));
    }

    /// Returns the replica lists of the next epoch without the moves that can be cancelled. Those are the moves
    /// whose old list still counts.
    public static List<PartitionMap.ReplicaSet> withoutCancellableMoves(PartitionMap map) {
        return map.replicaSets().stream()
                .map(replicaSet -> replicaSet.nodeToCatchUp() == null
                        ? replicaSet
                        : new PartitionMap.ReplicaSet(map.epoch() + 1, replicaSet.nodes()))
                .toList();
    }

    /// Returns how many replicas remain to be copied or dropped, including moves in progress.
    public static int remainingMoves(PartitionMap map, PartitionMap target) {
        int remainingMoves = 0;
        for (int partition = 0; partition < map.partitions().count(); partition++) {
            List<NodeId> targetReplicas = target.replicasOf(partition);
            PartitionMap.ReplicaSet replicaSet = map.replicaSets().get(partition);
            List<NodeId> after = replicaSet.nodesAfterMove();
            long stayingCount = after.equals(targetReplicas)
                    ? after.size()
                    : after.stream().filter(targetReplicas::contains).count();
            remainingMoves += (replicaSet.move() == null ? 0 : 1)
                    + (int) (Math.max(after.size(), targetReplicas.size()) - stayingCount);
        }
        return remainingMoves;
    }
}
