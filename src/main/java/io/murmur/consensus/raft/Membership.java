package io.murmur.consensus.raft;

/// Whether a replica votes, acknowledges and may lead. It does not while its disk may have forgotten a vote or an
/// entry, and takes part again when it has fetched all rows.
///
/// @param suspensions how often its disk was found to lack something
/// @param earlyTerm the last term in which it asked for rows during a recovery, see [RaftRecord.EarlySnapshot]; else 0
public record Membership(boolean isMember, long suspensions, long earlyTerm) {

    /// Of a replica that was never suspended.
    public static Membership first(boolean isMember) {
        return new Membership(isMember, 0, 0);
    }

    /// The same for a replica that takes part.
    public Membership regained() {
        return new Membership(true, suspensions, earlyTerm);
    }
}
