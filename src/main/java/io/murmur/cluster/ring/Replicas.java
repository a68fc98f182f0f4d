package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The replicas of a consensus group in one epoch of the partition map. They come from the map, and not from the
/// group's own log.
///
/// @param voters the replicas that may become leader; the first one is the preferred leader
/// @param joining a learner that counts only in the joint stage of its move; null if no node joins
/// @param leaving the voter that is not in the new list; null if no node leaves
/// @param isJoint whether a decision needs a majority of both the old and the new list
public record Replicas(
        long epoch,
        List<NodeId> voters,
        @Nullable NodeId joining,
        @Nullable NodeId leaving,
        boolean isJoint) {

    public Replicas {
        voters = List.copyOf(voters);
    }

    /// Returns the replicas of the first epoch.
    public static Replicas first(List<NodeId> voters) {
        return new Replicas(1, voters, null, null, false);
    }

    /// Returns the replicas of a partition. A node in the last stage of leaving is omitted.
    ///
    /// @param preferenceOrder the partition's complete replicas, in order of preference for leadership
    public static Replicas of(PartitionMap.ReplicaSet replicaSet, List<NodeId> preferenceOrder) {
        boolean isJoint = replicaSet.isInStage(Move.Stage.JOINT);
        return new Replicas(
                replicaSet.epoch(),
                preferenceOrder,
                replicaSet.joining(),
                isJoint ? replicaSet.leaving() : null,
                isJoint);
    }

    /// Returns whether a node has a replica, including one that is still joining.
    public boolean includes(NodeId node) {
        return voters.contains(node) || node.equals(joining);
    }

    /// Returns all nodes that have a replica.
    public List<NodeId> all() {
        return joining == null
                ? voters
                : Stream.concat(voters.stream(), Stream.of(joining)).toList();
    }

    /// Returns whether the nodes that satisfy `isCounted` are a majority.
    public boolean isMajority(Predicate<NodeId> isCounted) {
        int oldListCount = 0;
        for (NodeId node : voters) {
            oldListCount += isCounted.test(node) ? 1 : 0;
        }
        if (!isJoint || oldListCount < Quorums.majorityOf(voters.size())) {
            return oldListCount >= Quorums.majorityOf(voters.size());
        }
        // The old list has a majority. In the joint stage, the new list needs one too.
        int newListSize = voters.size() + (joining == null ? 0 : 1) - (leaving == null ? 0 : 1);
        return oldListCount + countOf(joining, isCounted) - countOf(leaving, isCounted)
                >= Quorums.majorityOf(newListSize);
    }

    private static int countOf(@Nullable NodeId node, Predicate<NodeId> isCounted) {
        return node != null && isCounted.test(node) ? 1 : 0;
    }
}
