package io.murmur.consensus.raft;

/// Whether a replica is a full member of its group or only a learner. A replica is *suspended*, and becomes a
/// learner, when its disk may have lost a vote or an entry. It becomes a member again when it has installed a
/// snapshot.
///
/// @param isMember whether the replica may vote, acknowledge entries and lead
/// @param suspensions the number of times that the replica's disk was found to have lost data
/// @param earlyTerm the last term in which the replica requested a snapshot during a recovery, or 0. See
///     [RaftRecord.EarlySnapshot]
public record Membership(boolean isMember, long suspensions, long earlyTerm) {

    /// Returns the membership of a replica that has never been suspended.
    public static Membership initial(boolean isMember) {
        return new Membership(isMember, 0, 0);
    }

    /// Returns a copy in which the replica is a member.
    public Membership asMember() {
        return new Membership(true, suspensions, earlyTerm);
    }
}
