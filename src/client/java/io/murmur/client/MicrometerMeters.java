package io.murmur.client;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.murmur.client.internal.routing.Outcome;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// Reports the client's measurements to Micrometer. This class is loaded only if Micrometer is on the class path.
final class MicrometerMeters implements Meters {
    private final Map<Outcome.Kind, Timer> timersByOutcome = new EnumMap<>(Outcome.Kind.class);
    private final Counter retries;
    private final Counter hits;
    private final Counter misses;

    /// Tags are passed as strings, because the Micrometer of Spring Boot 3 lacks the overloads that take `Tags`.
    private MicrometerMeters(MeterRegistry registry, String name) {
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
    public void recordCall(Outcome outcome, long durationNanos) {
        Objects.requireNonNull(timersByOutcome.get(outcome.kind())).record(durationNanos, TimeUnit.NANOSECONDS);
        if (outcome.attempts() > 1) {
            retries.increment(outcome.attempts() - 1.0);
        }
    }

    @Override
    public void recordCacheLookup(boolean isHit) {
        (isHit ? hits : misses).increment();
    }
}
