package io.murmur.cluster.namespace;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// How writes reach the replicas of a key.
public enum ReplicationProtocol {
    /// Synchronous: the coordinator sends a write to all replicas, and acknowledges it when W replicas hold it.
    ACTIVE,
    /// Asynchronous: the coordinator acknowledges a write when the write is durable on its own node. The other
    /// replicas fetch it later.
    PASSIVE,
    /// One replica is the leader and orders the commands (Raft). It replies when a majority has stored the changes.
    RAFT,

    /// Each key is a register that a majority of its replicas decides, without a leader (Paxos).
    PAXOS;

    /// Returns the protocol with this name in the settings, or null if this version has none.
    public static @Nullable ReplicationProtocol fromSettingName(@Nullable String settingName) {
        return Arrays.stream(values())
                .filter(protocol -> protocol.settingName().equals(settingName))
                .findFirst()
                .orElse(null);
    }

    /// Returns the name that is used in settings and messages.
    public String settingName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the kind of a namespace with this protocol.
    public NamespaceKind kind(boolean together) {
        return switch (this) {
            case ACTIVE, PASSIVE -> new NamespaceKind.Leaderless();
            case RAFT -> new NamespaceKind.Raft(together);
            case PAXOS -> new NamespaceKind.Paxos();
        };
    }
}
