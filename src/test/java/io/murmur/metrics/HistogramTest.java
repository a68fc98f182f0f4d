package io.murmur.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class HistogramTest {
    private static final long MINUTE = 60_000_000_000L;

    private long nanos = -MINUTE;
    private final Histogram histogram = new Histogram(() -> nanos);

    private String text() {
        HistogramText text = new HistogramText();
        histogram.addTo(text, "kind=\"get\"");
        return text.format("time_seconds", "The time");
    }

    private double maximum() {
        return PrometheusPage.parse(text()).sample("time_seconds_max", "time_seconds_max{kind=\"get\"}");
    }

    @Test
    void showsTheSameTextAsAMicrometerTimer() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Timer timer = Timer.builder("time")
                .description("The time")
                .tag("kind", "get")
                .serviceLevelObjectives(OperationMetrics.BUCKET_BOUNDS)
                .register(registry);
        for (long duration : new long[] {-1, 0, 100_000, 100_001, 3_000_000, 5_000_000_000L, 7_000_000_000L}) {
            timer.record(Duration.ofNanos(duration));
            histogram.record(duration);
        }
        assertEquals(registry.scrape(), text());
        registry.close();
    }

    @Test
    void forgetsAMaximumAfterThreeMinutes() {
        histogram.record(5_000_000_000L);
        nanos += 2 * MINUTE;
        histogram.record(1_000_000_000);
        assertEquals(5, maximum());
        nanos += MINUTE;
        assertEquals(1, maximum());
        nanos += 60 * MINUTE;
        assertEquals(0, maximum());
    }
}
