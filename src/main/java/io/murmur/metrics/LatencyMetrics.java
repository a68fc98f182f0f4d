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

/// Where the time of operations goes: a histogram of each part for reads and for writes, and sums of each stage by
/// node. Safe to use from any thread; recording allocates next to nothing.
public final class LatencyMetrics {

    /// How often operations came through a stage of a node, and how long they were there in all.
    private static final class Tally {
        private final LongAdder count = new LongAdder();
        private final LongAdder nanos = new LongAdder();

        void add(long taken) {
            count.increment();
            nanos.add(taken);
        }
    }

    private final MeterRegistry registry;
    private final EnumMap<TimeKind, Timer> reads;
    private final EnumMap<TimeKind, Timer> writes;
    private final EnumMap<Stage, Map<NodeId, Tally>> stages = new EnumMap<>(Stage.class);
    private final Map<NodeId, String> names = new ConcurrentHashMap<>();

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
            timers.put(part, timer(kind, part));
        }
        return timers;
    }

    private Timer timer(String kind, TimeKind part) {
        return Timer.builder("murmur.delay")
                .description("Where the time of operations went, from the command to the delivery of its outcome")
                .tag("kind", kind)
                .tag("part", part.text())
                .serviceLevelObjectives(OperationMetrics.BOUNDS)
                .register(registry);
    }

    /// Says how a node is shown. One that is not named is shown by its id.
    public void name(NodeId node, String name) {
        names.put(node, name);
    }

    /// An operation was delivered.
    void record(OperationKind kind, List<Span> path) {
        EnumMap<TimeKind, Timer> timers = kind.isWrite() ? writes : reads;
        long network = 0;
        long waiting = 0;
        long processing = 0;
        for (Span span : path) {
            long nanos = span.nanos();
            tally(span).add(nanos);
            switch (span.stage().part()) {
                case NETWORK -> network += nanos;
                case WAITING -> waiting += nanos;
                case PROCESSING -> processing += nanos;
            }
        }
        record(timers, TimeKind.NETWORK, network);
        record(timers, TimeKind.WAITING, waiting);
        record(timers, TimeKind.PROCESSING, processing);
    }

    private static void record(EnumMap<TimeKind, Timer> timers, TimeKind part, long nanos) {
        Objects.requireNonNull(timers.get(part)).record(nanos, TimeUnit.NANOSECONDS);
    }

    private Tally tally(Span span) {
        Map<NodeId, Tally> nodes = Objects.requireNonNull(stages.get(span.stage()));
        Tally known = nodes.get(span.node());
        return known != null ? known : nodes.computeIfAbsent(span.node(), node -> newTally(span.stage(), node));
    }

    private Tally newTally(Stage stage, NodeId node) {
        Tally tally = new Tally();
        FunctionTimer.builder(
                        "murmur.delay.stage",
                        tally,
                        counted -> counted.count.sum(),
                        counted -> counted.nanos.sum(),
                        TimeUnit.NANOSECONDS)
                .description("Time on the critical path of operations, by stage and node")
                .tag("stage", stage.text())
                .tag("part", stage.part().text())
                .tag("node", names.getOrDefault(node, node.toString()))
                .register(registry);
        return tally;
    }
}
