package io.murmur.consensus.commit;

/// What has become of a transaction that a node has tried to end.
public enum Resolution {
    COMMITTED,
    /// This node's step has aborted it in its home group.
    ABORTED,
    /// The home group has nothing of it. It has aborted, or all groups have committed it and the decision is forgotten.
    ENDED,
    /// A participant has not answered, or only the coordinator may decide.
    UNDECIDED
}
