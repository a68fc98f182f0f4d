package io.murmur.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.murmur.cluster.load.DelayScale;
import io.murmur.cluster.load.Tally;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/// Records the durations of client operations by kind and result. Thread-safe; recording allocates no memory.
///
/// The histograms for successful operations exist from the start. The histogram for a kind of failure appears when that
/// failure first occurs, because most kinds never occur and would only make `/metrics` longer. The failure counters
/// are registered at startup, so that Prometheus's `rate` detects the first failure.
public final class OperationMetrics {

    /// The upper bounds of the buckets of all histograms. There are three for each power of ten, up to the longest
    /// client timeout.
    static final Duration[] BUCKET_BOUNDS =
            DelayScale.COARSE.boundsNanos().stream().map(Duration::ofNanos).toArray(Duration[]::new);

    private static final String NOT_APPLICABLE = "not_applicable";

    // The histograms are guarded by `this`.
    private final EnumMap<OperationKind, Histogram> successTimes = new EnumMap<>(OperationKind.class);
    private final EnumMap<OperationKind, Map<String, Histogram>> failureTimes = new EnumMap<>(OperationKind.class);

    private final EnumMap<Failure, Counter> failureCounters = new EnumMap<>(Failure.class);
    private final LongAdder inFlight = new LongAdder();

    OperationMetrics(MeterRegistry registry) {
        for (OperationKind kind : OperationKind.values()) {
            successTimes.put(kind, new Histogram(System::nanoTime));
            failureTimes.put(kind, new TreeMap<>());
        }
        for (Failure failure : Failure.values()) {
            Counter counter = Counter.builder("murmur.operations.failed")
                    .description("Operations of clients that failed, by reason")
                    .tag("reason", nameOf(failure))
                    .register(registry);
            failureCounters.put(failure, counter);
        }
        Gauge.builder("murmur.operations.in.flight", inFlight, LongAdder::sum)
                .description("Client operations in progress")
                .register(registry);
    }

    /// Returns the histograms in the Prometheus text format. The registry has the other metrics.
    String histogramText() {
        HistogramText text = new HistogramText();
        synchronized (this) {
            successTimes.forEach((kind, times) -> times.addTo(text, labelsOf(kind, "ok")));
            failureTimes.forEach(
                    (kind, byResult) -> byResult.forEach((result, times) -> times.addTo(text, labelsOf(kind, result))));
        }
        return text.format("murmur_operation_seconds", "Duration of client operations, from submission to the reply");
    }

    private static String labelsOf(OperationKind kind, String result) {
        return "kind=\"" + kind.label() + "\",result=\"" + result + "\"";
    }

    /// A region that still copies counts as `try_again`, like its reply. Each name costs a histogram for every kind
    /// of operation.
    private static String nameOf(Failure failure) {
        return (failure == Failure.COPYING ? Failure.TRY_AGAIN : failure).name().toLowerCase(Locale.ROOT);
    }

    /// Records that an operation has started.
    public void recordStart() {
        recordStart(1);
    }

    void recordStart(int count) {
        inFlight.add(count);
    }

    /// Records that an operation has finished.
    public void recordEnd(OperationKind kind, Outcome outcome, long durationNanos) {
        recordEnd(kind, outcome, durationNanos, 1);
    }

    synchronized void recordEnd(OperationKind kind, Outcome outcome, long durationNanos, int count) {
        inFlight.add(-count);
        if (outcome instanceof Outcome.Failed(Failure failure)) {
            getRequired(failureCounters, failure).increment(count);
            getRequired(failureTimes, kind)
                    .computeIfAbsent(resultOf(failure), _ -> new Histogram(System::nanoTime))
                    .record(durationNanos, count);
        } else {
            getRequired(successTimes, kind).record(durationNanos, count);
        }
    }

    /// Returns the label `result` for a failure. All failures in which the command does not fit the key's value share
    /// the label `not_applicable`.
    private static String resultOf(Failure failure) {
        return switch (failure) {
            case NO_SUCH_KEY, NOT_A_NUMBER, OUT_OF_RANGE, WRONG_TYPE, TOO_MANY_ELEMENTS -> NOT_APPLICABLE;
            default -> nameOf(failure);
        };
    }

    /// Looks up a key in a map that the constructor has filled for every enum constant.
    private static <K, V> V getRequired(Map<K, V> map, K key) {
        return Objects.requireNonNull(map.get(key));
    }

    /// Returns the number of operations in progress.
    public long inFlight() {
        return inFlight.sum();
    }

    /// Returns all reads or all writes since the node started. A command that does not fit its key's value is not
    /// counted as an error.
    synchronized Tally tally(boolean isWrite, Tally.Parts parts) {
        TreeMap<Integer, Long> buckets = new TreeMap<>();
        long errors = 0;
        for (OperationKind kind : OperationKind.values()) {
            if (kind.isWrite() != isWrite) {
                continue;
            }
            getRequired(successTimes, kind).addBucketsTo(buckets);
            for (Map.Entry<String, Histogram> failed :
                    getRequired(failureTimes, kind).entrySet()) {
                failed.getValue().addBucketsTo(buckets);
                errors += failed.getKey().equals(NOT_APPLICABLE)
                        ? 0
                        : failed.getValue().count();
            }
        }
        return new Tally(buckets, errors, parts);
    }

    /// Returns the number of successful reads since the node started.
    long reads() {
        return countSuccesses(false);
    }

    /// Returns the number of successful writes since the node started.
    long writes() {
        return countSuccesses(true);
    }

    private synchronized long countSuccesses(boolean isWrite) {
        long count = 0;
        for (Map.Entry<OperationKind, Histogram> entry : successTimes.entrySet()) {
            count += entry.getKey().isWrite() == isWrite ? entry.getValue().count() : 0;
        }
        return count;
    }
}
