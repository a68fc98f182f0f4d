package io.murmur.cluster.namespace;

/// How a read repairs replicas that are behind.
public enum ReadRepair {
    /// It sends them the missing data, and answers when enough replicas hold what it returns. If reads ask a majority,
    /// a later read never returns older data.
    BLOCKING,
    /// It answers at once, and sends them the missing data.
    ASYNC,
    /// It only answers. Exchanges repair them later.
    OFF
}
