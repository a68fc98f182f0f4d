package io.murmur.cluster.namespace;

import io.murmur.machine.dialogue.Quorums;

/// What holds for all earlier operations of a namespace. During a plan, they may have used the old or the new rules.
/// An abort swaps the two, so both count alike.
///
/// @param holders the smallest W
/// @param quorumMin the smallest W or R
/// @param unaware the greatest number of replicas that may not know an operation that was acknowledged or read. Moves
///     do not raise it, because a node that joins copies the operation ids
record QuorumBounds(int holders, int quorumMin, int unaware) {

    /// The bounds that hold under any rules.
    static final QuorumBounds UNKNOWN = new QuorumBounds(1, 1, Integer.MAX_VALUE);

    /// Returns the bounds of a namespace in a cluster with `replicas` replicas.
    static QuorumBounds of(Namespace namespace, int replicas) {
        int quorum = Math.min(replicas, Math.min(namespace.writeQuorum(), namespace.readQuorum()));
        return new QuorumBounds(namespace.writeQuorum(), quorum, replicas - quorum);
    }

    /// Returns the bounds that hold for the operations of both rules.
    QuorumBounds weakest(QuorumBounds other) {
        return new QuorumBounds(
                Math.min(holders, other.holders),
                Math.min(quorumMin, other.quorumMin),
                Math.max(unaware, other.unaware));
    }

    /// Returns how many of a partition's replicas together know every operation, whichever versions they run.
    int witnesses(int replicas) {
        return Math.min(replicas - 1, unaware) + 1;
    }

    /// Like [#witnesses], for replicas that copy operation ids. An operation that two replicas knew then stays known
    /// to two, even if replicas are dropped.
    int sources(int replicas) {
        return Math.min(
                witnesses(replicas), Quorums.intersecting(replicas, Math.min(replicas, Math.min(quorumMin, 2))));
    }
}
