package io.murmur.leaderless.audit;

/// Settings of an audit.
///
/// @param askAgainMillis timeout after which a request is repeated
/// @param asksMax number of attempts after which a node counts as silent
/// @param patienceMillis how long to wait for equal clocks after all nodes have answered, since writes may be on their
///     way
/// @param pauseMillis time between two requests for clocks
/// @param settleMillis how long a difference must last to count
/// @param pageBytes size of objects that a replica reads at a time
/// @param segmentsMax maximum number of segments of a partition whose keys are compared
/// @param keysMax maximum number of differing keys named for a partition
public record AuditSettings(
        long askAgainMillis,
        int asksMax,
        long patienceMillis,
        long pauseMillis,
        long settleMillis,
        int pageBytes,
        int segmentsMax,
        int keysMax) {

    public static final AuditSettings DEFAULT = new AuditSettings(4_000, 2, 8_000, 200, 1_000, 256 * 1024, 16, 32);
}
