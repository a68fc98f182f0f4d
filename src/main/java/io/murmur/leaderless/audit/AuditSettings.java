package io.murmur.leaderless.audit;

/// The settings of an audit.
///
/// @param retryMillis the timeout after which a request is retried
/// @param attemptsMax the number of attempts after which a node counts as silent
/// @param clockTimeoutMillis how long to wait for equal clocks after all nodes have replied. Writes may still be in
///     flight
/// @param pauseMillis the time between two requests for clocks
/// @param settleMillis how long a difference must last before it is reported
/// @param pageBytes the total size of the objects that a replica reads at a time
/// @param segmentsMax the maximum number of segments of a partition whose keys are compared
/// @param keysMax the maximum number of differing keys that are listed for a partition
public record AuditSettings(
        long retryMillis,
        int attemptsMax,
        long clockTimeoutMillis,
        long pauseMillis,
        long settleMillis,
        int pageBytes,
        int segmentsMax,
        int keysMax) {

    public static final AuditSettings DEFAULT = new AuditSettings(4_000, 2, 8_000, 200, 1_000, 256 * 1024, 16, 32);
}
