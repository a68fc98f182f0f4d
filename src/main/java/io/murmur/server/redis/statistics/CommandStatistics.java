package io.murmur.server.redis.statistics;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Records the calls, failures and durations of each command, for `INFO`. Thread-safe.
///
/// Command names come from the command table and never from clients, so the memory use is bounded.
public final class CommandStatistics {

    private static final double NANOS_PER_MICRO = 1e3;

    private static final class Counters {
        private final DurationHistogram calls = new DurationHistogram();
        private final LongAdder rejected = new LongAdder();
        private final LongAdder failed = new LongAdder();
    }

    private final Map<String, Counters> byName = new ConcurrentHashMap<>();

    /// Records that a command was executed `count` times.
    ///
    /// @param nanos the duration of each execution
    /// @param failures how many of the replies are errors
    public void recordExecutions(String name, long nanos, int count, int failures) {
        Counters counters = countersFor(name);
        counters.calls.record(nanos, count);
        if (failures > 0) {
            counters.failed.add(failures);
        }
    }

    /// Records that a command was rejected before it ran, for example because of its number of arguments or the
    /// user's permissions.
    public void rejected(String name) {
        countersFor(name).rejected.increment();
    }

    private Counters countersFor(String name) {
        // A plain `get` takes no lock, unlike `computeIfAbsent` in some cases.
        Counters existing = byName.get(name);
        return existing != null ? existing : byName.computeIfAbsent(name, _ -> new Counters());
    }

    /// Returns the lines of `INFO commandstats`.
    public String callLines() {
        StringBuilder lines = new StringBuilder();
        new TreeMap<>(byName).forEach((name, counters) -> {
            long calls = counters.calls.count();
            double micros = counters.calls.totalNanos() / NANOS_PER_MICRO;
            lines.append(String.format(
                    Locale.ROOT,
                    "cmdstat_%s:calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d\r\n",
                    name,
                    calls,
                    (long) micros,
                    calls == 0 ? 0 : micros / calls,
                    counters.rejected.sum(),
                    counters.failed.sum()));
        });
        return lines.toString();
    }

    /// Returns the lines of `INFO latencystats`.
    public String latencyLines() {
        StringBuilder lines = new StringBuilder();
        new TreeMap<>(byName).forEach((name, counters) -> {
            if (counters.calls.count() > 0) {
                lines.append(String.format(
                        Locale.ROOT,
                        "latency_percentiles_usec_%s:p50=%.3f,p99=%.3f,p99.9=%.3f\r\n",
                        name,
                        counters.calls.percentileNanos(0.5) / NANOS_PER_MICRO,
                        counters.calls.percentileNanos(0.99) / NANOS_PER_MICRO,
                        counters.calls.percentileNanos(0.999) / NANOS_PER_MICRO));
            }
        });
        return lines.toString();
    }
}
