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
    /// @param caughtUp the partitions in which the node has caught up, see [PartitionMap.ReplicaSet#catchingUp]
    /// @param emptied the partitions whose rows the node has dropped as the leaving node
    public record Done(Map<Integer, Long> caughtUp, Map<Integer, Long> emptied) {}

    private final PartitionMap map;
    private final PartitionMap target;
    private final Set<NodeId> lost;
    private final long epoch;

    /// Prepares the steps from `map` to `target`.
    ///
    /// @param target the partition map at the end of the plan
    /// @param lost the nodes whose data is permanently gone
    public Moves(PartitionMap map, PartitionMap target, Set<NodeId> lost) {
        this.map = map;
        this.target = target;
        this.lost = lost;
        this.epoch = map.epoch() + 1;
    }

    /// Returns the replica lists of the next epoch, after all steps that `self` can take.
    ///
    /// @param mayBegin whether new moves may begin
    public List<PartitionMap.ReplicaSet> stepsOf(NodeId self, Done done, boolean mayBegin) {
        List<PartitionMap.ReplicaSet> sets = new ArrayList<>(map.replicaSets());
        int freeSlots = mayBegin ? CONCURRENT_MAX : 0;
        for (int partition = 0; partition < sets.size(); partition++) {
            PartitionMap.ReplicaSet next = advanced(partition, self, done);
            sets.set(partition, next);
            freeSlots -= self.equals(next.catchingUp()) ? 1 : 0;
        }
        for (int partition = 0; partition < sets.size(); partition++) {
            PartitionMap.ReplicaSet before = map.replicaSets().get(partition);
            PartitionMap.ReplicaSet begun = before.move() == null ? begun(before, target.replicasOf(partition)) : null;
            // Only the order of the replicas changes, which needs no copying.
            if (begun != null && begun.move() == null) {
                sets.set(partition, begun);
            } else if (begun != null && freeSlots > 0 && self.equals(begun.catchingUp())) {
                sets.set(partition, begun);
                freeSlots--;
            }
        }
        return sets;
    }

    /// Returns the partition's replica list after the next stage of its move, or the unchanged list if the move
    /// cannot advance yet.
    private PartitionMap.ReplicaSet advanced(int partition, NodeId self, Done done) {
        PartitionMap.ReplicaSet set = map.replicaSets().get(partition);
        Move move = set.move();
        if (move == null) {
            return set;
        }
        Long current = set.epoch();
        if (move.stage() == Move.Stage.LEAVING) {
            boolean isEmpty =
                    self.equals(move.leaving()) && current.equals(done.emptied().get(partition));
            // If a replica is lost, too few may remain to take the rows, and the next move must not wait for that.
            boolean cannotWait = isLost(move.leaving()) || !Collections.disjoint(set.nodes(), lost);
            return isEmpty || cannotWait ? new PartitionMap.ReplicaSet(epoch, set.nodes()) : set;
        } else if (isLost(set.catchingUp())) {
            // The node that should catch up is lost, so the move is cancelled.
            return new PartitionMap.ReplicaSet(epoch, set.nodes());
        } else if (!self.equals(set.catchingUp())
                || !current.equals(done.caughtUp().get(partition))) {
            return set;
        }
        return move.stage() == Move.Stage.COPYING
                ? joint(set, move)
                : switched(set, move, target.replicasOf(partition));
    }

    private boolean isLost(@Nullable NodeId node) {
        return node != null && lost.contains(node);
    }

    /// Returns the joint stage of a move. The leaving node goes to the end of the list, so that clients and
    /// leadership shift to the other replicas.
    private PartitionMap.ReplicaSet joint(PartitionMap.ReplicaSet set, Move move) {
        List<NodeId> nodes = new ArrayList<>(set.nodes());
        NodeId leaving = move.leaving();
        if (leaving != null) {
            nodes.remove(leaving);
            nodes.add(leaving);
        }
        return new PartitionMap.ReplicaSet(
                epoch, nodes, new Move(Move.Stage.JOINT, move.since(), move.joining(), leaving));
    }

    private PartitionMap.ReplicaSet switched(PartitionMap.ReplicaSet set, Move move, List<NodeId> wanted) {
        List<NodeId> nodes = set.after();
        nodes.sort(Comparator.comparingInt(node -> wanted.contains(node) ? wanted.indexOf(node) : wanted.size()));
        boolean hasRows = move.leaving() != null && !isLost(move.leaving());
        return new PartitionMap.ReplicaSet(
                epoch, nodes, hasRows ? new Move(Move.Stage.LEAVING, move.since(), null, move.leaving()) : null);
    }

    /// Returns the first stage of the next move. Lost nodes are replaced first. If only the order of the replicas
    /// differs, nothing moves, and the partition keeps its epoch.
    private PartitionMap.ReplicaSet begun(PartitionMap.ReplicaSet set, List<NodeId> wanted) {
        if (wanted.equals(set.nodes())) {
            return set;
        }
        NodeId joining = wanted.stream()
                .filter(node -> !set.nodes().contains(node))
                .findFirst()
                .orElse(null);
        NodeId leaving = set.nodes().stream()
                .filter(node -> !wanted.contains(node))
                // `false` sorts first, so a lost node is chosen if there is one.
                .min(Comparator.comparing(node -> !lost.contains(node)))
                .orElse(null);
        if (joining == null && leaving == null) {
            return new PartitionMap.ReplicaSet(set.epoch(), wanted);
        }
        // If no node joins, the first remaining node proposes the steps, so it must not be a lost node.
        List<NodeId> nodes = new ArrayList<>(set.nodes());
        nodes.sort(Comparator.comparing(node -> joining == null && lost.contains(node)));
        return new PartitionMap.ReplicaSet(epoch, nodes, new Move(Move.Stage.COPYING, epoch, joining, leaving));
    }

    /// Returns the replica lists of the next epoch without the moves that can be cancelled. Those are the moves
    /// whose old list still counts.
    public static List<PartitionMap.ReplicaSet> aborted(PartitionMap map) {
        return map.replicaSets().stream()
                .map(set -> set.catchingUp() == null ? set : new PartitionMap.ReplicaSet(map.epoch() + 1, set.nodes()))
                .toList();
    }

    /// Returns how many replicas remain to be copied or dropped, including moves in progress.
    public static int left(PartitionMap map, PartitionMap target) {
        int left = 0;
        for (int partition = 0; partition < map.partitions().count(); partition++) {
            List<NodeId> wanted = target.replicasOf(partition);
            PartitionMap.ReplicaSet set = map.replicaSets().get(partition);
            List<NodeId> after = set.after();
            long stay = after.equals(wanted)
                    ? after.size()
                    : after.stream().filter(wanted::contains).count();
            left += (set.move() == null ? 0 : 1) + (int) (Math.max(after.size(), wanted.size()) - stay);
        }
        return left;
    }
}
