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
    private static final String NAMESPACE_LABEL = "raft_namespace";
    private static final double NANOS_PER_SECOND = 1e9;

    private final MeterRegistry registry;
    private final RaftStatistics statistics;
    private final List<Meter> namespaceMeters = new ArrayList<>();
    /// The namespaces for which meters are registered, each with its followers.
    private Map<String, Set<String>> registered = Map.of();
    private volatile Map<String, RaftFigures> latestFigures = Map.of();

    RaftMetrics(MeterRegistry registry, Bindings bindings, RaftStatistics statistics) {
        this.registry = registry;
        this.statistics = statistics;
        bindings.bytesGauge("murmur.raft.log", "Size of the Raft log on disk", statistics::logBytes);
        bindings.gauge(
                "murmur.raft.paused",
                "1 while a full or corrupt disk pauses the replicas on this node, else 0",
                () -> statistics.view().isPaused() ? 1 : 0);
        bindings.counter(
                "murmur.raft.early.replies",
                "Early replies that this node delivered after its own sync",
                statistics::earlyReplies);
        bindings.counter(
                "murmur.raft.wrong.rows", "Replicas on this node whose rows were found wrong", statistics::wrongRows);
        bindings.gauge(
                "murmur.raft.differing.groups",
                "Groups whose replicas differ without a majority that can repair them",
                statistics::differingGroups);
        Timer syncs = Timer.builder("murmur.raft.log.sync")
                .description("Time to write one record of the Raft log and sync it")
                .serviceLevelObjectives(OperationMetrics.BUCKET_BOUNDS)
                .register(registry);
        statistics.listenToSyncs(nanos -> syncs.record(nanos, TimeUnit.NANOSECONDS));
    }

    /// Fetches the latest statistics, and registers the meters again if the namespaces or followers have changed.
    /// Must be called before each scrape.
    synchronized void refresh() {
        latestFigures = statistics.view().namespaces();
        Map<String, Set<String>> followersByNamespace = new TreeMap<>();
        latestFigures.forEach((namespace, figures) ->
                followersByNamespace.put(namespace, figures.followers().keySet()));
        if (!followersByNamespace.equals(registered)) {
            namespaceMeters.forEach(registry::remove);
            namespaceMeters.clear();
            followersByNamespace.forEach((namespace, followers) -> {
                Series series = new Series(namespace, Tags.of(NAMESPACE_LABEL, namespace));
                registerGroups(series);
                registerEvents(series);
                followers.forEach(follower -> registerLag(series.withTag("follower", follower), follower));
            });
            registered = followersByNamespace;
        }
    }

    /// The labels of a group of meters, and the namespace whose statistics these meters read.
    private record Series(String namespace, Tags tags) {

        Series withTag(String tag, String value) {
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
                figures -> figures.local().replicas());
        gauge(
                series,
                "murmur.raft.leaders",
                "Groups that this node leads",
                figures -> figures.local().leaders());
        gauge(
                series,
                "murmur.raft.replicas.catching.up",
                "Replicas on this node that need a snapshot before they count for a majority",
                figures -> figures.local().catchingUp());
        gauge(
                series,
                "murmur.raft.term",
                "Highest term of the replicas on this node",
                figures -> figures.local().term());
        gauge(
                series,
                "murmur.raft.no.leader.seconds",
                "Longest time for which a replica on this node has been trying to elect a leader",
                figures -> figures.local().noLeaderNanos() / NANOS_PER_SECOND);
    }

    private void registerEvents(Series series) {
        counter(
                series,
                "murmur.raft.elections",
                "Elections that this node started",
                figures -> figures.counts().elections());
        for (ElectionReason reason : ElectionReason.values()) {
            counter(
                    series.withTag("reason", reason.label()),
                    "murmur.raft.leader.changes",
                    "Elections that this node won, by reason",
                    figures -> figures.counts().won().getOrDefault(reason, 0L));
        }
        counter(
                series,
                "murmur.raft.snapshots",
                "Snapshots that this node installed",
                figures -> figures.counts().snapshots());
        counter(
                series,
                "murmur.raft.snapshot.received.bytes",
                "Bytes of rows that this node received in snapshots",
                figures -> figures.counts().snapshotBytes());
    }

    private void registerLag(Series series, String follower) {
        gauge(
                series,
                "murmur.raft.follower.lag.entries",
                "Committed entries that a follower lacks, in all groups that this node leads",
                figures -> lagOf(figures, follower).entries());
        gauge(
                series,
                "murmur.raft.follower.lag.seconds",
                "Age of the oldest committed entry that a follower lacks",
                figures -> lagOf(figures, follower).nanos() / NANOS_PER_SECOND);
    }

    private static RaftFigures.Lag lagOf(RaftFigures figures, String follower) {
        return figures.followers().getOrDefault(follower, RaftFigures.Lag.NONE);
    }

    private void gauge(Series series, String name, String description, ToDoubleFunction<RaftFigures> value) {
        namespaceMeters.add(Gauge.builder(name, this, metrics -> metrics.read(series, value))
                .description(description)
                .tags(series.tags())
                .register(registry));
    }

    private void counter(Series series, String name, String description, ToDoubleFunction<RaftFigures> value) {
        namespaceMeters.add(FunctionCounter.builder(name, this, metrics -> metrics.read(series, value))
                .description(description)
                .tags(series.tags())
                .register(registry));
    }

    private double read(Series series, ToDoubleFunction<RaftFigures> value) {
        RaftFigures figures = latestFigures.get(series.namespace());
        return figures == null ? 0 : value.applyAsDouble(figures);
    }
}
