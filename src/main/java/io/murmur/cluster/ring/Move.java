package io.murmur.cluster.ring;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import org.jspecify.annotations.Nullable;

/// The move of one replica of a partition from one node to another (`src/docs/internals/membership.md`).
///
/// @param startEpoch the epoch in which the move began, which also identifies the move
/// @param joining the node that gets a replica; null if the partition gets fewer replicas, and in [Stage#LEAVING]
/// @param leaving the node that drops its replica; null if the partition gets more replicas
public record Move(
        Stage stage,
        long startEpoch,
        @Nullable NodeId joining,
        @Nullable NodeId leaving) {

    /// The stages of a move, in order. Consecutive stages share a list of replicas, so their quorums intersect.
    public enum Stage {
        /// The joining node copies the data, and counts in no quorum.
        COPYING,
        /// An operation needs a quorum of both the old and the new list. The joining node fetches the data that
        /// it still lacks.
        JOINT,
        /// Only the new list counts. The leaving node drops its rows as soon as the replicas have them.
        LEAVING
    }

    public Move {
        Invariant.check(joining != null || leaving != null, "a move has a node that joins or leaves");
    }
}
