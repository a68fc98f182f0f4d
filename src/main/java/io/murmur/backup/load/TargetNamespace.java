package io.murmur.backup.load;

/// A namespace of the cluster that keys are loaded into.
///
/// @param protocol the replication protocol: `active`, `passive`, `raft` or `paxos`
/// @param together whether a single Raft group holds all keys of the namespace
public record TargetNamespace(String name, String protocol, boolean together) {

    public boolean isRaft() {
        return protocol.equals("raft");
    }

    /// Returns whether the protocol is `active` or `passive`. Murmur does not call `paxos` leaderless.
    public boolean isLeaderless() {
        return !isRaft() && !protocol.equals("paxos");
    }
}
