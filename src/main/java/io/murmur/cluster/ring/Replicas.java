package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The replicas of a consensus group in one epoch of the partition map. They come from the map, not from the log
/// itself.
///
/// @param voters those that may lead; the first one does whenever it can
/// @param joining follows, and counts in the joint stage only; null if nobody joins
/// @param leaving is not in the new list; null if nobody leaves
/// @param isJoint whether a majority has to be one of the old and of the new list
public record Replicas(
        long epoch,
        List<NodeId> voters,
        @Nullable NodeId joining,
        @Nullable NodeId leaving,
        boolean isJoint) {

    public Replicas {
        voters = List.copyOf(voters);
    }

    /// Those of the first epoch.
    public static Replicas first(List<NodeId> voters) {
        return new Replicas(1, voters, null, null, false);
    }

    /// Those of a partition of the map. A node that is in the last stage of leaving has no part any more.
    ///
    /// @param order its whole replicas in the order in which they should lead
    public static Replicas of(PartitionMap.ReplicaSet set, List<NodeId> order) {
        boolean isJoint = set.isIn(Move.Stage.JOINT);
        return new Replicas(set.epoch(), order, set.joining(), isJoint ? set.leaving() : null, isJoint);
    }

    /// Whether a node has a replica, whole or not.
    public boolean has(NodeId node) {
        return voters.contains(node) || node.equals(joining);
    }

    /// All nodes that have one.
    public List<NodeId> all() {
        return joining == null
                ? voters
                : Stream.concat(voters.stream(), Stream.of(joining)).toList();
    }

    /// Whether some nodes are a majority.
    public boolean isMajority(Predicate<NodeId> counts) {
        int old = 0;
        for (NodeId node : voters) {
            old += counts.test(node) ? 1 : 0;
        }
        if (!isJoint || old < Quorums.majorityOf(voters.size())) {
            return old >= Quorums.majorityOf(voters.size());
        }
        int size = voters.size() + (joining == null ? 0 : 1) - (leaving == null ? 0 : 1);
        return old + one(joining, counts) - one(leaving, counts) >= Quorums.majorityOf(size);
    }

    private static int one(@Nullable NodeId node, Predicate<NodeId> counts) {
        return node != null && counts.test(node) ? 1 : 0;
    }
}
