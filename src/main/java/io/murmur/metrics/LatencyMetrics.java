package io.murmur.metrics;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.machine.trace.TimeKind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/// Records where operations spend their time. Thread-safe; recording allocates almost no memory.
///
/// There is a histogram for each [TimeKind] (network, waiting and processing), separately for reads and writes. There
/// is also a total for each [Stage] on each node.
public final class LatencyMetrics {

    /// The number of times that operations passed through one stage on one node, and the total time that they spent
    /// there.
    private static final class StageTotals {
        private final LongAdder count = new LongAdder();
        private final LongAdder nanos = new LongAdder();

        void add(long durationNanos) {
            count.increment();
            nanos.add(durationNanos);
        }
    }

    private final MeterRegistry registry;
    private final EnumMap<TimeKind, Timer> reads;
    private final EnumMap<TimeKind, Timer> writes;
    private final EnumMap<Stage, Map<NodeId, StageTotals>> stages = new EnumMap<>(Stage.class);
    private final Map<NodeId, String> nodeNames = new ConcurrentHashMap<>();

    LatencyMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.reads = timers("read");
        this.writes = timers("write");
        for (Stage stage : Stage.values()) {
            stages.put(stage, new ConcurrentHashMap<>());
        }
    }

    private EnumMap<TimeKind, Timer> timers(String kind) {
        EnumMap<TimeKind, Timer> timers = new EnumMap<>(TimeKind.class);
        for (TimeKind part : TimeKind.values()) {
            timers.put(part, newTimer(kind, part));
        }
        return timers;
    }

    private Timer newTimer(String kind, TimeKind part) {
        return Timer.builder("murmur.delay")
                .description("Time of operations by part, from reading the command to delivering the outcome")
                .tag("kind", kind)
                .tag("part", part.text())
                .serviceLevelObjectives(OperationMetrics.BUCKET_BOUNDS)
                .register(registry);
    }

    /// Sets the name that the label `node` has for a node. A node without a name is labelled with its id.
    public void name(NodeId node, String name) {
        nodeNames.put(node, name);
    }

    /// Records the critical path of an operation whose outcome has been delivered. The critical path is the
    /// sequence of spans that the client has actually waited for.
    void record(OperationKind kind, List<Span> path) {
        EnumMap<TimeKind, Timer> timers = kind.isWrite() ? writes : reads;
        long networkNanos = 0;
        long waitingNanos = 0;
        long processingNanos = 0;
        for (Span span : path) {
            long nanos = span.nanos();
            totals(span).add(nanos);
            switch (span.stage().timeKind()) {
                case NETWORK -> networkNanos += nanos;
                case WAITING -> waitingNanos += nanos;
                case PROCESSING -> processingNanos += nanos;
            }
        }
        record(timers, TimeKind.NETWORK, networkNanos);
        record(timers, TimeKind.WAITING, waitingNanos);
        record(timers, TimeKind.PROCESSING, processingNanos);
    }

    private static void record(EnumMap<TimeKind, Timer> timers, TimeKind part, long nanos) {
        Objects.requireNonNull(timers.get(part)).record(nanos, TimeUnit.NANOSECONDS);
    }

    private StageTotals totals(Span span) {
        Map<NodeId, StageTotals> nodes = Objects.requireNonNull(stages.get(span.stage()));
        // Try a plain lookup first, because the capturing lambda would be allocated on every call.
        StageTotals existing = nodes.get(span.node());
        return existing != null ? existing : nodes.computeIfAbsent(span.node(), node -> newTotals(span.stage(), node));
    }

    private StageTotals newTotals(Stage stage, NodeId node) {
        StageTotals totals = new StageTotals();
        FunctionTimer.builder(
                        "murmur.delay.stage",
                        totals,
                        stageTotals -> stageTotals.count.sum(),
                        stageTotals -> stageTotals.nanos.sum(),
                        TimeUnit.NANOSECONDS)
                .description("Time on the critical path of operations, by stage and node")
                .tag("stage", stage.text())
                .tag("part", stage.timeKind().text())
                .tag("node", nodeNames.getOrDefault(node, node.toString()))
                .register(registry);
        return totals;
    }
}
