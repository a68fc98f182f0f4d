package io.murmur.cluster.namespace;

import java.util.Locale;

/// How a spread `raft` namespace commits a transaction whose keys are in several groups.
public enum CommitProtocol {
    /// Transactions across groups are rejected.
    OFF,
    /// The coordinator stores the decision on its own disk. Prepared keys stay locked while the coordinator is
    /// unreachable.
    TWO_PHASE,
    /// A majority stores the decision, so any node can finish the transaction.
    THREE_PHASE;

    /// Returns the name that is used in settings and messages.
    public String settingName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
