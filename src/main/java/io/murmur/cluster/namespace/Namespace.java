package io.murmur.cluster.namespace;

import io.murmur.machine.Invariant;

/// The settings of a namespace. They are the same on every node of the cluster.
///
/// @param name the prefix of its keys, before the first `:`
/// @param writeQuorum W, the number of replicas that must hold a write durably before it is acknowledged
/// @param readQuorum R, the number of replicas that a read asks
/// @param conflict how concurrent writes are shown
/// @param synced whether "durable" means synced to the disk (`fsync`) or written to the kernel (`os`)
/// @param protocol synchronous or asynchronous replication
/// @param repair how reads repair replicas that are behind
/// @param sloppy whether other nodes take the place of unreachable replicas (sloppy quorum)
/// @param together with [ReplicationProtocol#RAFT], whether one leader has all keys, so that a command or
///     transaction may use any of them. Else they are spread over the cluster, and those of one command must share
///     a slot
/// @param commit how a spread `raft` namespace commits a transaction across groups; off for all others
public record Namespace(
        String name,
        int writeQuorum,
        int readQuorum,
        ConflictRule conflict,
        boolean synced,
        ReplicationProtocol protocol,
        ReadRepair repair,
        boolean sloppy,
        boolean together,
        CommitProtocol commit) {

    /// A namespace in which replicas merge what they hold.
    public Namespace(
            String name,
            int writeQuorum,
            int readQuorum,
            ConflictRule conflict,
            boolean synced,
            ReplicationProtocol protocol,
            ReadRepair repair,
            boolean sloppy) {
        this(name, writeQuorum, readQuorum, conflict, synced, protocol, repair, sloppy, false, CommitProtocol.OFF);
        Invariant.check(isLeaderless(), "only leaderless replicas merge");
    }

    /// A namespace with `protocol = raft`.
    ///
    /// @param majority of the replicas
    public static Namespace raft(String name, int majority, boolean together) {
        return ordered(name, majority, ReplicationProtocol.RAFT, together, CommitProtocol.OFF);
    }

    /// A namespace with `protocol = raft` and `together = off`.
    public static Namespace spread(String name, int majority, CommitProtocol commit) {
        return ordered(name, majority, ReplicationProtocol.RAFT, false, commit);
    }

    /// A namespace with `protocol = paxos`.
    public static Namespace paxos(String name, int majority) {
        return ordered(name, majority, ReplicationProtocol.PAXOS, false, CommitProtocol.OFF);
    }

    private static Namespace ordered(
            String name, int majority, ReplicationProtocol protocol, boolean together, CommitProtocol commit) {
        return new Namespace(
                name,
                majority,
                majority,
                ConflictRule.SIBLINGS,
                true,
                protocol,
                ReadRepair.BLOCKING,
                false,
                together,
                commit);
    }

    public NamespaceKind kind() {
        return protocol.kind(together);
    }

    /// Whether the leaderless code serves its keys. That holds for no kind that is added later.
    public boolean isLeaderless() {
        return kind() instanceof NamespaceKind.Leaderless;
    }

    /// Whether each key is a Paxos register.
    public boolean isPaxos() {
        return protocol == ReplicationProtocol.PAXOS;
    }

    /// The name with the protocol, for messages.
    public String described() {
        return name + " (protocol = " + protocol.word() + ")";
    }

    /// How an error ends that a command gets because its key is in this namespace.
    public String sentenceForErrors() {
        return "The key is in the namespace " + described() + ".";
    }

    /// Whether a write is sent to other replicas before it is acknowledged. With asynchronous replication that is
    /// the case only if W is greater than 1.
    ///
    /// @param replicas W of the write
    public boolean pushes(int replicas) {
        return switch (protocol) {
            // A write may still be under way when its namespace gets a leader. Replicas refuse it then.
            case ACTIVE, RAFT, PAXOS -> true;
            case PASSIVE -> replicas > 1;
        };
    }

    /// As [#asksAllOfTries(int)], with the write quorum of the namespace.
    public boolean asksAllOfTries() {
        return asksAllOfTries(writeQuorum);
    }

    /// Whether a retried write first looks for an earlier attempt at all replicas. With a small quorum, a single
    /// replica may have executed it, or may be the only one that a reader asked.
    ///
    /// @param replicas W of the write
    public boolean asksAllOfTries(int replicas) {
        return Math.min(readQuorum, replicas) == 1;
    }
}
