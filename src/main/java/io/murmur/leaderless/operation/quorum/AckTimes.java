package io.murmur.leaderless.operation.quorum;

/// Estimates how long writes take until enough replicas have them. From that follows how long to wait before a write
/// is sent again: the mean plus four deviations (RFC 6298, section 2). If large values or many clients keep replicas
/// busy, sending the same data again sooner would only add to the load.
///
/// Unlike in the RFC, writes that were sent again count, too; otherwise the estimate would not rise when all writes
/// are slow. Mutable, owned by one coordinator.
public final class AckTimes {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int DEVIATIONS = 4;
    private static final double MEAN_WEIGHT = 1.0 / 8;
    private static final double DEVIATION_WEIGHT = 1.0 / 4;
    /// Maximum wait as a multiple of the minimum: also under load a frame may have been lost.
    private static final int TIMES_MAX = 8;

    private final long leastMillis;
    private double meanNanos;
    private double deviationNanos;

    /// @param leastMillis minimum wait
    public AckTimes(long leastMillis) {
        this.leastMillis = leastMillis;
    }

    /// Adds the duration of a write.
    public void note(long nanos) {
        double error = nanos - meanNanos;
        deviationNanos += DEVIATION_WEIGHT * (Math.abs(error) - deviationNanos);
        meanNanos += MEAN_WEIGHT * error;
    }

    /// How long to wait before a write is sent again.
    public long patienceMillis() {
        long millis = (long) (meanNanos + DEVIATIONS * deviationNanos) / NANOS_PER_MILLI;
        return Math.clamp(millis, leastMillis, TIMES_MAX * leastMillis);
    }
}
