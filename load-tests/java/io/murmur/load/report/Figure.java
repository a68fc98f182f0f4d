package io.murmur.load.report;

import io.murmur.load.bench.Measurement;
import io.murmur.load.report.Curve.Step;
import java.util.function.ToDoubleBiFunction;

/// A quantity that a curve can show.
///
/// @param value computes the quantity, or NaN if the store does not report it
record Figure(String title, String unit, boolean isLogarithmic, ToDoubleBiFunction<Step, Measurement> value) {

    static final Figure THROUGHPUT =
            new Figure("Throughput", "operations per second", true, (_, round) -> round.perSecond());
    static final Figure BYTES = new Figure(
            "Bytes of values", "MiB per second", true, (step, round) -> round.perSecond() * step.x() / (1 << 20));
    static final Figure P50 = new Figure("Latency, median", "ms", true, (_, round) -> round.p50Millis());
    static final Figure P99 = new Figure("Latency, p99", "ms", true, (_, round) -> round.p99Millis());
    static final Figure P999 = new Figure("Latency, p99.9", "ms", true, (_, round) -> round.p999Millis());
    static final Figure CPU = new Figure(
            "CPU time of all nodes", "µs per operation", true, (_, round) -> round.serverMicrosPerOperation());

    static final Figure GOODPUT =
            new Figure("Goodput", "successful writes per second", false, (_, round) -> round.perSecond());
    static final Figure SENT =
            new Figure("What was sent", "requests per second", false, (_, round) -> perSecond(round.sent(), round));
    static final Figure FAILED = new Figure(
            "Rejected or without a reply", "per second", false, (_, round) -> perSecond(round.failures(), round));
    static final Figure MEMORY =
            new Figure("Highest memory use of any node", "MiB resident", false, (_, round) -> round.memoryMib());

    static final Figure SYNCS = new Figure(
            "Syncs, all nodes",
            "per write",
            true,
            (_, round) -> perWrite(round.effort().syncs(), round));
    static final Figure FRAMES = new Figure(
            "Frames between nodes",
            "per write",
            true,
            (_, round) -> perWrite(round.effort().frames(), round));
    static final Figure TRAFFIC = new Figure(
            "Bytes between nodes",
            "per write",
            true,
            (_, round) -> perWrite(round.effort().bytes(), round));

    private static double perSecond(long count, Measurement round) {
        return count * 1e9 / round.nanos();
    }

    private static double perWrite(double count, Measurement round) {
        return count / Math.max(1, round.operations());
    }

    Chart.Axis axis() {
        return new Chart.Axis(unit, isLogarithmic, false);
    }

    double of(Step step, Measurement round) {
        return value.applyAsDouble(step, round);
    }
}
