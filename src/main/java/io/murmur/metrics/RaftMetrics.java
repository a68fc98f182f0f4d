package io.murmur.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.murmur.shard.raft.ElectionReason;
import io.murmur.shard.raft.RaftFigures;
import io.murmur.shard.raft.RaftStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/// Registers the metrics of `raft` namespaces. The metrics have labels for namespaces and nodes, but never for single
/// Raft groups. Thread-safe.
final class RaftMetrics {

    /// The label for the namespace. It is not called `namespace`, because Prometheus on Kubernetes already uses that
    /// label.
    private static final String NAMESPACE = "raft_namespace";
    private static final double NANOS_PER_SECOND = 1e9;

    private final MeterRegistry registry;
    private final RaftStatistics statistics;
    private final List<Meter> labelled = new ArrayList<>();
    /// The namespaces for which meters are registered, each with its followers.
    private Map<String, Set<String>> registered = Map.of();
    private volatile Map<String, RaftFigures> latest = Map.of();

    RaftMetrics(MeterRegistry registry, Bindings bindings, RaftStatistics statistics) {
        this.registry = registry;
        this.statistics = statistics;
        bindings.bytes("murmur.raft.log", "Size of the Raft log on disk", statistics::logBytes);
        bindings.gauge(
                "murmur.raft.paused",
                "1 while a full or corrupt disk pauses the replicas on this node, else 0",
                () -> statistics.view().isPaused() ? 1 : 0);
        Timer syncs = Timer.builder("murmur.raft.log.sync")
                .description("Time to write one record of the Raft log and sync it")
                .serviceLevelObjectives(OperationMetrics.BOUNDS)
                .register(registry);
        statistics.listenToSyncs(nanos -> syncs.record(nanos, TimeUnit.NANOSECONDS));
    }

    /// Fetches the latest statistics, and registers the meters again if the namespaces or followers have changed.
    /// Must be called before each scrape.
    synchronized void refresh() {
        latest = statistics.view().namespaces();
        Map<String, Set<String>> wanted = new TreeMap<>();
        latest.forEach((namespace, figures) ->
                wanted.put(namespace, figures.followers().keySet()));
        if (!wanted.equals(registered)) {
            labelled.forEach(registry::remove);
            labelled.clear();
            wanted.forEach((namespace, followers) -> {
                Series series = new Series(namespace, Tags.of(NAMESPACE, namespace));
                registerGroups(series);
                registerEvents(series);
                followers.forEach(follower -> registerLag(series.and("follower", follower), follower));
            });
            registered = wanted;
        }
    }

    /// The labels of a group of meters, and the namespace whose statistics these meters read.
    private record Series(String namespace, Tags tags) {

        Series and(String tag, String value) {
            return new Series(namespace, tags.and(tag, value));
        }
    }

    private void registerGroups(Series series) {
        gauge(series, "murmur.raft.groups", "Raft groups of the namespace in the cluster", RaftFigures::groups);
        gauge(
                series,
                "murmur.raft.groups.without.majority",
                "Groups with too few reachable replicas that have disk space",
                RaftFigures::withoutMajority);
        gauge(
                series,
                "murmur.raft.replicas",
                "Groups with a replica on this node",
                all -> all.local().replicas());
        gauge(
                series,
                "murmur.raft.leaders",
                "Groups that this node leads",
                all -> all.local().leaders());
        gauge(
                series,
                "murmur.raft.replicas.catching.up",
                "Replicas on this node that need a snapshot before they count for a majority",
                all -> all.local().catchingUp());
        gauge(
                series,
                "murmur.raft.term",
                "Highest term of the replicas on this node",
                all -> all.local().term());
        gauge(
                series,
                "murmur.raft.no.leader.seconds",
                "Longest time for which a replica on this node has been trying to elect a leader",
                all -> all.local().noLeaderNanos() / NANOS_PER_SECOND);
    }

    private void registerEvents(Series series) {
        counter(
                series,
                "murmur.raft.elections",
                "Elections that this node started",
                all -> all.counts().elections());
        for (ElectionReason reason : ElectionReason.values()) {
            counter(
                    series.and("reason", reason.label()),
                    "murmur.raft.leader.changes",
                    "Elections that this node won, by reason",
                    all -> all.counts().won().getOrDefault(reason, 0L));
        }
        counter(
                series,
                "murmur.raft.snapshots",
                "Snapshots that this node installed",
                all -> all.counts().snapshots());
        counter(
                series,
                "murmur.raft.snapshot.received.bytes",
                "Bytes of rows that this node received in snapshots",
                all -> all.counts().snapshotBytes());
    }

    private void registerLag(Series series, String follower) {
        gauge(
                series,
                "murmur.raft.follower.lag.entries",
                "Committed entries that a follower lacks, in all groups that this node leads",
                all -> lagOf(all, follower).entries());
        gauge(
                series,
                "murmur.raft.follower.lag.seconds",
                "Age of the oldest committed entry that a follower lacks",
                all -> lagOf(all, follower).nanos() / NANOS_PER_SECOND);
    }

    private static RaftFigures.Lag lagOf(RaftFigures figures, String follower) {
        return figures.followers().getOrDefault(follower, RaftFigures.Lag.NONE);
    }

    private void gauge(Series series, String name, String description, ToDoubleFunction<RaftFigures> value) {
        labelled.add(Gauge.builder(name, this, metrics -> metrics.read(series, value))
                .description(description)
                .tags(series.tags())
                .register(registry));
    }

    private void counter(Series series, String name, String description, ToDoubleFunction<RaftFigures> value) {
        labelled.add(FunctionCounter.builder(name, this, metrics -> metrics.read(series, value))
                .description(description)
                .tags(series.tags())
                .register(registry));
    }

    private double read(Series series, ToDoubleFunction<RaftFigures> value) {
        RaftFigures figures = latest.get(series.namespace());
        return figures == null ? 0 : value.applyAsDouble(figures);
    }
}
