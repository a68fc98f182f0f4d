package io.murmur.leaderless.operation.quorum;

/// Computes the timeout after which a write is resent, from the time that recent writes needed to reach their quorum.
/// The timeout is the mean plus four deviations, as in TCP (RFC 6298, section 2). When large values or many clients
/// keep the replicas busy, resending sooner would only add to the load.
///
/// Unlike in the RFC, writes that were resent also count. Otherwise the estimate would not rise when all writes are
/// slow. An instance is mutable and belongs to one coordinator.
public final class AckTimes {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int DEVIATION_FACTOR = 4;
    private static final double MEAN_WEIGHT = 1.0 / 8;
    private static final double DEVIATION_WEIGHT = 1.0 / 4;
    /// The maximum timeout, as a multiple of the minimum. The timeout needs a limit, because frames can be lost under
    /// load too.
    private static final int BACKOFF_FACTOR_MAX = 8;

    private final long minMillis;
    private double meanNanos;
    private double deviationNanos;

    /// Creates an estimate without samples.
    ///
    /// @param minMillis the minimum timeout
    public AckTimes(long minMillis) {
        this.minMillis = minMillis;
    }

    /// Adds the duration of one write to the estimate.
    public void addSample(long nanos) {
        double error = nanos - meanNanos;
        deviationNanos += DEVIATION_WEIGHT * (Math.abs(error) - deviationNanos);
        meanNanos += MEAN_WEIGHT * error;
    }

    /// Returns how long to wait for a replica before a write is resent.
    public long resendTimeoutMillis() {
        long millis = (long) (meanNanos + DEVIATION_FACTOR * deviationNanos) / NANOS_PER_MILLI;
        return Math.clamp(millis, minMillis, BACKOFF_FACTOR_MAX * minMillis);
    }
}
