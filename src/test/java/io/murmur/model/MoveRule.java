package io.murmur.model;

/// The rules for moving a partition. The models show that these rules are sufficient and that each one is necessary.
enum MoveRule {
    /// A node refuses a request from an earlier epoch than its own.
    REFUSE_OLDER_EPOCH,
    /// While the new replica is being filled, an operation needs a quorum of both the old and the new list.
    ASK_BOTH_LISTS,
    /// A coordinator that continues in a later epoch asks all replicas again, because a replica may have dropped
    /// its rows in the meantime.
    COUNT_WITHIN_EPOCH,
    /// The new replica copies only from replicas that know about this move.
    FILL_WITHIN_EPOCH,
    /// The new replica copies from N - min(W, R) + 1 replicas. These overlap with all earlier writes, and they
    /// refuse all late reads.
    FILL_FROM_ENOUGH,
    /// In a Raft group, the new replica counts as filled when it has an entry that both majorities have
    /// acknowledged during the move.
    COMMIT_WHILE_MOVING
}
