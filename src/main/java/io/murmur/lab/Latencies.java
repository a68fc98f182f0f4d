package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.machine.Key;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
    /// The leader of each partition that the commands used.
    private final Map<Integer, Integer> leaderByPartition = new TreeMap<>();

    /// Runs a light load for `millis`, and looks up the leaders of the keys that it used.
    Latencies(Testbed testbed, Protocol protocol, long millis) throws IOException, InterruptedException {
        this.testbed = testbed;
        this.protocol = protocol;
        double readPercent =
                Math.clamp(testbed.mix().readPercent(), READ_OR_WRITE_PERCENT_MIN, 100 - READ_OR_WRITE_PERCENT_MIN);
        this.samples = Load.light(testbed, protocol, testbed.mix().withReads(readPercent), TRACED_SHARE)
                .run(millis);
        for (String key : samples.stream()
                .flatMap(sample -> sample.item().keys().stream())
                .toList()) {
            if (!leaderByPartition.containsKey(partitionOf(key))) {
                leaderByPartition.put(partitionOf(key), testbed.leaderOf(protocol, key));
            }
        }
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
                        .get(leaderByPartition.values().iterator().next())
                : null;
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
        Predicate<Recorded> isWanted =
                sample -> sample.node() == location && sample.isWrite() == isWrite && sample.isAcknowledged();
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
                median,
                quantile(untraced, Recorded::latencyMillis, 0.99),
                quantile(untraced, this::predictedMillis, 0.5),
                mean(nearMedian, Recorded.Delays::networkMillis),
                mean(nearMedian, Recorded.Delays::processingMillis),
                mean(nearMedian, Recorded.Delays::waitingMillis));
    }

    private double predictedMillis(Recorded command) {
        List<Integer> keyLeaders = command.item().keys().stream()
                .map(Latencies::partitionOf)
                .sorted()
                .map(partition -> Objects.requireNonNull(leaderByPartition.get(partition)))
                .toList();
        return new Prediction(testbed.network())
                .predictMillis(
                        protocol,
                        command.isWrite(),
                        command.node(),
                        keyLeaders,
                        testbed.replicasOf(command.item().key()));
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

    private static double quantile(List<Recorded> commands, ToDoubleFunction<Recorded> millis, double share) {
        return Figures.round(Figures.quantile(commands.stream().mapToDouble(millis), share));
    }

    private static double mean(List<Recorded.Delays> delays, ToDoubleFunction<Recorded.Delays> part) {
        return Figures.round(delays.stream().mapToDouble(part).average().orElse(0));
    }
}
