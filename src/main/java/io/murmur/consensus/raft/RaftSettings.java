package io.murmur.consensus.raft;

import io.murmur.machine.Safeguards;

/// Limits and times of a replica.
///
/// @param resendMillis after which an unanswered message is sent again
/// @param patienceMillis how long a leader may leave a probe unanswered, and a candidate waits for votes, for pre-votes
///     only `resendMillis`
/// @param appendBytesMax for the entries in one message
/// @param unansweredMax how many entries are sent to a follower before it has acknowledged the first of them
/// @param lagBytesMax so much of the log is kept for followers that lack it, after a checkpoint
/// @param safeguards all of them, except in tests
public record RaftSettings(
        int resendMillis,
        int patienceMillis,
        int appendBytesMax,
        int unansweredMax,
        long lagBytesMax,
        Safeguards safeguards) {

    private static final long NANOS_PER_MILLI = 1_000_000;

    long resendNanos() {
        return resendMillis * NANOS_PER_MILLI;
    }

    long patienceNanos() {
        return patienceMillis * NANOS_PER_MILLI;
    }
}
