package io.murmur.client.internal.routing;

/// Decides when a slow read is also sent to a second node (a hedged read). Mutable.
///
/// A budget limits the additional load to a tenth of the reads, so hedging cannot overload a cluster in which all
/// nodes are slow.
final class Hedging {

    private static final int LATENCY_FACTOR = 4;
    private static final int SMOOTHING = 64;
    private static final int READS_PER_HEDGE = 10;
    private static final int CREDIT_MAX = 100 * READS_PER_HEDGE;

    private final long minDelayNanos;
    private long averageLatencyNanos;
    /// The budget. Each completed read adds 1, and each hedged read costs [#READS_PER_HEDGE].
    private int credit = CREDIT_MAX;

    Hedging(long minDelayNanos) {
        this.minDelayNanos = minDelayNanos;
    }

    void recordReadLatency(long latencyNanos) {
        averageLatencyNanos += (latencyNanos - averageLatencyNanos) / SMOOTHING;
        credit = Math.min(CREDIT_MAX, credit + 1);
    }

    /// Returns whether to hedge a call now: it is a read of keys, its only attempt is much slower than average, and
    /// the budget suffices.
    boolean isDue(Call call, long nowNanos) {
        Request request = call.request();
        return minDelayNanos > 0
                && credit >= READS_PER_HEDGE
                && call.openAttempts.size() == 1
                && nowNanos - call.openAttempts.get(0).sentNanos
                        > Math.max(minDelayNanos, LATENCY_FACTOR * averageLatencyNanos)
                && request.isRead()
                && request.connectionId() == Request.ANY_CONNECTION
                && !request.keys().isEmpty();
    }

    void recordHedge() {
        credit -= READS_PER_HEDGE;
    }
}
