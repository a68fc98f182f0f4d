package io.murmur.cluster.namespace;

/// How the keys of a namespace are stored, which determines the code that serves them. Use a `switch` wherever the
/// kinds need different handling, so that the compiler reports every place that a new kind affects.
public sealed interface NamespaceKind {

    /// Replicas merge concurrent writes: `active` and `passive`.
    record Leaderless() implements NamespaceKind {}

    /// The leader of a Raft group orders the commands.
    ///
    /// @param together whether one group has all keys. Otherwise there is a group for each partition
    record Raft(boolean together) implements NamespaceKind {}

    /// Each key is a Paxos register. The registers of one partition form a group.
    record Paxos() implements NamespaceKind {}
}
