package io.murmur.load.machine;

import io.murmur.load.bench.Builds;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.Round;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.raft.RaftTarget;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Readiness;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run warm-up`, which times starts and restarts of a `raft` cluster under load.
@Command(
        name = "load-tests/run warm-up",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures the time from the start of three raft nodes to 90 %% of their final rate, and the time"
                + " of a restart after a kill under load. Exits with 1 if a node does not return with its data.")
public final class WarmUp implements Callable<Integer> {

    private static final int CONNECTIONS = 50;
    private static final long SLICE_MILLIS = 1_000;
    private static final double SHARE = 0.9;
    private static final double GROWTH_MAX = 1.1;
    private static final int RESTART_SECONDS_MAX = 120;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final String MARKER = "marker";

    /// A part of the benchmark.
    enum Part {
        START,
        KILL_FOLLOWER,
        KILL_ALL;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final KeySpace space = new KeySpace(100_000, 100);

    @Option(names = "--parts", split = ",", description = "Some of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Part> parts = List.of();

    @Option(names = "--seconds", description = "Seconds of load after the start (default: ${DEFAULT-VALUE}).")
    private int seconds = 75;

    @Option(names = "--depth", description = "Requests in flight on each connection (default: ${DEFAULT-VALUE}).")
    private int depth = 16;

    @Option(names = "--rounds", description = "Kills of each kind (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--lead", description = "Seconds of writes before each kill (default: ${DEFAULT-VALUE}).")
    private double leadSeconds = 6;

    @Mixin
    private Builds builds = new Builds();

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/warm-up.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new WarmUp()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return builds.run(options, "Warm-up and restart", options.checked(this::conditions), this::measure);
    }

    private List<String> conditions() {
        if (seconds < Ramp.SLICES_MIN || depth < 1 || rounds < 1 || leadSeconds < 0) {
            throw new IllegalArgumentException("--seconds must be at least " + Ramp.SLICES_MIN
                    + ", --depth and --rounds positive, and --lead not negative");
        }
        return List.of(
                CONNECTIONS + " connections to the leader with " + depth + " requests in flight each, on "
                        + space.keys() + " keys; half of them are reads after the start, and none around a kill",
                "times count from the start of the processes; a node has restarted when it is ready and has returned a"
                        + " value that was written just before the kill");
    }

    private boolean measure(Path program, Path folder, List<String> report) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        try (RaftTarget target = new RaftTarget("raft", program, folder)) {
            if (has(Part.START)) {
                report.add(String.format(Locale.ROOT, "- all nodes serve after %.1f s", secondsSince(startNanos)));
                reportRamp(ramp(target, startNanos), report);
            }
            if (has(Part.KILL_FOLLOWER)) {
                report.add("- restart of a follower, while the load continues: "
                        + restarts(target, program, List.of(target.follower())));
            }
            if (has(Part.KILL_ALL)) {
                List<Integer> all =
                        IntStream.range(0, target.fleet().size()).boxed().toList();
                report.add("- restart of all nodes, after which the load stops: " + restarts(target, program, all));
            }
        }
        return true;
    }

    private boolean has(Part part) {
        return parts.isEmpty() || parts.contains(part);
    }

    private Ramp ramp(RaftTarget target, long startNanos) throws IOException, InterruptedException {
        InetSocketAddress leader = target.primary();
        List<Ramp.Slice> slices = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            Generator.Outcome outcome = slice(target, leader, 50);
            // A read finds no value until its key has been written.
            long replies = outcome.tally().done() + outcome.tally().missing();
            slices.add(new Ramp.Slice(secondsSince(startNanos), replies * 1e9 / outcome.nanos()));
        }
        return new Ramp(slices);
    }

    private static void reportRamp(Ramp ramp, List<String> report) {
        report.add(String.format(
                Locale.ROOT,
                "- half of the final rate after %.1f s, and 90 %% after %.1f s; the final rate is %,.0f a second%s",
                ramp.secondsTo(0.5),
                ramp.secondsTo(SHARE),
                ramp.finalPerSecond(),
                ramp.lastGrowth() > GROWTH_MAX ? ", and STILL RISES: raise --seconds" : ""));
        report.add(ramp.slices().stream()
                .map(slice -> String.format(Locale.ROOT, "%.0f", slice.perSecond() / 1_000))
                .collect(Collectors.joining(" ", "- thousands of requests in each second: ", "")));
    }

    private Generator.Outcome slice(RaftTarget target, InetSocketAddress leader, int readPercent)
            throws IOException, InterruptedException {
        Round round = new Round(
                List.of(leader),
                address -> target.codec(address, space),
                space,
                1,
                CONNECTIONS,
                depth,
                readPercent,
                0,
                0,
                SLICE_MILLIS,
                Round.Purpose.MEASURE);
        return new Generator(System.nanoTime()).run(round, RoundListener.NONE);
    }

    private String restarts(RaftTarget target, Path program, List<Integer> victims)
            throws IOException, InterruptedException {
        AdminClient admin =
                new AdminClient(target.fleet(), program, List.of(), List.of(), RESTART_SECONDS_MAX * 1_000L);
        SplittableRandom random = new SplittableRandom(1);
        double[] times = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            // The lead varies, so that the kill finds different amounts of log since the last checkpoint.
            times[round] = restart(target, admin, victims, leadSeconds * random.nextDouble(0.75, 1.25));
        }
        return IntStream.range(0, rounds)
                .mapToDouble(round -> times[round])
                .sorted()
                .mapToObj(time -> String.format(Locale.ROOT, "%.1f", time))
                .collect(Collectors.joining(", ", "", " s"));
    }

    private double restart(RaftTarget target, AdminClient admin, List<Integer> victims, double lead)
            throws IOException, InterruptedException {
        MurmurFleet fleet = target.fleet();
        InetSocketAddress leader = target.primary();
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Void> load = new FutureTask<>(() -> {
            while (!isOver.get()) {
                var _ = slice(target, leader, 0);
            }
            return null;
        });
        Thread.ofPlatform().daemon().start(load);
        double time;
        try {
            Pause.millis((long) (lead * 1_000));
            String value = Long.toString(System.nanoTime());
            try (RespClient client = new RespClient(leader, TIMEOUT_MILLIS)) {
                client.expect("OK", "SET", MARKER, value);
            }
            if (load.isDone()) {
                throw new IOException("the load ended before the kill: " + load.exceptionNow());
            }
            victims.parallelStream().forEach(fleet::kill);
            long startNanos = System.nanoTime();
            for (int node : victims) {
                fleet.start(node);
            }
            for (int node : victims) {
                admin.awaitReady(node);
                awaitMarker(target.plainAddress(node), value);
            }
            time = secondsSince(startNanos);
        } finally {
            isOver.set(true);
        }
        try {
            load.get();
        } catch (ExecutionException e) {
            // The load ends with a broken connection if its node was killed.
            if (victims.size() < fleet.size()) {
                throw new IOException("the load failed during the restart: " + e.getCause(), e);
            }
        }
        return time;
    }

    /// Retries until the node serves. Its first reply must be the right one.
    private static void awaitMarker(InetSocketAddress address, String value) throws IOException {
        List<String> replies = new ArrayList<>();
        Readiness.await("a restarted node", RESTART_SECONDS_MAX, List.of(), () -> {
            try (RespClient client = new RespClient(address, TIMEOUT_MILLIS)) {
                return replies.add(String.valueOf(client.call("GET", MARKER)));
            }
        });
        if (!replies.equals(List.of(value))) {
            throw new IOException("a restarted node returned " + replies + " instead of " + value);
        }
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
