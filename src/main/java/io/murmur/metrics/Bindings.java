package io.murmur.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Registers Micrometer meters whose values are read from suppliers.
///
/// Micrometer holds only a weak reference to the object behind a meter. This class therefore keeps a strong reference
/// to the object for as long as the registry exists.
final class Bindings {

    /// The name and value of a metric label.
    record Tag(String name, String value) {}

    private final MeterRegistry registry;
    private final List<Object> retained = new ArrayList<>();

    Bindings(MeterRegistry registry) {
        this.registry = registry;
    }

    void gauge(String name, String description, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble).description(description).register(registry);
    }

    void gauge(String name, String description, Tag tag, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble)
                .description(description)
                .tag(tag.name(), tag.value())
                .register(registry);
    }

    void bytesGauge(String name, String description, LongSupplier value) {
        Gauge.builder(name, value::getAsLong)
                .description(description)
                .baseUnit("bytes")
                .register(registry);
    }

    void secondsGauge(String name, String description, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble)
                .description(description)
                .baseUnit("seconds")
                .register(registry);
    }

    void counter(String name, String description, LongSupplier value) {
        counter(name, description, null, null, value);
    }

    void bytesCounter(String name, String description, LongSupplier value) {
        counter(name, description, "bytes", null, value);
    }

    void counter(String name, String description, Tag tag, LongSupplier value) {
        counter(name, description, null, tag, value);
    }

    private void counter(
            String name, String description, @Nullable String unit, @Nullable Tag tag, LongSupplier value) {
        FunctionCounter.Builder<LongSupplier> builder = FunctionCounter.builder(
                        name, retain(value), LongSupplier::getAsLong)
                .description(description)
                .baseUnit(unit);
        if (tag != null) {
            builder.tag(tag.name(), tag.value());
        }
        builder.register(registry);
    }

    void timer(String name, String description, LongSupplier count, LongSupplier totalNanos) {
        FunctionTimer.builder(
                        name, retain(count), LongSupplier::getAsLong, _ -> totalNanos.getAsLong(), TimeUnit.NANOSECONDS)
                .description(description)
                .register(registry);
    }

    private synchronized <T> T retain(T source) {
        retained.add(source);
        return source;
    }
}
