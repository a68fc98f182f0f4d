package io.murmur.cluster.namespace;

import io.murmur.capacity.SizeLimit;
import io.murmur.machine.Invariant;
import java.util.List;

/// The settings of a namespace. They are the same on every node of the cluster.
///
/// @param name the prefix of the namespace's keys, before the first `:`
/// @param writeQuorum W, the number of replicas that must hold a write durably before it is acknowledged
/// @param readQuorum R, the number of replicas that a read asks
/// @param conflict how concurrent writes are shown
/// @param synced whether "durable" means synced to the disk (`fsync`) or only written to the kernel (`os`)
/// @param protocol the replication protocol
/// @param repair how reads repair replicas that are behind
/// @param sloppy whether other nodes take the place of unreachable replicas (sloppy quorum)
/// @param together with [ReplicationProtocol#RAFT], whether one group has all keys, so that a command or transaction
///     may use any of them. Otherwise the keys are spread over the cluster, and the keys of one command must share a
///     slot
/// @param commit how a spread `raft` namespace commits a transaction across groups; off for all other namespaces
/// @param locality where the commands of a `raft` or `paxos` namespace are executed
/// @param limit the settings `size-max` and `when-full`
/// @param hasBestEffortConditions whether a leaderless namespace serves the commands that decide on a value that they
///     have read (`conditions = best-effort`)
/// @param changes the settings `changes` and `changes-max`
/// @param access which commands the namespace admits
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
        CommitProtocol commit,
        Locality locality,
        SizeLimit limit,
        boolean hasBestEffortConditions,
        Retention changes,
        Access access) {

    /// Creates a namespace with `conditions = off`.
    public Namespace(
            String name,
            int writeQuorum,
            int readQuorum,
            ConflictRule conflict,
            boolean synced,
            ReplicationProtocol protocol,
            ReadRepair repair,
            boolean sloppy,
            boolean together,
            CommitProtocol commit,
            Locality locality,
            SizeLimit limit) {
        this(
                name,
                writeQuorum,
                readQuorum,
                conflict,
                synced,
                protocol,
                repair,
                sloppy,
                together,
                commit,
                locality,
                limit,
                false,
                Retention.OFF,
                Access.READ_WRITE);
    }

    /// Creates a namespace with automatic placement, linearizable reads and no size limit.
    public Namespace(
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
        this(
                name,
                writeQuorum,
                readQuorum,
                conflict,
                synced,
                protocol,
                repair,
                sloppy,
                together,
                commit,
                Locality.DEFAULT,
                SizeLimit.NONE);
    }

    /// Creates a leaderless namespace.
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
        Invariant.check(isLeaderless(), "this constructor requires a leaderless protocol");
    }

    /// Returns a namespace with `protocol = raft`.
    ///
    /// @param majority the number of replicas that form a majority
    public static Namespace raft(String name, int majority, boolean together) {
        return withMajorityQuorums(name, majority, ReplicationProtocol.RAFT, together, CommitProtocol.OFF);
    }

    /// Returns a namespace with `protocol = raft` and `together = off`.
    public static Namespace spread(String name, int majority, CommitProtocol commit) {
        return withMajorityQuorums(name, majority, ReplicationProtocol.RAFT, false, commit);
    }

    /// Returns a namespace with `protocol = paxos`.
    public static Namespace paxos(String name, int majority) {
        return withMajorityQuorums(name, majority, ReplicationProtocol.PAXOS, false, CommitProtocol.OFF);
    }

    /// Returns a `raft` or `paxos` namespace. Its writes are always synced (`true`) and its quorums never sloppy
    /// (`false`). The conflict rule and the read repair are placeholders, which only leaderless protocols use.
    private static Namespace withMajorityQuorums(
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

    /// Returns a copy with other preferred leaders and read settings.
    public Namespace withLocality(Locality next) {
        return new Namespace(
                name,
                writeQuorum,
                readQuorum,
                conflict,
                synced,
                protocol,
                repair,
                sloppy,
                together,
                commit,
                next,
                limit,
                hasBestEffortConditions,
                changes,
                access);
    }

    /// Returns a copy with another size limit.
    public Namespace withLimit(SizeLimit next) {
        return new Namespace(
                name,
                writeQuorum,
                readQuorum,
                conflict,
                synced,
                protocol,
                repair,
                sloppy,
                together,
                commit,
                locality,
                next,
                hasBestEffortConditions,
                changes,
                access);
    }

    /// Returns a copy with `conditions = best-effort` if `allowed`, and otherwise with `conditions = off`.
    public Namespace withBestEffortConditions(boolean allowed) {
        return new Namespace(
                name,
                writeQuorum,
                readQuorum,
                conflict,
                synced,
                protocol,
                repair,
                sloppy,
                together,
                commit,
                locality,
                limit,
                allowed,
                changes,
                access);
    }

    public Namespace withChanges(Retention next) {
        return new Namespace(
                name,
                writeQuorum,
                readQuorum,
                conflict,
                synced,
                protocol,
                repair,
                sloppy,
                together,
                commit,
                locality,
                limit,
                hasBestEffortConditions,
                next,
                access);
    }

    public Namespace withAccess(Access next) {
        return new Namespace(
                name,
                writeQuorum,
                readQuorum,
                conflict,
                synced,
                protocol,
                repair,
                sloppy,
                together,
                commit,
                locality,
                limit,
                hasBestEffortConditions,
                changes,
                next);
    }

    public boolean isHidden() {
        return access == Access.HIDDEN;
    }

    /// Returns the settings of the hidden copy that becomes this `raft` or `paxos` namespace.
    Namespace asHiddenGroups() {
        return withAccess(Access.HIDDEN).withLimit(SizeLimit.NONE).withChanges(Retention.OFF);
    }

    /// Returns the settings of a leaderless hidden copy. Each write waits for all replicas, so that it also replaces
    /// a failed attempt that reached only one, and so that any read quorum finds it after the switch.
    Namespace asHiddenLeaderless(int replicas) {
        return new Namespace(
                        name,
                        replicas,
                        replicas,
                        conflict,
                        true,
                        ReplicationProtocol.ACTIVE,
                        ReadRepair.BLOCKING,
                        false)
                .withAccess(Access.HIDDEN);
    }

    Namespace withoutSloppyQuorums() {
        return new Namespace(
                name,
                writeQuorum,
                readQuorum,
                conflict,
                synced,
                protocol,
                repair,
                false,
                together,
                commit,
                locality,
                limit,
                hasBestEffortConditions,
                changes,
                access);
    }

    public boolean isReadOnly() {
        return access == Access.READ_ONLY;
    }

    /// Returns the zones or node names that should lead or propose, best first. Empty if the cluster chooses.
    public List<String> leaders() {
        return locality.leaders();
    }

    /// Returns whether reads are stale unless a connection chooses otherwise (`reads = stale`).
    public boolean readsStale() {
        return locality.readsStale();
    }

    /// Returns the maximum age of a stale read, or 0 if it is unbounded.
    public long maxStalenessMillis() {
        return locality.maxStalenessMillis();
    }

    public NamespaceKind kind() {
        return protocol.kind(together);
    }

    /// Returns whether the package `leaderless` serves this namespace's keys.
    public boolean isLeaderless() {
        return kind() instanceof NamespaceKind.Leaderless;
    }

    /// Returns whether each key is a Paxos register.
    public boolean isPaxos() {
        return protocol == ReplicationProtocol.PAXOS;
    }

    /// Returns the name and the protocol, for use in messages.
    public String describe() {
        return name + " (protocol = " + protocol.settingName() + ")";
    }

    /// Returns the closing sentence for an error that a command gets because its key is in this namespace.
    public String errorSuffix() {
        return "The key is in the namespace " + describe() + ".";
    }

    /// Returns whether a write is sent to other replicas before it is acknowledged. With asynchronous replication,
    /// that is the case only if W is greater than 1.
    ///
    /// @param requestedQuorum the write's W
    public boolean replicatesBeforeReply(int requestedQuorum) {
        return switch (protocol) {
            // A write may still be in flight when its namespace changes to `raft` or `paxos`. Replicas reject it
            // then.
            case ACTIVE, RAFT, PAXOS -> true;
            case PASSIVE -> requestedQuorum > 1;
        };
    }

    /// Returns whether every read sees all writes that were acknowledged before it began.
    ///
    /// @param replicas N, the number of replicas
    public boolean readsMeetWrites(int replicas) {
        return readQuorum + writeQuorum > replicas && !sloppy;
    }

    /// Returns [#checksAllReplicasOnRetry(int)] for the write quorum of the namespace.
    public boolean checksAllReplicasOnRetry() {
        return checksAllReplicasOnRetry(writeQuorum);
    }

    /// Returns whether a retried write first looks for an earlier attempt on all replicas. With a quorum of 1, a
    /// single replica may have executed the attempt, or may be the only one that a reader asked.
    ///
    /// @param requestedQuorum the write's W
    public boolean checksAllReplicasOnRetry(int requestedQuorum) {
        return Math.min(readQuorum, requestedQuorum) == 1;
    }
}
