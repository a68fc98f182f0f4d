package io.murmur.client;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.murmur.client.internal.routing.Link;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.internal.routing.Topology;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Reports the client's measurements to Micrometer. This class is loaded only if Micrometer is on the class path.
final class MicrometerMeters implements Meters {
    /// The tags of `murmur.client.commands`. On `murmur.client.calls`, they would split the series that existing
    /// queries read.
    private record Series(String command, String node, Outcome.Kind outcome) {}

    private final MeterRegistry registry;
    private final String clientName;
    private final Map<Series, CompletableFuture<Timer>> timersBySeries = new ConcurrentHashMap<>();
    private final Map<Outcome.Kind, Timer> timersByOutcome = new EnumMap<>(Outcome.Kind.class);
    private final Counter retries;
    private final Counter hits;
    private final Counter misses;

    /// Tags are passed as strings, because the Micrometer of Spring Boot 3 lacks the overloads that take `Tags`.
    private MicrometerMeters(MeterRegistry registry, String name) {
        this.registry = registry;
        this.clientName = name;
        for (Outcome.Kind kind : Outcome.Kind.values()) {
            timersByOutcome.put(
                    kind,
                    registry.timer(
                            "murmur.client.calls",
                            "client",
                            name,
                            "outcome",
                            kind.name().toLowerCase(Locale.ROOT)));
        }
        retries = registry.counter("murmur.client.retries", "client", name);
        hits = registry.counter("murmur.client.cache", "client", name, "result", "hit");
        misses = registry.counter("murmur.client.cache", "client", name, "result", "miss");
    }

    static Meters create(ClientSettings settings) {
        MeterRegistry registry =
                settings.registry instanceof MeterRegistry configured ? configured : Metrics.globalRegistry;
        return new MicrometerMeters(registry, settings.name);
    }

    @Override
    public void recordCall(Request request, Outcome outcome, List<Topology.Node> members, long durationNanos) {
        Objects.requireNonNull(timersByOutcome.get(outcome.kind())).record(durationNanos, TimeUnit.NANOSECONDS);
        Series series = new Series(commandOf(request), nodeOf(outcome.link(), members), outcome.kind());
        // Registering runs the application's filters and listeners, which must not block or fail the network thread.
        CompletableFuture<Void> unused = timersBySeries
                .computeIfAbsent(series, key -> CompletableFuture.supplyAsync(() -> register(key)))
                .thenAccept(timer -> timer.record(durationNanos, TimeUnit.NANOSECONDS));
        if (outcome.attempts() > 1) {
            retries.increment(outcome.attempts() - 1.0);
        }
    }

    /// Unknown commands share a tag, so that the number of series is bounded.
    private static String commandOf(Request request) {
        if (request.isTransaction()) {
            return "EXEC";
        }
        return request.command().isKnown() ? request.command().name() : "other";
    }

    /// Nodes are tagged by name, because a node can have a new address after each restart.
    private static String nodeOf(@Nullable Link link, List<Topology.Node> members) {
        if (link == null) {
            return "none";
        }
        for (Topology.Node member : members) {
            if (member.address().equals(link.address())) {
                return member.name();
            }
        }
        return "other";
    }

    private Timer register(Series series) {
        return Timer.builder("murmur.client.commands")
                .tag("client", clientName)
                .tag("command", series.command())
                .tag("node", series.node())
                .tag("outcome", series.outcome().name().toLowerCase(Locale.ROOT))
                .register(registry);
    }

    @Override
    public void recordCacheLookup(boolean isHit) {
        (isHit ? hits : misses).increment();
    }
}
