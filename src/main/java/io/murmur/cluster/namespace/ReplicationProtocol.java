package io.murmur.cluster.namespace;

/// How writes reach the replicas of a key.
public enum ReplicationProtocol {
    /// Synchronous: the coordinator sends a write to all replicas, and acknowledges it when W hold it.
    ACTIVE,
    /// Asynchronous: the coordinator acknowledges a write when it holds it durably itself. The other replicas fetch
    /// it.
    PASSIVE,
    /// One replica leads and decides the order of commands (Raft). It answers when a majority holds what they
    /// changed.
    RAFT
}
