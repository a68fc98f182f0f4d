package io.murmur.replication.linked;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Estimates when a disk will be full, from its free space during the last ten minutes. Not thread-safe.
final class DiskTrend {

    private static final long SAMPLE_NANOS = 5_000_000_000L;
    private static final int SAMPLES_MAX = 120;

    /// A shorter trend would follow single compactions.
    private static final int SAMPLES_MIN = 6;

    private static final double NANOS_PER_SECOND = 1e9;

    private record Sample(long nanos, long spareBytes) {}

    private final ArrayDeque<Sample> samples = new ArrayDeque<>();

    /// @param spareBytes the free space above the reserve
    void record(long nanos, long spareBytes) {
        if (samples.isEmpty() || nanos - samples.getLast().nanos() >= SAMPLE_NANOS) {
            samples.add(new Sample(nanos, spareBytes));
        }
        if (samples.size() > SAMPLES_MAX) {
            samples.remove();
        }
    }

    void clear() {
        samples.clear();
    }

    /// Returns null if the free space does not shrink, or if it is too early to tell.
    @Nullable
    Double secondsUntilFull() {
        if (samples.size() < SAMPLES_MIN) {
            return null;
        }
        Sample first = samples.getFirst();
        Sample last = samples.getLast();
        long usedBytes = first.spareBytes() - last.spareBytes();
        return usedBytes <= 0
                ? null
                : Double.valueOf((double) Math.max(0, last.spareBytes())
                        / usedBytes
                        * (last.nanos() - first.nanos())
                        / NANOS_PER_SECOND);
    }
}
