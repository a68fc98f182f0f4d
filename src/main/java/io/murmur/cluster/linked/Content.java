package io.murmur.cluster.linked;

/// What a cluster has of leaderless data.
public enum Content {
    /// No replica has ever applied a write. Such a cluster holds nothing that another one could have purged, and its
    /// clocks cover nothing.
    UNUSED,
    /// No replica has a key, not even a deleted one that is not purged yet.
    EMPTY,
    /// A replica has a key, or has not replied.
    KEYS
}
