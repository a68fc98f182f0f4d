package io.murmur.server.redis.connection;

import io.murmur.capacity.PullLag;
import java.util.ArrayDeque;

/// Estimates the bytes that this node's clients have written to a `passive` namespace, and that the other replicas
/// have not fetched yet. Those replicas cannot count or evict such writes. Not thread-safe.
final class UnfetchedWrites {

    /// Older writes no longer count. So replicas that fetch nothing slow the writes down, but do not stop them.
    /// It is shorter than the longest wait of a write. With one second, a small cache on busy machines takes writes
    /// faster than its replicas fetch them, and their lag grows until writes fail.
    static final long COUNTED_NANOS = 5_000_000_000L;

    /// Replicas that lag by more than this are not just busy, and writes ignore them.
    static final long LAG_NANOS_MAX = 30_000_000_000L;

    /// The writes of this time share one entry.
    private static final long PERIOD_NANOS = 5_000_000;

    private static final class Period {
        private final long startNanos;
        private long bytes;

        Period(long startNanos) {
            this.startNanos = startNanos;
        }
    }

    private final PullLag lag;
    private final ArrayDeque<Period> periods = new ArrayDeque<>();
    private long totalBytes;

    UnfetchedWrites(PullLag lag) {
        this.lag = lag;
    }

    /// Records a write that has just been acknowledged.
    void add(long bytes, long nowNanos) {
        if (periods.isEmpty() || nowNanos - periods.getLast().startNanos >= PERIOD_NANOS) {
            periods.add(new Period(nowNanos));
        }
        periods.getLast().bytes += bytes;
        totalBytes += bytes;
    }

    long bytesAt(long nowNanos) {
        long lagNanos = lag.nanosAt(nowNanos);
        long countedNanos = lagNanos > LAG_NANOS_MAX ? 0 : Math.min(lagNanos, COUNTED_NANOS);
        while (!periods.isEmpty() && nowNanos - periods.getFirst().startNanos >= countedNanos) {
            totalBytes -= periods.removeFirst().bytes;
        }
        return totalBytes;
    }
}
