package io.murmur.server.redis.trace;

import io.murmur.machine.trace.Activity;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The latencies of the newest sampled reads and writes of each namespace. They cover more time than a [SamplePeriod],
/// so that a namespace with few commands has a median too. Not thread-safe.
final class RecentLatencies {

    private static final long AGE_NANOS_MAX = 30_000_000_000L;
    private static final int SAMPLES_MAX = 200;

    private record Row(String namespace, boolean isWrite) {}

    private record Latency(long atNanos, double seconds) {}

    private final Map<Row, ArrayDeque<Latency>> rows = new LinkedHashMap<>();

    void add(String namespace, boolean isWrite, double seconds, long nowNanos) {
        ArrayDeque<Latency> latencies = rows.computeIfAbsent(new Row(namespace, isWrite), _ -> new ArrayDeque<>());
        latencies.addLast(new Latency(nowNanos, seconds));
        if (latencies.size() > SAMPLES_MAX) {
            latencies.removeFirst();
        }
    }

    /// Forgets old latencies, and returns the medians of the others.
    List<Activity.Median> medians(long nowNanos) {
        rows.values().forEach(row -> row.removeIf(latency -> nowNanos - latency.atNanos() > AGE_NANOS_MAX));
        rows.values().removeIf(ArrayDeque::isEmpty);
        return rows.entrySet().stream()
                .map(entry -> medianOf(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static Activity.Median medianOf(Row row, ArrayDeque<Latency> latencies) {
        double[] sorted =
                latencies.stream().mapToDouble(Latency::seconds).sorted().toArray();
        return new Activity.Median(row.namespace(), row.isWrite(), sorted[(sorted.length - 1) / 2], sorted.length);
    }
}
