package io.murmur.cluster.ring;

/// Current and intended number of replicas of each node. A live view of the planner's arrays.
final class Loads {

    private final int[] load;
    private final int[] quota;

    Loads(int[] load, int[] quota) {
        this.load = load;
        this.quota = quota;
    }

    /// How many replicas the node lacks; negative if it has too many.
    int missing(int node) {
        return quota[node] - load[node];
    }
}
