package io.murmur.capacity;

/// The figures of one namespace in one database.
///
/// @param usage the size in the whole cluster, counted once for all replicas
/// @param own the counters of this node since it started
/// @param cluster the sum of the counters of all nodes that are reachable
public record SizeFigures(String namespace, int database, Usage usage, Counters own, Counters cluster) {

    /// Counts events since the start of a node.
    ///
    /// @param refusals the commands that got the error `OOM`
    public record Counters(long evictions, long refusals, long hits, long misses) {

        public static final Counters NONE = new Counters(0, 0, 0, 0);

        public Counters plus(Counters other) {
            return new Counters(
                    evictions + other.evictions, refusals + other.refusals, hits + other.hits, misses + other.misses);
        }
    }
}
