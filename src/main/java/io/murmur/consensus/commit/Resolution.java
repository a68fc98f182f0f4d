package io.murmur.consensus.commit;

/// What has become of a transaction that a node has tried to end.
public enum Resolution {
    COMMITTED,
    /// Or it had ended completely before.
    ABORTED,
    /// A participant has not answered, or only the coordinator may decide.
    UNDECIDED
}
