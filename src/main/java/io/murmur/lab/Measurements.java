package io.murmur.lab;

import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.History;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.lab.proxy.DelayError;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import io.murmur.transport.wire.message.Audience;
import io.murmur.transport.wire.message.MessageKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Measures the throughput, cost, read freshness and latency of each protocol, and its behaviour under contention.
/// [Lab] runs these measurements before it injects faults.
final class Measurements {

    private static final List<Integer> READ_DELAYS_MILLIS = List.of(0, 5, 10, 20, 50, 100, 200, 400);
    private static final List<Double> CONTENTION_PERCENTS = List.of(0.0, 10.0, 50.0, 100.0);
    private static final double MILLIS_PER_SECOND = 1_000;

    /// The time to wait, in addition to two round trips, for the background work that follows a reply.
    private static final long SETTLE_MILLIS = 100;

    /// The messages, other than heartbeats, that nodes send even when no client is active. They do not count as the
    /// cost of a command.
    private static final Set<MessageKind> BACKGROUND_MESSAGES = EnumSet.of(
            MessageKind.GOSSIP_SUMMARY,
            MessageKind.GOSSIP_DIGEST,
            MessageKind.GOSSIP_DELTA,
            MessageKind.USERS_COMPARED,
            MessageKind.ANNOUNCED);

    /// The results of all measurements.
    ///
    /// @param areLeadersSettled whether the leaders reached the best locations, and stayed while latency was
    ///     measured
    record Results(
            List<LabResult.OfProtocol> protocols,
            List<LabResult.LocalRead> localReads,
            boolean areLeadersSettled,
            double proxyErrorMillis) {}

    /// The results of one protocol apart from its latency at low load.
    private record UnderLoad(
            FullLoad full,
            List<LabResult.Cost> costs,
            List<LabResult.Point> freshness,
            List<LabResult.Contended> contention) {}

    private final Testbed testbed;
    private final List<Protocol> protocols;
    private final Durations durations;
    private final Progress progress;
    private final int locations;

    Measurements(Testbed testbed, List<Protocol> protocols, Durations durations, Progress progress) {
        this.testbed = testbed;
        this.protocols = List.copyOf(protocols);
        this.durations = durations;
        this.progress = progress;
        this.locations = testbed.network().size();
    }

    /// Returns the number of progress steps that [#run] reports.
    static int stepCount(List<Protocol> protocols, boolean isLatencyOnly) {
        // Each protocol has a step for warm-up and latency. Placement has one, and so do the local reads of raft.
        int latencySteps = 2 * protocols.size() + 1 + (protocols.contains(Protocol.RAFT) ? 1 : 0);
        // Each protocol has a step for throughput and cost. Freshness and each level of contention have one for all.
        return latencySteps + (isLatencyOnly ? 0 : 2 * protocols.size() + 1 + CONTENTION_PERCENTS.size());
    }

    Results run(boolean isLatencyOnly) throws IOException, InterruptedException {
        for (Protocol protocol : protocols) {
            progress.beginStep("warming up " + protocol.displayName());
            Load.full(testbed, protocol).populateKeys();
            var _ = Load.full(testbed, protocol).run(durations.warmUpMillis());
        }
        progress.beginStep("waiting for the placement of leaders");
        boolean haveLeadersArrived = Leaders.awaitSettled(testbed, protocols);
        List<UnderLoad> underLoad = isLatencyOnly ? List.of() : measureUnderLoad();
        DelayError proxyError = testbed.cluster().proxy().delayError();
        proxyError.reset();
        List<LabResult.OfProtocol> results = new ArrayList<>();
        boolean haveLeadersMoved = false;
        for (Protocol protocol : protocols) {
            progress.beginStep("latency of " + protocol.displayName());
            Latencies latencies = new Latencies(testbed, protocol, durations.latencyMillis());
            haveLeadersMoved |= latencies.haveLeadersMoved();
            results.add(resultOf(protocol, latencies, isLatencyOnly ? null : underLoad.get(results.size())));
        }
        double proxyErrorMillis = Figures.round(proxyError.meanRoundTripMillis());
        List<LabResult.LocalRead> localReads = List.of();
        if (protocols.contains(Protocol.RAFT)) {
            progress.beginStep("local reads");
            localReads = new LocalReads(testbed).measure(durations.latencyMillis());
        }
        testbed.requireRunning();
        return new Results(results, localReads, haveLeadersArrived && !haveLeadersMoved, proxyErrorMillis);
    }

    private List<UnderLoad> measureUnderLoad() throws IOException, InterruptedException {
        List<FullLoad> fullLoads = new ArrayList<>();
        for (Protocol protocol : protocols) {
            progress.beginStep("throughput of " + protocol.displayName());
            // The leaders may have moved since the warm-up, and a new Paxos proposer needs an extra round for each key.
            Load.full(testbed, protocol).populateKeys();
            fullLoads.add(measureFullLoad(protocol));
        }
        List<List<LabResult.Cost>> costs = new ArrayList<>();
        for (Protocol protocol : protocols) {
            progress.beginStep("messages and syncs of " + protocol.displayName());
            costs.add(costs(protocol));
        }
        progress.beginStep("freshness of reads");
        List<List<LabResult.Point>> freshness = Parallel.map(protocols, this::freshness);
        List<List<LabResult.Contended>> levels = new ArrayList<>();
        for (double percent : CONTENTION_PERCENTS) {
            progress.beginStep("contention of " + Figures.formatExact(percent) + "%");
            levels.add(Parallel.map(protocols, protocol -> measureContention(protocol, percent)));
        }
        return IntStream.range(0, protocols.size())
                .mapToObj(i -> new UnderLoad(
                        fullLoads.get(i),
                        costs.get(i),
                        freshness.get(i),
                        levels.stream().map(level -> level.get(i)).toList()))
                .toList();
    }

    private LabResult.OfProtocol resultOf(Protocol protocol, Latencies latencies, @Nullable UnderLoad load) {
        List<LabResult.AtLocation> byLocation = IntStream.range(0, locations)
                .mapToObj(location -> new LabResult.AtLocation(
                        testbed.network().locations().get(location),
                        latencies.latencyAt(location, true),
                        latencies.latencyAt(location, false),
                        load == null ? null : load.full().locations().get(location),
                        load == null ? null : load.costs().get(location)))
                .toList();
        return new LabResult.OfProtocol(
                protocol,
                latencies.leader(),
                latencies.leaders(),
                latencies.meanMillis(),
                load == null ? 0 : load.full().cpuPercent(),
                byLocation,
                latencies.writePercentiles(),
                load == null ? List.of() : load.freshness(),
                load == null ? List.of() : load.contention());
    }

    private record FullLoad(double cpuPercent, List<LabResult.Throughput> locations) {}

    private FullLoad measureFullLoad(Protocol protocol) throws IOException, InterruptedException {
        List<Double> retriesBefore = Parallel.times(locations, node -> retries(protocol, node));
        long cpuBefore = testbed.cpuNanos();
        List<Recorded> commands = Load.full(testbed, protocol).run(durations.throughputMillis());
        long nanos = TimeUnit.MILLISECONDS.toNanos(durations.throughputMillis());
        double cpuPercent = Figures.percent(
                (double) (testbed.cpuNanos() - cpuBefore),
                (double) nanos * Runtime.getRuntime().availableProcessors());
        History history = new History(commands);
        List<LabResult.Throughput> throughputs = new ArrayList<>();
        for (int node = 0; node < locations; node++) {
            int location = node;
            List<Recorded> localCommands = commands.stream()
                    .filter(recorded -> recorded.node() == location)
                    .toList();
            List<Recorded> reads = localCommands.stream()
                    .filter(recorded -> !recorded.isWrite() && recorded.isAcknowledged())
                    .toList();
            double conflicts = protocol.isLeaderless()
                    ? count(reads, read -> read.values().size() > 1)
                    : retries(protocol, node) - retriesBefore.get(node);
            // Each connection is always busy, even while it waits for its last reply after the end of the run. So the
            // sum of the latencies gives the real duration.
            double seconds =
                    localCommands.stream().mapToDouble(Recorded::latencyMillis).sum()
                            / MILLIS_PER_SECOND
                            / testbed.mix().connections();
            throughputs.add(new LabResult.Throughput(
                    Figures.round(count(localCommands, Recorded::isAcknowledged) / seconds),
                    Figures.percent(count(reads, history::isStale), reads.size()),
                    Figures.percent(conflicts, localCommands.size()),
                    Figures.percent(
                            count(localCommands, recorded -> !recorded.isAcknowledged()), localCommands.size())));
        }
        return new FullLoad(Math.min(100, cpuPercent), throughputs);
    }

    /// Returns how often a node has retried a step because of a conflicting command on the same key.
    private double retries(Protocol protocol, int node) throws IOException, InterruptedException {
        return switch (protocol) {
            case PAXOS -> testbed.inspector().metric(node, "murmur_paxos_conflicts_total");
            case TWO_PHASE, THREE_PHASE ->
                testbed.inspector().metric(node, "murmur_transactions_total{outcome=\"retried\"}");
            case ACTIVE, PASSIVE, RAFT -> 0;
        };
    }

    private static double count(List<Recorded> commands, Predicate<Recorded> filter) {
        return commands.stream().filter(filter).count();
    }

    /// Measures the messages, bytes and syncs per command. Runs one location at a time, so that all traffic and all
    /// syncs belong to that location.
    private List<LabResult.Cost> costs(Protocol protocol) throws IOException, InterruptedException {
        List<LabResult.Cost> costs = new ArrayList<>();
        awaitBackgroundWork();
        for (int location = 0; location < locations; location++) {
            LongAdder messages = new LongAdder();
            LongAdder bytes = new LongAdder();
            long syncsBefore = totalSyncs();
            testbed.cluster().proxy().setObserver(transit -> {
                long commandMessages = transit.kinds().stream()
                        .filter(kind -> kind.audience() != Audience.ANYONE && !BACKGROUND_MESSAGES.contains(kind))
                        .count();
                messages.add(commandMessages);
                bytes.add(commandMessages == 0 ? 0 : transit.bytes());
            });
            double commands = Load.light(testbed, protocol, testbed.mix(), 0)
                    .run(List.of(location), durations.costMillis())
                    .size();
            awaitBackgroundWork();
            testbed.cluster().proxy().setObserver(_ -> {});
            costs.add(new LabResult.Cost(
                    Figures.round(messages.sum() / commands),
                    Figures.round(bytes.sum() / commands),
                    Figures.round((totalSyncs() - syncsBefore) / commands)));
        }
        return costs;
    }

    private void awaitBackgroundWork() throws InterruptedException {
        Pause.millis(SETTLE_MILLIS + Math.round(2 * testbed.network().longestRoundTrip()));
    }

    private long totalSyncs() throws IOException, InterruptedException {
        return Parallel.times(
                        locations,
                        node -> testbed.inspector()
                                .status(node, false)
                                .storage()
                                .syncs())
                .stream()
                .reduce(0L, Long::sum);
    }

    /// Measures how soon a write becomes visible. Writes at each location, and reads at each other location after
    /// increasing delays.
    private List<LabResult.Point> freshness(Protocol protocol) throws IOException, InterruptedException {
        int pairs = locations * (locations - 1);
        List<Map<Integer, Boolean>> seen = Parallel.times(2 * pairs, number -> {
            int writer = number % locations;
            // Go through all ordered pairs of different locations, twice.
            int reader = (writer + 1 + number % pairs / locations) % locations;
            return visibilityByDelay(testbed.item(protocol, "fresh", number), writer, reader);
        });
        List<LabResult.Point> points = new ArrayList<>();
        for (int millis : READ_DELAYS_MILLIS) {
            List<Boolean> reads = seen.stream()
                    .map(ages -> ages.get(millis))
                    .filter(Objects::nonNull)
                    .toList();
            if (!reads.isEmpty()) {
                points.add(
                        new LabResult.Point(millis, Figures.percent(Collections.frequency(reads, true), reads.size())));
            }
        }
        return points;
    }

    /// Returns, for each delay in milliseconds, whether a read after that delay saw the write. A delay is left out
    /// if its write or read failed, because a failure says nothing about staleness.
    private Map<Integer, Boolean> visibilityByDelay(Item item, int writerLocation, int readerLocation)
            throws IOException, InterruptedException {
        Map<Integer, Boolean> seen = new HashMap<>();
        try (Client writer = testbed.client(writerLocation);
                Client reader = testbed.client(readerLocation)) {
            reader.ping();
            for (int millis : READ_DELAYS_MILLIS) {
                Recorded write = writer.write(item, testbed.nextValue());
                Pause.until(write.endNanos() + TimeUnit.MILLISECONDS.toNanos(millis));
                Recorded read = reader.read(item);
                if (write.isAcknowledged() && read.isAcknowledged()) {
                    seen.put(millis, read.values().containsAll(write.values()));
                }
            }
        }
        return seen;
    }

    /// Measures one protocol with `percent` of the commands on the hot key. All protocols are measured at the same
    /// time.
    private LabResult.Contended measureContention(Protocol protocol, double percent)
            throws IOException, InterruptedException {
        Mix mix = testbed.mix().withContention(percent);
        List<Recorded> commands = Load.light(testbed, protocol, mix, 0).run(durations.contentionMillis());
        return new LabResult.Contended(
                percent,
                Figures.round(commands.stream()
                        .mapToDouble(Recorded::latencyMillis)
                        .average()
                        .orElse(0)),
                Figures.percent(count(commands, recorded -> !recorded.isAcknowledged()), commands.size()));
    }
}
