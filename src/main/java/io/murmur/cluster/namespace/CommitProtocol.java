package io.murmur.cluster.namespace;

import java.util.Locale;

/// How a spread `raft` namespace commits a transaction whose keys are in several groups.
public enum CommitProtocol {
    /// Such a transaction is refused.
    OFF,
    /// The coordinator stores the decision on its own disk. Prepared keys stay locked while it is away.
    TWO_PHASE,
    /// A majority stores the decision, so any node can finish the transaction.
    THREE_PHASE;

    /// Its name in settings and messages.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
