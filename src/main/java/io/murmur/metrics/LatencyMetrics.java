package io.murmur.metrics;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.murmur.cluster.load.Tally;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.machine.trace.TimeKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Records where operations spend their time. Thread-safe; recording allocates almost no memory.
///
/// There is a histogram for each [TimeKind] (network, waiting and processing), separately for reads and writes. There
/// is also a total for each [Stage] on each node.
public final class LatencyMetrics {

    /// The number of times that operations passed through one stage on one node, and the total time that they spent
    /// there.
    private static final class StageTotals {
        private final NodeId node;

        // Only the holder of the lock writes, but a scrape reads without the lock.
        private final AtomicLong count = new AtomicLong();
        private final AtomicLong nanos = new AtomicLong();

        StageTotals(NodeId node) {
            this.node = node;
        }

        void add(long durationNanos, int times) {
            count.setOpaque(count.getPlain() + times);
            nanos.setOpaque(nanos.getPlain() + durationNanos * times);
        }
    }

    private final MeterRegistry registry;

    // The histograms and the totals of the stages are guarded by `this`.
    private final EnumMap<TimeKind, Histogram> reads = newHistograms();
    private final EnumMap<TimeKind, Histogram> writes = newHistograms();

    /// The totals of each stage, one for each node.
    private final EnumMap<Stage, List<StageTotals>> stages = new EnumMap<>(Stage.class);

    private final Map<NodeId, String> nodeNames = new ConcurrentHashMap<>();

    LatencyMetrics(MeterRegistry registry) {
        this.registry = registry;
        for (Stage stage : Stage.values()) {
            stages.put(stage, new ArrayList<>());
        }
    }

    private static EnumMap<TimeKind, Histogram> newHistograms() {
        EnumMap<TimeKind, Histogram> histograms = new EnumMap<>(TimeKind.class);
        for (TimeKind part : TimeKind.values()) {
            histograms.put(part, new Histogram(System::nanoTime));
        }
        return histograms;
    }

    /// Returns the histograms in the Prometheus text format. The registry has the totals of the stages.
    String histogramText() {
        HistogramText text = new HistogramText();
        synchronized (this) {
            reads.forEach((part, times) -> times.addTo(text, "kind=\"read\",part=\"" + part.text() + "\""));
            writes.forEach((part, times) -> times.addTo(text, "kind=\"write\",part=\"" + part.text() + "\""));
        }
        return text.format(
                "murmur_delay_seconds",
                "Time of operations by part, from reading the command to delivering the outcome");
    }

    /// Returns the time that all reads or all writes have spent in each part since the node started.
    synchronized Tally.Parts parts(boolean isWrite) {
        EnumMap<TimeKind, Histogram> histograms = isWrite ? writes : reads;
        Histogram network = Objects.requireNonNull(histograms.get(TimeKind.NETWORK));
        return new Tally.Parts(
                network.count(),
                network.sumMicros(),
                Objects.requireNonNull(histograms.get(TimeKind.PROCESSING)).sumMicros(),
                Objects.requireNonNull(histograms.get(TimeKind.WAITING)).sumMicros());
    }

    /// Sets the name that the label `node` has for a node. A node without a name is labelled with its id.
    public void name(NodeId node, String name) {
        nodeNames.put(node, name);
    }

    /// Records the critical path of an operation whose outcome has been delivered. The critical path is the
    /// sequence of spans that the client has actually waited for.
    void record(OperationKind kind, List<Span> path) {
        record(kind, path, 1);
    }

    /// Records `count` operations with the same path.
    synchronized void record(OperationKind kind, List<Span> path, int count) {
        EnumMap<TimeKind, Histogram> histograms = kind.isWrite() ? writes : reads;
        long networkNanos = 0;
        long waitingNanos = 0;
        long processingNanos = 0;
        for (Span span : path) {
            long nanos = span.nanos();
            totals(span).add(nanos, count);
            switch (span.stage().timeKind()) {
                case NETWORK -> networkNanos += nanos;
                case WAITING -> waitingNanos += nanos;
                case PROCESSING -> processingNanos += nanos;
            }
        }
        record(histograms, TimeKind.NETWORK, networkNanos, count);
        record(histograms, TimeKind.WAITING, waitingNanos, count);
        record(histograms, TimeKind.PROCESSING, processingNanos, count);
    }

    private static void record(EnumMap<TimeKind, Histogram> histograms, TimeKind part, long nanos, int count) {
        Objects.requireNonNull(histograms.get(part)).record(nanos, count);
    }

    private StageTotals totals(Span span) {
        List<StageTotals> nodes = Objects.requireNonNull(stages.get(span.stage()));
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).node.equals(span.node())) {
                return nodes.get(i);
            }
        }
        nodes.add(newTotals(span.stage(), span.node()));
        return nodes.getLast();
    }

    private StageTotals newTotals(Stage stage, NodeId node) {
        StageTotals totals = new StageTotals(node);
        FunctionTimer.builder(
                        "murmur.delay.stage",
                        totals,
                        stageTotals -> stageTotals.count.get(),
                        stageTotals -> stageTotals.nanos.get(),
                        TimeUnit.NANOSECONDS)
                .description("Time on the critical path of operations, by stage and node")
                .tag("stage", stage.text())
                .tag("part", stage.timeKind().text())
                .tag("node", nodeNames.getOrDefault(node, node.toString()))
                .register(registry);
        return totals;
    }
}
