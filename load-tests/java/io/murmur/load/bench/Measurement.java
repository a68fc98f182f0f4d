package io.murmur.load.bench;

import io.murmur.load.generator.Tally;
import io.murmur.load.meter.ClusterEffort;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// The result of one round. CPU time is in microseconds of one core.
///
/// @param serverMicros the CPU time of the store's processes, or 0 if they are unknown
/// @param ownMicros the CPU time of the load generator
/// @param machineMicros the CPU time of the whole machine
/// @param sent the requests that were sent during the round, whatever their result
/// @param refused the failed requests that got an error reply
/// @param memoryMib the highest resident memory of any server at the end
/// @param effort the work that the servers did during the round
public record Measurement(
        double perSecond,
        double p50Millis,
        double p99Millis,
        double p999Millis,
        double maxMillis,
        long operations,
        long failures,
        long nanos,
        long serverMicros,
        long ownMicros,
        long machineMicros,
        long sent,
        long refused,
        long memoryMib,
        ClusterEffort effort,
        BusiestThread busiestThread) {

    private static final double NANOS_PER_MICRO = 1_000;

    public static Measurement of(Tally tally, long nanos, Meter meter) {
        return new Measurement(
                tally.done() * 1e9 / nanos,
                tally.latencyMillis(50),
                tally.latencyMillis(99),
                tally.latencyMillis(99.9),
                tally.latencyMillis(100),
                tally.done(),
                tally.refused() + tally.missing() + tally.unanswered(),
                nanos,
                meter.serverMicros(),
                meter.ownMicros(),
                meter.machineMicros(),
                tally.sent(),
                tally.refused(),
                meter.memoryMib(),
                meter.effort(),
                meter.busiestThread());
    }

    public double serverMicrosPerOperation() {
        return (double) serverMicros / Math.max(1, operations);
    }

    /// Returns the number of cores that the load generator kept busy.
    public double ownCores() {
        return ownMicros * NANOS_PER_MICRO / nanos;
    }

    /// Returns the number of cores that the store's processes kept busy.
    public double serverCores() {
        return serverMicros * NANOS_PER_MICRO / nanos;
    }

    /// Returns the number of cores that other processes kept busy, including the stores that wait for their turn.
    public double otherCores() {
        return Math.max(0, (machineMicros - serverMicros - ownMicros) * NANOS_PER_MICRO / nanos);
    }

    /// Returns the median of one figure. For an even number of rounds, that is the mean of the middle two.
    public static double median(List<Measurement> rounds, ToDoubleFunction<Measurement> figure) {
        double[] sorted = rounds.stream().mapToDouble(figure).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
