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
    private static final double WEIGHT = 0.1;

    private final long bytesPerSecond;
    private long bytes;
    private long filledNanos;
    private boolean isStarted;
    private double clients;
    private long begunNanos;
    private long endedNanos;
    private long pauseNanos;

    /// Creates a budget with a full bucket.
    public Budget(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /// Updates the moving average of client operations on a tick.
    ///
    /// @param inFlight the number of client operations in flight on this node
    public void tick(int inFlight) {
        clients += WEIGHT * (inFlight - clients);
    }

    /// Returns whether more work may start now.
    public boolean mayProceed(Now now) {
        fill(now);
        return bytes > 0 && now.nanos() - endedNanos >= pauseNanos;
    }

    private void fill(Now now) {
        long nanos = now.nanos() - filledNanos;
        if (!isStarted || nanos >= NANOS_PER_SECOND) {
            // The bucket may be overdrawn, so a second's worth of bytes does not always fill it.
            bytes = isStarted ? Math.min(bytesPerSecond, bytes + bytesPerSecond) : bytesPerSecond;
            isStarted = true;
            filledNanos = now.nanos();
        } else {
            long earned = (long) ((double) nanos / NANOS_PER_SECOND * bytesPerSecond);
            // The time advances only with a whole byte, so that frequent calls do not round the rate down to zero.
            if (earned > 0) {
                bytes = Math.min(bytesPerSecond, bytes + earned);
                filledNanos = now.nanos();
            }
        }
    }

    /// Returns whether there are hardly any client operations.
    public boolean hasNoClients() {
        return clients < 0.5;
    }

    /// Begins a piece of work.
    ///
    /// @param page the size that the piece would have without clients
    /// @return the size to use
    public int begin(int page, Now now) {
        begunNanos = now.nanos();
        pauseNanos = 0;
        return hasNoClients() ? page : (int) (page / Math.min(PARTS_MAX, 1 + clients));
    }

    /// Ends the piece of work.
    public void end(Now now) {
        endedNanos = now.nanos();
        pauseNanos = hasNoClients() ? 0 : Math.min(PAUSE_NANOS_MAX, (long) ((endedNanos - begunNanos) * clients));
    }

    /// Subtracts bytes that were fetched.
    public void spend(long spent) {
        bytes -= spent;
    }
}
