package io.murmur.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.murmur.cluster.namespace.SizeSummary;
import io.murmur.cluster.namespace.SizeSummary.Total;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Registers the sizes, limits and counters of each namespace, and of each database that is in use. The gauges describe
/// the whole cluster, and the counters only this node. Thread-safe.
final class SizeMetrics {

    /// The series of one namespace or database.
    ///
    /// @param scope `namespace` or `database`
    private record Subject(String scope, String name, boolean hasLimit) {

        Tags tags() {
            return Tags.of("scope", scope, "name", name);
        }
    }

    private final MeterRegistry registry;
    private final Supplier<SizeSummary> source;
    private final List<Meter> meters = new ArrayList<>();
    private volatile Map<Subject, Total> totals = Map.of();

    SizeMetrics(MeterRegistry registry, Supplier<SizeSummary> source) {
        this.registry = registry;
        this.source = source;
    }

    /// Fetches the latest figures, and registers the meters again if the set of series has changed. Must be called
    /// before each scrape.
    synchronized void refresh() {
        SizeSummary summary = source.get();
        Map<Subject, Total> latest = new LinkedHashMap<>();
        summary.namespaces().forEach(total -> latest.put(subjectOf("namespace", total), total));
        summary.databases().forEach(total -> latest.put(subjectOf("database", total), total));
        boolean haveSeriesChanged = !latest.keySet().equals(totals.keySet());
        totals = latest;
        if (haveSeriesChanged) {
            meters.forEach(registry::remove);
            meters.clear();
            latest.keySet().forEach(this::register);
        }
    }

    private static Subject subjectOf(String scope, Total total) {
        return new Subject(scope, total.name(), total.limit().isSet());
    }

    private void register(Subject subject) {
        gauge(
                subject,
                "murmur.size.keys",
                "Keys in the whole cluster",
                total -> total.usage().keys());
        gauge(
                subject,
                "murmur.size.bytes",
                "Bytes of names and values in the whole cluster, counted once",
                total -> total.usage().bytes());
        counter(
                subject,
                Tags.empty(),
                "murmur.size.evictions",
                "Keys that this node evicted",
                total -> total.own().evictions());
        counter(
                subject,
                Tags.empty(),
                "murmur.size.refusals",
                "Commands that this node refused with OOM",
                total -> total.own().refusals());
        String lookupsHelp = "Keys that reading commands looked up, by whether they existed";
        counter(
                subject,
                Tags.of("result", "hit"),
                "murmur.size.lookups",
                lookupsHelp,
                total -> total.own().hits());
        counter(
                subject,
                Tags.of("result", "miss"),
                "murmur.size.lookups",
                lookupsHelp,
                total -> total.own().misses());
        if (subject.hasLimit()) {
            gauge(
                    subject,
                    "murmur.size.limit.bytes",
                    "The setting size-max",
                    total -> total.limit().bytesMax());
            gauge(
                    subject,
                    "murmur.size.unevictable.bytes",
                    "Bytes in namespaces whose keys the limit never evicts",
                    Total::unevictableBytes);
            gauge(
                    subject,
                    "murmur.size.refusing",
                    "1 while the limit refuses commands that add data, else 0",
                    total -> total.isRefusing() ? 1 : 0);
        }
    }

    private void gauge(Subject subject, String name, String description, ToLongFunction<Total> value) {
        meters.add(Gauge.builder(name, this, metrics -> metrics.read(subject, value))
                .description(description)
                .tags(subject.tags())
                .register(registry));
    }

    private void counter(Subject subject, Tags more, String name, String description, ToLongFunction<Total> value) {
        meters.add(FunctionCounter.builder(name, this, metrics -> metrics.read(subject, value))
                .description(description)
                .tags(subject.tags().and(more))
                .register(registry));
    }

    private double read(Subject subject, ToLongFunction<Total> value) {
        Total total = totals.get(subject);
        return total == null ? 0 : value.applyAsLong(total);
    }
}
