package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.machine.Key;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Measures the latency of one protocol at low load, and compares it with the [Prediction].
final class Latencies {

    private static final double TRACED_SHARE = 0.3;

    /// The latency breakdown uses only one in this number of the traced commands: those nearest to the median.
    /// Other commands may have taken a different route.
    private static final int NEAREST_ONE_IN = 5;

    /// The minimum share of reads, and also of writes, so that both have enough samples.
    private static final double READ_OR_WRITE_PERCENT_MIN = 25;

    /// The latency that is counted for a failed command, as if it had timed out. Otherwise fast failures would
    /// improve the mean.
    private static final double FAILED_MILLIS = 5_000;

    private static final List<Double> PERCENTILES = List.of(0.0, 25.0, 50.0, 75.0, 90.0, 95.0, 98.0, 99.0, 99.5, 99.9);

    private final Testbed testbed;
    private final Protocol protocol;
    private final List<Recorded> samples;
    private final Prediction prediction;
    private final Leaders leaders;
    private final boolean haveLeadersMoved;

    /// Writes each key once, and then runs a light load for `millis`.
    Latencies(Testbed testbed, Protocol protocol, long millis) throws IOException, InterruptedException {
        this.testbed = testbed;
        this.protocol = protocol;
        double readPercent =
                Math.clamp(testbed.mix().readPercent(), READ_OR_WRITE_PERCENT_MIN, 100 - READ_OR_WRITE_PERCENT_MIN);
        this.prediction = new Prediction(testbed.network());
        Load load = Load.light(testbed, protocol, testbed.mix().withReads(readPercent), TRACED_SHARE);
        Leaders leadersBefore = Leaders.find(testbed, protocol);
        load.populateKeys();
        this.samples = load.run(millis);
        this.leaders = Leaders.find(testbed, protocol);
        this.haveLeadersMoved = !leaders.equals(leadersBefore);
    }

    private static int partitionOf(String key) {
        return Testbed.PARTITIONS.of(Key.of(key));
    }

    /// Returns the location of the leader for `raft`, or null for the other protocols, which have no single leader.
    @Nullable
    String leader() {
        return protocol == Protocol.RAFT
                ? testbed.network()
                        .locations()
                        .get(leaders.of(samples.getFirst().item().key()))
                : null;
    }

    /// Returns where the leaders were at the end of the measurement.
    List<LabResult.Leading> leaders() {
        return leaders.countIn(testbed.network());
    }

    boolean haveLeadersMoved() {
        return haveLeadersMoved;
    }

    /// Returns the commands that were not traced. Tracing distorts the latency, because a traced transaction
    /// replies one round later.
    private Stream<Recorded> untraced() {
        return samples.stream().filter(sample -> sample.delays() == null);
    }

    /// Returns the mean latency, weighted by the user's share of reads. All locations have the same weight.
    double meanMillis() {
        double reads = testbed.mix().readPercent() / 100;
        return Figures.round(IntStream.range(0, testbed.network().size())
                .mapToDouble(location -> reads * meanOf(location, false) + (1 - reads) * meanOf(location, true))
                .average()
                .orElseThrow());
    }

    private double meanOf(int location, boolean isWrite) {
        return untraced()
                .filter(sample -> sample.node() == location && sample.isWrite() == isWrite)
                .mapToDouble(sample -> sample.isAcknowledged() ? sample.latencyMillis() : FAILED_MILLIS)
                .average()
                .orElse(FAILED_MILLIS);
    }

    /// Returns the latency of the writes or the reads at one location, or null if none of them was acknowledged.
    LabResult.@Nullable Latency latencyAt(int location, boolean isWrite) {
        Predicate<Recorded> isSent = sample -> sample.node() == location && sample.isWrite() == isWrite;
        Predicate<Recorded> isWanted = isSent.and(Recorded::isAcknowledged);
        List<Recorded> untraced = untraced().filter(isWanted).toList();
        if (untraced.isEmpty()) {
            return null;
        }
        double median = quantile(untraced, Recorded::latencyMillis, 0.5);
        List<Recorded.Delays> traced = samples.stream()
                .filter(isWanted)
                .map(Recorded::delays)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingDouble(sample -> Math.abs(sample.totalMillis() - median)))
                .toList();
        List<Recorded.Delays> nearMedian = traced.subList(0, Math.ceilDiv(traced.size(), NEAREST_ONE_IN));
        return new LabResult.Latency(
                untraced.size(),
                samples.stream().filter(isSent.and(isWanted.negate())).count(),
                median,
                quantile(untraced, Recorded::latencyMillis, 0.99),
                prediction.lowerBoundMillis(protocol, location),
                quantile(untraced, this::predictedMillis, 0.5),
                mean(nearMedian, Recorded.Delays::networkMillis),
                mean(nearMedian, Recorded.Delays::processingMillis),
                mean(nearMedian, Recorded.Delays::waitingMillis));
    }

    private double predictedMillis(Recorded command) {
        List<Integer> keyLeaders = protocol.isLeaderless()
                ? List.of()
                : command.item().keys().stream()
                        .sorted(Comparator.comparingInt(Latencies::partitionOf))
                        .map(leaders::of)
                        .toList();
        return prediction.predictMillis(protocol, command.isWrite(), command.node(), keyLeaders);
    }

    /// Returns the write latency at each percentile for which there are enough samples.
    List<LabResult.Point> writePercentiles() {
        List<Recorded> writes = untraced()
                .filter(sample -> sample.isWrite() && sample.isAcknowledged())
                .toList();
        return PERCENTILES.stream()
                // Show a percentile only if at least one sample lies above it.
                .filter(percentile -> writes.size() * (100 - percentile) >= 100)
                .map(percentile ->
                        new LabResult.Point(percentile, quantile(writes, Recorded::latencyMillis, percentile / 100)))
                .toList();
    }

    static double quantile(List<Recorded> commands, ToDoubleFunction<Recorded> millis, double share) {
        return Figures.round(Figures.quantile(commands.stream().mapToDouble(millis), share));
    }

    private static double mean(List<Recorded.Delays> delays, ToDoubleFunction<Recorded.Delays> part) {
        return Figures.round(delays.stream().mapToDouble(part).average().orElse(0));
    }
}
