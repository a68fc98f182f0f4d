package io.murmur.cluster.namespace;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// How writes reach the replicas of a key.
public enum ReplicationProtocol {
    /// Synchronous: the coordinator sends a write to all replicas, and acknowledges it when W hold it.
    ACTIVE,
    /// Asynchronous: the coordinator acknowledges a write when it holds it durably itself. The other replicas fetch
    /// it.
    PASSIVE,
    /// One replica leads and decides the order of commands (Raft). It answers when a majority holds what they
    /// changed.
    RAFT,

    /// Each key is a register that a majority of its replicas decides, without a leader (Paxos).
    PAXOS;

    /// The protocol that settings call so; null if this version has none.
    public static @Nullable ReplicationProtocol named(@Nullable String word) {
        return Arrays.stream(values())
                .filter(one -> one.word().equals(word))
                .findFirst()
                .orElse(null);
    }

    /// Its name in settings and messages.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The kind of a namespace with this protocol.
    public NamespaceKind kind(boolean together) {
        return switch (this) {
            case ACTIVE, PASSIVE -> new NamespaceKind.Leaderless();
            case RAFT -> new NamespaceKind.Raft(together);
            case PAXOS -> new NamespaceKind.Paxos();
        };
    }
}
