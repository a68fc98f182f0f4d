package io.murmur.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.murmur.cluster.namespace.RefusedCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Registers one counter for each command that a leaderless namespace has recently refused. Thread-safe.
final class RefusalMetrics {

    private final MeterRegistry registry;
    private final Supplier<List<RefusedCommand>> source;
    private final List<Meter> meters = new ArrayList<>();
    private volatile Map<Tags, Long> times = Map.of();

    RefusalMetrics(MeterRegistry registry, Supplier<List<RefusedCommand>> source) {
        this.registry = registry;
        this.source = source;
    }

    /// Fetches the latest counts, and registers the meters again if the set of series has changed. Must be called
    /// before each scrape.
    synchronized void refresh() {
        Map<Tags, Long> latest = new HashMap<>();
        source.get().forEach(refused -> latest.put(tagsOf(refused), refused.times()));
        boolean haveSeriesChanged = !latest.keySet().equals(times.keySet());
        times = latest;
        if (haveSeriesChanged) {
            meters.forEach(registry::remove);
            meters.clear();
            latest.keySet().forEach(this::register);
        }
    }

    /// Kubernetes adds a label `namespace` of its own.
    private static Tags tagsOf(RefusedCommand refused) {
        return Tags.of("key_namespace", refused.namespace())
                .and("command", refused.command())
                .and("needs", refused.remedy().word());
    }

    private void register(Tags tags) {
        meters.add(
                FunctionCounter.builder("murmur.redis.refusals", this, metrics -> metrics.times.getOrDefault(tags, 0L))
                        .description("Commands that a leaderless namespace has refused")
                        .tags(tags)
                        .register(registry));
    }
}
