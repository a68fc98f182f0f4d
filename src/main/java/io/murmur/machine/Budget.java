package io.murmur.machine;

/// Limits how much data background work fetches or reads. Mutable. One state machine may own it, or several may share
/// it.
///
/// It is a token bucket with a steady rate and a capacity of one second. One page may overdraw the bucket, and is
/// paid for afterwards.
///
/// In addition, background work behaves like one more client of the node. While n client operations are running, it
/// handles only 1/(n + 1) of a page at a time, and then pauses for n times as long as that took. Without clients it
/// never pauses. If the node becomes slow for any reason, operations take longer, so more of them run at the same
/// time (Little's law), and background work slows down.
public final class Budget {

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /// The maximum number of parts into which a page is divided. With smaller parts, the overhead of requests would
    /// dominate.
    private static final int PARTS_MAX = 4;

    /// The longest pause. The work must progress even on a busy node, because missing data also slows clients down.
    private static final long PAUSE_NANOS_MAX = NANOS_PER_SECOND / 2;

    /// The weight of the latest tick in the moving average, which covers about ten ticks.
    private static final double SMOOTHING_WEIGHT = 0.1;

    private final ByteRate rate;
    private long lastRate;
    private long availableBytes;
    private long refilledNanos;
    private boolean isStarted;
    private double averageClients;
    private long begunNanos;
    private long endedNanos;
    private long pauseNanos;

    /// Creates a budget with a full bucket.
    public Budget(long bytesPerSecond) {
        this(new ByteRate.Fixed(bytesPerSecond));
    }

    public Budget(ByteRate rate) {
        this.rate = rate;
    }

    /// Updates the moving average of client operations on a tick.
    ///
    /// @param inFlight the number of client operations in flight on this node
    public void tick(int inFlight) {
        averageClients += SMOOTHING_WEIGHT * (inFlight - averageClients);
    }

    /// Returns whether more work may start now.
    public boolean mayProceed(Now now) {
        refill(now);
        return availableBytes > 0 && now.nanos() - endedNanos >= pauseNanos;
    }

    private void refill(Now now) {
        long bytesPerSecond = rate.perSecond();
        if (bytesPerSecond > lastRate) {
            // Work that must not stall can overdraw a low limit for hours. That debt must not outlive the limit.
            availableBytes = Math.max(0, availableBytes);
        }
        lastRate = bytesPerSecond;
        long elapsedNanos = now.nanos() - refilledNanos;
        if (!isStarted || elapsedNanos >= NANOS_PER_SECOND) {
            // The bucket may be overdrawn, so a second's worth of bytes does not always fill it.
            availableBytes = isStarted ? Math.min(bytesPerSecond, availableBytes + bytesPerSecond) : bytesPerSecond;
            isStarted = true;
            refilledNanos = now.nanos();
        } else {
            long earnedBytes = (long) ((double) elapsedNanos / NANOS_PER_SECOND * bytesPerSecond);
            // The time advances only with a whole byte, so that frequent calls do not round the rate down to zero.
            if (earnedBytes > 0) {
                availableBytes = Math.min(bytesPerSecond, availableBytes + earnedBytes);
                refilledNanos = now.nanos();
            }
        }
    }

    /// See [ByteRate#isTuned].
    public boolean isTuned() {
        return rate.isTuned();
    }

    /// Returns whether there are hardly any client operations.
    public boolean hasNoClients() {
        return averageClients < 0.5;
    }

    /// Begins a piece of work.
    ///
    /// @param pageSize the size that the piece would have without clients
    /// @return the size to use
    public int begin(int pageSize, Now now) {
        begunNanos = now.nanos();
        pauseNanos = 0;
        return hasNoClients() ? pageSize : (int) (pageSize / Math.min(PARTS_MAX, 1 + averageClients));
    }

    /// Ends the piece of work.
    public void end(Now now) {
        endedNanos = now.nanos();
        pauseNanos =
                hasNoClients() ? 0 : Math.min(PAUSE_NANOS_MAX, (long) ((endedNanos - begunNanos) * averageClients));
    }

    /// Subtracts bytes that were fetched.
    public void spend(long spentBytes) {
        availableBytes -= spentBytes;
    }
}
