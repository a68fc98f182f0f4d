package io.murmur.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import java.util.List;

/// Registers Micrometer's standard metrics for the JVM and the process. Their values are computed when they are read,
/// except that a listener counts the garbage collections.
final class JvmMetrics implements AutoCloseable {

    private final JvmGcMetrics gcMetrics = new JvmGcMetrics();

    JvmMetrics(MeterRegistry registry) {
        new JvmMemoryMetrics().bindTo(registry);
        // For buffer pools, only the number of used bytes is of interest. `jvm.gc.live.data.size` already has the heap
        // after a collection.
        for (String name : List.of("jvm.buffer.count", "jvm.buffer.total.capacity", "jvm.memory.used_after_last_gc")) {
            registry.find(name).meters().forEach(registry::remove);
        }
        gcMetrics.bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    /// Removes the garbage collection listener.
    @Override
    public void close() {
        gcMetrics.close();
    }
}
