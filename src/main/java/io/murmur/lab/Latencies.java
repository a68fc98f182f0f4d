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
    private static final double KIND_PERCENT_MIN = 25;

    /// The latency that is counted for a failed command, as if it had timed out. Otherwise fast failures would
    /// improve the mean.
    private static final double FAILED_MILLIS = 5_000;

    private static final List<Double> PERCENTILES = List.of(0.0, 25.0, 50.0, 75.0, 90.0, 95.0, 98.0, 99.0, 99.5, 99.9);

    private final Testbed testbed;
    private final Protocol protocol;
    private final List<Recorded> all;
    /// The leader of each partition that the commands used.
    private final Map<Integer, Integer> leaders = new TreeMap<>();

    /// Runs a light load for `millis`, and looks up the leaders of the keys that it used.
    Latencies(Testbed testbed, Protocol protocol, long millis) throws IOException, InterruptedException {
        this.testbed = testbed;
        this.protocol = protocol;
        double readPercent = Math.clamp(testbed.mix().readPercent(), KIND_PERCENT_MIN, 100 - KIND_PERCENT_MIN);
        this.all = Load.light(testbed, protocol, testbed.mix().withReads(readPercent), TRACED_SHARE)
                .run(millis);
        for (String key :
                all.stream().flatMap(one -> one.item().keys().stream()).toList()) {
            if (!leaders.containsKey(partitionOf(key))) {
                leaders.put(partitionOf(key), testbed.leaderOf(protocol, key));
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
                ? testbed.network().locations().get(leaders.values().iterator().next())
                : null;
    }

    /// Returns the commands that were not traced. Tracing distorts the latency, because a traced transaction
    /// replies one round later.
    private Stream<Recorded> untraced() {
        return all.stream().filter(one -> one.delays() == null);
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
                .filter(one -> one.node() == location && one.isWrite() == isWrite)
                .mapToDouble(one -> one.isAcknowledged() ? one.millis() : FAILED_MILLIS)
                .average()
                .orElse(FAILED_MILLIS);
    }

    /// Returns the latency of the writes or the reads at one location, or null if none of them was acknowledged.
    LabResult.@Nullable Latency of(int location, boolean isWrite) {
        Predicate<Recorded> isWanted =
                one -> one.node() == location && one.isWrite() == isWrite && one.isAcknowledged();
        List<Recorded> untraced = untraced().filter(isWanted).toList();
        if (untraced.isEmpty()) {
            return null;
        }
        double median = quantile(untraced, Recorded::millis, 0.5);
        List<Recorded.Delays> traced = all.stream()
                .filter(isWanted)
                .map(Recorded::delays)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingDouble(one -> Math.abs(one.totalMillis() - median)))
                .toList();
        List<Recorded.Delays> middle = traced.subList(0, Math.ceilDiv(traced.size(), NEAREST_ONE_IN));
        return new LabResult.Latency(
                untraced.size(),
                median,
                quantile(untraced, Recorded::millis, 0.99),
                quantile(untraced, this::predicted, 0.5),
                mean(middle, Recorded.Delays::networkMillis),
                mean(middle, Recorded.Delays::processingMillis),
                mean(middle, Recorded.Delays::waitingMillis));
    }

    private double predicted(Recorded command) {
        List<Integer> ofKeys = command.item().keys().stream()
                .map(Latencies::partitionOf)
                .sorted()
                .map(partition -> Objects.requireNonNull(leaders.get(partition)))
                .toList();
        return new Prediction(testbed.network())
                .millis(
                        protocol,
                        command.isWrite(),
                        command.node(),
                        ofKeys,
                        testbed.replicasOf(command.item().key()));
    }

    /// Returns the write latency at each percentile for which there are enough samples.
    List<LabResult.Point> tail() {
        List<Recorded> writes =
                untraced().filter(one -> one.isWrite() && one.isAcknowledged()).toList();
        return PERCENTILES.stream()
                // Show a percentile only if at least one sample lies above it.
                .filter(percentile -> writes.size() * (100 - percentile) >= 100)
                .map(percentile ->
                        new LabResult.Point(percentile, quantile(writes, Recorded::millis, percentile / 100)))
                .toList();
    }

    private static double quantile(List<Recorded> commands, ToDoubleFunction<Recorded> millis, double share) {
        return Figures.round(Figures.quantile(commands.stream().mapToDouble(millis), share));
    }

    private static double mean(List<Recorded.Delays> delays, ToDoubleFunction<Recorded.Delays> part) {
        return Figures.round(delays.stream().mapToDouble(part).average().orElse(0));
    }
}
