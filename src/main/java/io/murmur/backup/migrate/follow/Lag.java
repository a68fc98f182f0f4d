package io.murmur.backup.migrate.follow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/// Measures the replication lag: the time since the arrival of the oldest change that is not applied yet. Not
/// thread-safe.
final class Lag {

    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /// The replication offset that had arrived at a given time.
    private record Sample(long nanos, long receivedOffset) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    /// @param sinceNanos the earliest time at which a change may have arrived
    /// @param receivedOffset the replication offset that has arrived so far
    Lag(long sinceNanos, long receivedOffset) {
        samples.add(new Sample(sinceNanos, receivedOffset));
    }

    /// Records the replication offsets that are received and applied so far, and returns the lag in milliseconds.
    long updateAndGetMillis(long nowNanos, long receivedOffset, long appliedOffset) {
        if (samples.isEmpty() || nowNanos - samples.getLast().nanos() >= SAMPLE_INTERVAL_NANOS) {
            samples.add(new Sample(nowNanos, receivedOffset));
        }
        // Drop the samples that are fully applied. The oldest remaining sample dates the oldest pending change.
        while (!samples.isEmpty() && samples.getFirst().receivedOffset() <= appliedOffset) {
            samples.removeFirst();
        }
        return samples.isEmpty()
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(nowNanos - samples.getFirst().nanos());
    }
}
