package io.murmur.machine;

/// Limits how much is fetched or read in the background. Mutable, owned by one machine or shared by several.
///
/// It is a token bucket with a steady rate and room for one second. One page may overdraw it, and is paid for
/// afterwards.
///
/// In addition, background work behaves like one more client of the node. While n client operations are running, it
/// handles only a part of a page, 1/(n + 1), and then pauses for n times as long as that took. Without clients it
/// never pauses. If the node becomes slow for any reason, operations take longer, so more of them run at the same time
/// (Little's law), and background work slows down.
public final class Budget {

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /// The smallest part is a quarter of a page. With smaller ones, requests would cost more than they transfer.
    private static final int PARTS_MAX = 4;

    /// The longest pause. Also on a busy node the work must go on, since missing data costs clients time, too.
    private static final long REST_NANOS_MAX = NANOS_PER_SECOND / 2;

    /// Weight of the latest tick in the moving average, which covers about ten ticks.
    private static final double WEIGHT = 0.1;

    private final long bytesPerSecond;
    private long bytes;
    private long filledNanos;
    private boolean isStarted;
    private double clients;
    private long begunNanos;
    private long endedNanos;
    private long restNanos;

    /// A full bucket.
    public Budget(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /// Time has passed.
    ///
    /// @param underWay client operations running at this node
    public void tick(int underWay) {
        clients += WEIGHT * (underWay - clients);
    }

    /// Whether the rate allows more at the moment.
    public boolean hasRoom(Now now) {
        fill(now);
        return bytes > 0 && now.nanos() - endedNanos >= restNanos;
    }

    private void fill(Now now) {
        long nanos = now.nanos() - filledNanos;
        if (!isStarted || nanos >= NANOS_PER_SECOND) {
            bytes = isStarted ? Math.min(bytesPerSecond, bytes + bytesPerSecond) : bytesPerSecond;
            isStarted = true;
            filledNanos = now.nanos();
        } else {
            long earned = (long) ((double) nanos / NANOS_PER_SECOND * bytesPerSecond);
            if (earned > 0) {
                bytes = Math.min(bytesPerSecond, bytes + earned);
                filledNanos = now.nanos();
            }
        }
    }

    /// Whether there are hardly any client operations.
    public boolean isAlone() {
        return clients < 0.5;
    }

    /// Begins a piece of work.
    ///
    /// @param page its size if there were no clients
    /// @return the size to use
    public int begin(int page, Now now) {
        begunNanos = now.nanos();
        restNanos = 0;
        return isAlone() ? page : (int) (page / Math.min(PARTS_MAX, 1 + clients));
    }

    /// Ends the piece of work.
    public void end(Now now) {
        endedNanos = now.nanos();
        restNanos = isAlone() ? 0 : Math.min(REST_NANOS_MAX, (long) ((endedNanos - begunNanos) * clients));
    }

    /// Subtracts bytes that were fetched.
    public void spend(long spent) {
        bytes -= spent;
    }
}
