package io.murmur.consensus.raft;

import io.murmur.machine.Safeguards;

/// The timeouts and limits of a [RaftReplica].
///
/// @param resendMillis the time after which an unanswered message is resent. It is also the base timeout of a
///     pre-vote
/// @param electionTimeoutMillis the election timeout: how long a leader may leave a probe unanswered, and the base
///     time for which a candidate waits for votes
/// @param appendBytesMax the most bytes of entries in one message, unless a single entry is larger
/// @param inFlightEntriesMax the most entries that may be in flight to a follower
/// @param lagBytesMax the most bytes of checkpointed entries that a leader keeps for followers that lack them
/// @param farLinkNanos the round trip time from which a link is *far*. Over a far link, extra messages are sent if
///     they save waiting time
/// @param safeguards the enabled safety rules. Only tests disable any
public record RaftSettings(
        int resendMillis,
        int electionTimeoutMillis,
        int appendBytesMax,
        int inFlightEntriesMax,
        long lagBytesMax,
        long farLinkNanos,
        Safeguards safeguards) {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Creates settings in which links from one millisecond are far.
    public RaftSettings(
            int resendMillis,
            int electionTimeoutMillis,
            int appendBytesMax,
            int inFlightEntriesMax,
            long lagBytesMax,
            Safeguards safeguards) {
        this(
                resendMillis,
                electionTimeoutMillis,
                appendBytesMax,
                inFlightEntriesMax,
                lagBytesMax,
                NANOS_PER_MILLI,
                safeguards);
    }

    long resendNanos() {
        return resendMillis * NANOS_PER_MILLI;
    }

    long electionTimeoutNanos() {
        return electionTimeoutMillis * NANOS_PER_MILLI;
    }
}
