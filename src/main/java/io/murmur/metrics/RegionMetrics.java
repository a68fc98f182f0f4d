package io.murmur.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.murmur.server.http.status.LinkStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// Registers the meters of each link to another region. Thread-safe.
final class RegionMetrics {

    private final MeterRegistry registry;
    private final Supplier<List<LinkStatus>> source;
    private final List<Meter> meters = new ArrayList<>();
    private volatile Map<String, LinkStatus> links = Map.of();

    RegionMetrics(MeterRegistry registry, Supplier<List<LinkStatus>> source) {
        this.registry = registry;
        this.source = source;
    }

    /// Fetches the latest values, and registers the meters again if the links or their faults have changed. Must be
    /// called before each scrape.
    synchronized void refresh() {
        Map<String, LinkStatus> latest = new HashMap<>();
        source.get().forEach(link -> latest.put(link.name(), link));
        boolean haveChanged =
                !latest.keySet().equals(links.keySet()) || !faultsOf(latest).equals(faultsOf(links));
        links = latest;
        if (haveChanged) {
            meters.forEach(registry::remove);
            meters.clear();
            latest.keySet().forEach(this::register);
            faultsOf(latest)
                    .forEach(labels -> meters.add(Gauge.builder("murmur.link.fault", () -> 1)
                            .description("A reason why a link is down or degraded")
                            .tags(labels)
                            .register(registry)));
        }
    }

    private static Set<Tags> faultsOf(Map<String, LinkStatus> links) {
        return links.values().stream()
                .flatMap(link -> link.faults().stream()
                        .map(fault -> Tags.of(
                                "link", link.name(),
                                "direction", fault.direction(),
                                "cause", fault.cause(),
                                "member", Objects.requireNonNullElse(fault.node(), "all"))))
                .collect(Collectors.toSet());
    }

    private void register(String name) {
        gauge(
                "murmur.link.up",
                "Whether data crosses the link to a region both ways",
                name,
                link -> link.problem() == null ? 1 : 0);
        gauge(
                "murmur.link.catching.up",
                "Whether the link is catching up after a start or a cut",
                name,
                link -> LinkStatus.CATCHING_UP.equals(link.condition()) ? 1 : 0);
        gauge(
                "murmur.link.degraded",
                "Whether a node cannot use the link, or a link of a third region is missing",
                name,
                link -> LinkStatus.DEGRADED.equals(link.condition()) ? 1 : 0);
        gauge(
                "murmur.link.behind.seconds",
                "Age of the oldest write that the other region may lack",
                name,
                LinkStatus::behindSeconds);
        gauge(
                "murmur.link.clock.offset.seconds",
                "How far the other region's clock is ahead",
                name,
                LinkStatus::clockOffsetSeconds);
        gauge(
                "murmur.link.disk.full.seconds",
                "Estimated time until a cut fills this node's disk",
                name,
                link -> Objects.requireNonNullElse(link.diskFullSeconds(), Double.POSITIVE_INFINITY));
        counter("murmur.link.sent.bytes", "Bytes sent to another region", name, LinkStatus::sentBytes);
        counter(
                "murmur.link.uncompressed.bytes",
                "Bytes sent to another region, before compression",
                name,
                LinkStatus::uncompressedBytes);
    }

    private double valueOf(String name, ToDoubleFunction<LinkStatus> value) {
        LinkStatus link = links.get(name);
        return link == null ? 0 : value.applyAsDouble(link);
    }

    private void gauge(String meter, String description, String name, ToDoubleFunction<LinkStatus> value) {
        meters.add(Gauge.builder(meter, this, metrics -> metrics.valueOf(name, value))
                .description(description)
                .tag("link", name)
                .register(registry));
    }

    private void counter(String meter, String description, String name, ToDoubleFunction<LinkStatus> value) {
        meters.add(FunctionCounter.builder(meter, this, metrics -> metrics.valueOf(name, value))
                .description(description)
                .tag("link", name)
                .register(registry));
    }
}
