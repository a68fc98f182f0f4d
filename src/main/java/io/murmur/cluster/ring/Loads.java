package io.murmur.cluster.ring;

/// The current number of replicas of each node (its *load*), and the number that it should have (its *quota*). Both
/// arrays belong to [Planner], which keeps changing them.
final class Loads {

    private final int[] load;
    private final int[] quota;

    Loads(int[] load, int[] quota) {
        this.load = load;
        this.quota = quota;
    }

    /// Returns how many replicas the node lacks, or a negative number if it has too many.
    int deficitOf(int node) {
        return quota[node] - load[node];
    }
}
