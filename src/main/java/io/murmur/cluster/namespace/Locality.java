package io.murmur.cluster.namespace;

import java.util.List;

/// The settings of a namespace that decide where its commands are executed. They do not affect how keys are stored.
///
/// @param leaders the zones or node names that should lead or propose, best first; empty if the cluster chooses
/// @param readsStale whether a read uses the replica on the client's node unless its connection chooses otherwise
/// @param maxStalenessMillis the maximum age of a stale read; 0 if it is unbounded
public record Locality(List<String> leaders, boolean readsStale, long maxStalenessMillis) {

    /// Automatic placement and linearizable reads.
    public static final Locality DEFAULT = new Locality(List.of(), false, 0);

    public Locality {
        leaders = List.copyOf(leaders);
    }
}
