package io.murmur.load.latency;

import io.murmur.load.bench.Builds;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.raft.RaftTarget;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Quiet;
import io.murmur.storage.faults.DiskFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run slow-disk`, which checks that reads do not wait for the syncs of other keys' writes.
@Command(
        name = "load-tests/run slow-disk",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures reads of unchanged keys in a raft namespace: alone, beside writes, and beside writes"
                + " while every sync of every node is delayed. Exits with 1 if their p99 with the delay exceeds 1 ms."
                + " Needs gcc.")
public final class SlowDisk implements Callable<Integer> {

    private static final double LIMIT_MILLIS = 1;

    /// The path matches every file. It is set in all conditions, so that the library always costs the same.
    private static final String NORMAL_DISK = "path=/";

    private static final int READ_CONNECTIONS = 16;
    private static final int WRITE_CONNECTIONS = 50;
    private static final int WARM_UP_FACTOR = 4;
    private static final long LEAD_MILLIS = 300;
    private static final double QUIET_SECONDS_MAX = 10;

    /// The nodes are warm when their compilers together use less than this part of a core.
    private static final double WARM_COMPILER_CORES = 0.03;

    @Option(names = "--delay", description = "Milliseconds that are added to each sync (default: ${DEFAULT-VALUE}).")
    private int delayMillis = 2;

    @Option(names = "--reads", description = "Reads per second at each of two nodes (default: ${DEFAULT-VALUE}).")
    private int readsPerSecond = 500;

    @Option(names = "--writes", description = "Writes per second at the leader (default: ${DEFAULT-VALUE}).")
    private int writesPerSecond = 500;

    @Option(names = "--rounds", description = "Rounds of the three conditions (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--seconds", description = "Recorded seconds of a turn (default: ${DEFAULT-VALUE}).")
    private double seconds = 3;

    @Option(
            names = "--warm-up",
            description = "Seconds after which warm-up ends at the latest (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 150;

    @Mixin
    private Builds builds = new Builds();

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/slow-disk.txt");

    /// The periods of the three conditions and the writes, over all rounds.
    private record Periods(Windows alone, Windows normal, Windows slow, Samples writes) {

        Periods() {
            this(new Windows(), new Windows(), new Windows(), new Samples());
        }
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SlowDisk()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return builds.run(options, "Slow disk", options.checked(this::conditions), this::measure);
    }

    private List<String> conditions() {
        if (delayMillis < 1 || readsPerSecond < 1 || writesPerSecond < 1 || rounds < 1 || seconds <= 0) {
            throw new IllegalArgumentException("--delay, --reads, --writes, --rounds and --seconds must be positive");
        }
        return List.of(
                readsPerSecond + " reads a second at each of two nodes, and " + writesPerSecond + " writes a second of"
                        + " other keys at the leader; latency includes any wait for a free connection",
                "all requests of " + rounds + " interleaved rounds of " + seconds + " s");
    }

    private boolean measure(Path program, Path folder, List<String> report) throws IOException, InterruptedException {
        DiskFaults disks = new DiskFaults(Files.createDirectories(folder));
        try (RaftTarget target = new RaftTarget("raft", program, folder, disks.environment(), "")) {
            disks.set(NORMAL_DISK);
            long startNanos = System.nanoTime();
            warmUp(target, disks);
            double warmSeconds = Window.since(startNanos).seconds();
            Periods periods = new Periods();
            List<SmallClient> readers = new ArrayList<>();
            double compilerCores = CompilerCpu.coresDuring(
                    target.pids(), () -> readers.addAll(run(target, disks, 1, rounds, periods)));
            boolean areReadsFast = judgeReads(readers, periods, report);
            boolean areWritesValid = judgeWrites(periods, report);
            report.add(row("wake-up of a client's thread", readers.getFirst()::wakeUps, periods) + " | |");
            report.add(String.format(
                    Locale.ROOT,
                    "%nWarm-up took %.0f s. During the rounds, the nodes' compilers used %.2f cores.",
                    warmSeconds,
                    compilerCores));
            return areReadsFast && areWritesValid;
        }
    }

    /// Runs rounds at higher rates until the compilers have finished. The rounds include the delay, because the nodes
    /// then run other code.
    private void warmUp(RaftTarget target, DiskFaults disks) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        double cores = Double.POSITIVE_INFINITY;
        while (cores >= WARM_COMPILER_CORES && Window.since(startNanos).seconds() < warmUpSeconds) {
            cores = CompilerCpu.coresDuring(target.pids(), () -> run(target, disks, WARM_UP_FACTOR, 1, new Periods()));
            System.err.printf(Locale.ROOT, "warm-up: the compilers used %.2f cores%n", cores);
        }
        Quiet.await(target.pids(), QUIET_SECONDS_MAX);
    }

    /// Runs rounds of the three conditions at `factor` times the chosen rates, and returns the stopped readers.
    private List<SmallClient> run(RaftTarget target, DiskFaults disks, int factor, int roundCount, Periods periods)
            throws IOException, InterruptedException {
        return SmallClients.beside(target, false, factor * readsPerSecond, READ_CONNECTIONS, () -> {
            for (int round = 0; round < roundCount; round++) {
                recordTurn(periods.alone());
                try (SmallClient _ = new SmallClient(
                        "leader",
                        target.primary(),
                        SmallClient.Kind.SET_MANY,
                        factor * writesPerSecond,
                        WRITE_CONNECTIONS,
                        periods.writes())) {
                    recordTurn(periods.normal());
                    disks.set(NORMAL_DISK + " sync_ms=" + delayMillis);
                    recordTurn(periods.slow());
                }
                disks.set(NORMAL_DISK);
            }
        });
    }

    private void recordTurn(Windows windows) {
        Pause.millis(LEAD_MILLIS);
        windows.started();
        Pause.millis((long) (seconds * 1_000));
        windows.ended();
    }

    private static boolean judgeReads(List<SmallClient> readers, Periods periods, List<String> report) {
        report.add(
                "| p50 / p99 ms | without writes | with writes | with writes and the delay | limit of p99 | verdict |");
        report.add("|---|--:|--:|--:|--:|---|");
        boolean passes = true;
        for (SmallClient reader : readers) {
            Samples.Seen delayed = reader.seen(periods.slow().all());
            report.add(row(reader.name(), reader::seen, periods) + " " + LIMIT_MILLIS + " | "
                    + delayed.verdict(LIMIT_MILLIS) + " |");
            passes &= delayed.isWithin(LIMIT_MILLIS);
        }
        return passes;
    }

    /// The writes show that the delay was in effect.
    private boolean judgeWrites(Periods periods, List<String> report) {
        Samples writes = periods.writes();
        Samples.Seen normal = writes.in(periods.normal().all());
        Samples.Seen delayed = writes.in(periods.slow().all());
        boolean showDelay =
                100 * writes.countFasterThan(delayMillis, periods.slow().all()) < delayed.requests();
        String fault = !normal.isValid() || !delayed.isValid()
                ? "NO RESULT: writes failed"
                : showDelay ? "" : "NO RESULT: writes were faster than the delay";
        report.add("| SET at the leader | | " + cell(normal) + " | " + cell(delayed) + " | | " + fault + " |");
        return fault.isEmpty();
    }

    private static String row(String title, Function<List<Window>, Samples.Seen> seenIn, Periods periods) {
        return "| " + title + " | " + cell(seenIn.apply(periods.alone().all())) + " | "
                + cell(seenIn.apply(periods.normal().all())) + " | "
                + cell(seenIn.apply(periods.slow().all())) + " |";
    }

    private static String cell(Samples.Seen seen) {
        return String.format(Locale.ROOT, "%.2f / %.2f %s", seen.p50Millis(), seen.p99Millis(), seen.error())
                .strip();
    }
}
