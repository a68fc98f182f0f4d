package io.murmur.cluster.ring;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import org.jspecify.annotations.Nullable;

/// One replica of a partition on its way from one node to another (`src/docs/design-membership.md`).
///
/// @param since the epoch in which the move began, which names it
/// @param joining who gets a replica; null if the partition gets fewer replicas, and in [Stage#LEAVING]
/// @param leaving who gives up its replica; null if the partition gets more replicas
public record Move(
        Stage stage,
        long since,
        @Nullable NodeId joining,
        @Nullable NodeId leaving) {

    /// The stages in their order. Neighbouring stages share a list of replicas, so their quorums meet.
    public enum Stage {
        /// The joining node copies the data, and counts in no quorum.
        COPYING,
        /// A quorum is one of the old list and of the new one. The joining node fetches what it still lacks.
        JOINT,
        /// The new list holds. The leaving node drops its rows as soon as the replicas have them.
        LEAVING
    }

    public Move {
        Invariant.check(joining != null || leaving != null, "a move has a node that joins or leaves");
    }
}
