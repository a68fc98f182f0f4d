package io.murmur.model;

/// The rules by which a partition moves. The models show that they are enough, and that none can be left out.
enum MoveRule {
    /// A node refuses what was asked under an earlier epoch than its own.
    REFUSE_OLDER_EPOCH,
    /// While the new replica is being filled, a quorum is one of the old and of the new list.
    ASK_BOTH_LISTS,
    /// Who goes on under a later epoch asks all replicas again: one may have dropped its rows meanwhile.
    COUNT_WITHIN_EPOCH,
    /// The new replica copies from those only that know of this move.
    FILL_WITHIN_EPOCH,
    /// It copies from N - min(W, R) + 1 of them: they meet all earlier writes, and refuse all late reads.
    FILL_FROM_ENOUGH,
    /// With a leader it is filled when it has an entry that both majorities have acknowledged during the move.
    COMMIT_WHILE_MOVING
}
