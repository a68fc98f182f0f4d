package io.murmur.machine.dialogue;

/// Computes quorum sizes for N replicas.
public final class Quorums {

    private Quorums() {}

    /// Returns the size of a majority. Any two majorities have a replica in common.
    public static int majorityOf(int replicas) {
        return replicas / 2 + 1;
    }

    /// Returns N - W + 1, the smallest number of replicas that is certain to intersect every quorum of the size W.
    ///
    /// @param replicas N
    /// @param quorum W, or R
    public static int intersecting(int replicas, int quorum) {
        return replicas - quorum + 1;
    }
}
