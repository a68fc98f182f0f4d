package io.murmur.client.internal.routing;

/// Decides when a slow read is also sent to a second node (a hedged read). Mutable.
///
/// A budget limits the additional load to a tenth of the reads, so hedging cannot overload a cluster in which all
/// nodes are slow.
final class Hedging {

    private static final int TIMES_USUAL = 4;
    private static final int SMOOTHING = 64;
    private static final int READS_PER_HEDGE = 10;
    private static final int CREDIT_MAX = 100 * READS_PER_HEDGE;

    private final long leastNanos;
    private long usualNanos;
    private int credit = CREDIT_MAX;

    Hedging(long leastNanos) {
        this.leastNanos = leastNanos;
    }

    void answered(long nanos) {
        usualNanos += (nanos - usualNanos) / SMOOTHING;
        credit = Math.min(CREDIT_MAX, credit + 1);
    }

    boolean isDue(Call call, long nowNanos) {
        Request request = call.request();
        return leastNanos > 0
                && credit >= READS_PER_HEDGE
                && call.open.size() == 1
                && nowNanos - call.open.get(0).sentNanos > Math.max(leastNanos, TIMES_USUAL * usualNanos)
                && request.isRead()
                && request.lane() == Request.ANY_LANE
                && !request.keys().isEmpty();
    }

    void spend() {
        credit -= READS_PER_HEDGE;
    }
}
