package io.murmur.cluster.namespace;

/// How a read repairs replicas that are behind.
public enum ReadRepair {
    /// The read sends the missing data to those replicas, and replies when enough replicas hold its result. If
    /// reads ask a majority, a later read never returns older data.
    BLOCKING,
    /// The read replies at once, and sends the missing data in the background.
    ASYNC,
    /// The read repairs nothing. Anti-entropy repairs the replicas later.
    OFF
}
