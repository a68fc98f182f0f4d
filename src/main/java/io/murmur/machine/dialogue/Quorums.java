package io.murmur.machine.dialogue;

/// How many of N replicas it takes.
public final class Quorums {

    private Quorums() {}

    /// Of any two such sets of replicas, some replica is in both.
    public static int majorityOf(int replicas) {
        return replicas / 2 + 1;
    }

    /// Of so many replicas, whichever they are, one took part in everything that took `quorum` of them: N - W + 1.
    ///
    /// @param replicas N
    /// @param quorum W, or R
    public static int meeting(int replicas, int quorum) {
        return replicas - quorum + 1;
    }
}
