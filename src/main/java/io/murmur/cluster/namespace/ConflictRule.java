package io.murmur.cluster.namespace;

/// Which of several concurrent writes a reader sees. The rule is set per namespace. It affects reads only: all
/// concurrent writes stay stored until a later write supersedes them.
public enum ConflictRule {
    /// Readers see all of them. This is the default.
    SIBLINGS,
    /// Readers see the write with the greatest (hybrid time, actor, value). A write that causally follows another
    /// always wins over it. This rule is opt-in, because it hides acknowledged concurrent writes and the next plain
    /// write supersedes them.
    LAST_WRITER
}
