package io.murmur.backup.migrate.follow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/// Measures how long ago the oldest change arrived that has not been applied. Not thread-safe.
final class Lag {

    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private record Sample(long nanos, long received) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    /// @param sinceNanos when the first changes may have arrived
    Lag(long sinceNanos, long received) {
        samples.add(new Sample(sinceNanos, received));
    }

    /// Notes how many bytes have arrived and were applied by now, and returns the lag.
    long millis(long nowNanos, long received, long applied) {
        if (samples.isEmpty() || nowNanos - samples.getLast().nanos() >= SAMPLE_NANOS) {
            samples.add(new Sample(nowNanos, received));
        }
        while (!samples.isEmpty() && samples.getFirst().received() <= applied) {
            samples.removeFirst();
        }
        return samples.isEmpty()
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(nowNanos - samples.getFirst().nanos());
    }
}
