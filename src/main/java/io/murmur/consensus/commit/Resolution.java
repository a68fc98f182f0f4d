package io.murmur.consensus.commit;

/// The outcome of a node's attempt to end a transaction.
public enum Resolution {
    COMMITTED,
    /// This node's request has aborted the transaction in its home group, the participant that stores the decision.
    ABORTED,
    /// The home group has no record of the transaction. Either it was aborted, or all groups have committed it and
    /// the decision has been dropped.
    ENDED,
    /// A participant has not replied, or only the coordinator may decide.
    UNDECIDED
}
