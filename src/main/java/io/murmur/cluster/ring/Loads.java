package io.murmur.cluster.ring;

/// The current and the intended number of replicas of each node. It is a live view of the arrays of [Planner].
final class Loads {

    private final int[] load;
    private final int[] quota;

    Loads(int[] load, int[] quota) {
        this.load = load;
        this.quota = quota;
    }

    /// Returns how many replicas the node lacks, or a negative number if it has too many.
    int missing(int node) {
        return quota[node] - load[node];
    }
}
