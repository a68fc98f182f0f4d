package io.murmur.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.ClusterDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Registers the ages of the last backup, of the restorable period and of the last rehearsal. An unknown age has no
/// series, so that an alert can tell a missing backup from an old one. Thread-safe.
final class BackupMetrics {

    private final MeterRegistry registry;
    private final Supplier<Backups> source;
    private final List<Gauge> gauges = new ArrayList<>();

    BackupMetrics(MeterRegistry registry, Supplier<Backups> source) {
        this.registry = registry;
        this.source = source;
    }

    /// Replaces the series with the current ones. Must be called before each scrape.
    synchronized void refresh() {
        gauges.forEach(registry::remove);
        gauges.clear();
        Backups backups = source.get();
        int feeds = backups.feeds().size();
        gauges.add(Gauge.builder("murmur.change.feeds", () -> feeds)
                .description("Namespaces that have a change feed")
                .register(registry));
        age(
                "murmur.backup.age",
                "Time since the last online backup of the cluster finished",
                backups.lastBackupAgeSeconds());
        age(
                "murmur.backup.rehearsal.age",
                "Time since the last successful rehearsal of a restore finished",
                backups.lastRehearsalAgeSeconds());
        ClusterDocument.Restorable period = backups.restorable();
        if (period != null) {
            age(
                    "murmur.backup.oldest.moment.age",
                    "Age of the oldest moment that the continuous backup can restore",
                    period.oldestAgeSeconds());
            age(
                    "murmur.backup.newest.moment.age",
                    "Age of the newest moment that the continuous backup can restore",
                    period.newestAgeSeconds());
        }
    }

    private void age(String name, String description, @Nullable Double seconds) {
        if (seconds != null) {
            gauges.add(Gauge.builder(name, () -> seconds)
                    .description(description)
                    .baseUnit("seconds")
                    .register(registry));
        }
    }
}
