package io.murmur.load.latency;

import io.murmur.load.bench.Builds;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.Round;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.generator.Tally;
import io.murmur.load.raft.RaftTarget;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Quiet;
import io.murmur.storage.faults.DiskFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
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
    private static final int READ_CONNECTIONS = 16;
    private static final int WRITE_CONNECTIONS = 50;
    private static final int WARM_UP_FACTOR = 4;
    private static final long LEAD_MILLIS = 300;
    private static final double QUIET_SECONDS_MAX = 10;

    private final KeySpace space = new KeySpace(100_000, 100);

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

    @Option(names = "--warm-up", description = "Seconds of warm-up (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 45;

    @Mixin
    private Builds builds = new Builds();

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/slow-disk.txt");

    /// The periods and the writes of one condition, over all rounds.
    private record Condition(Windows windows, Tally writes) {

        Condition() {
            this(new Windows(), new Tally());
        }

        long failedWrites() {
            return writes.refused() + writes.unanswered();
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
                        + " other keys at the leader; latency counts from the moment a request was due",
                "all requests of " + rounds + " interleaved rounds of " + seconds + " s");
    }

    private boolean measure(Path program, Path folder, List<String> report) throws IOException, InterruptedException {
        DiskFaults disks = new DiskFaults(Files.createDirectories(folder));
        // The path matches every file. It is set in all conditions, so that the library always costs the same.
        String normalDisk = "path=/";
        Condition alone = new Condition();
        Condition normal = new Condition();
        Condition slow = new Condition();
        List<SmallClient> readers;
        try (RaftTarget target = new RaftTarget("raft", program, folder, disks.environment(), "")) {
            disks.set(normalDisk);
            SmallClients.beside(
                    target,
                    false,
                    WARM_UP_FACTOR * readsPerSecond,
                    READ_CONNECTIONS,
                    () -> write(target, WARM_UP_FACTOR * writesPerSecond, warmUpSeconds, RoundListener.NONE));
            Quiet.await(target.pids(), QUIET_SECONDS_MAX);
            readers = SmallClients.beside(target, false, readsPerSecond, READ_CONNECTIONS, () -> {
                for (int round = 0; round < rounds; round++) {
                    Pause.millis(LEAD_MILLIS);
                    alone.windows().started();
                    Pause.millis((long) (seconds * 1_000));
                    alone.windows().ended();
                    normal.writes().add(write(target, writesPerSecond, seconds, normal.windows()));
                    disks.set(normalDisk + " sync_ms=" + delayMillis);
                    slow.writes().add(write(target, writesPerSecond, seconds, slow.windows()));
                    disks.set(normalDisk);
                }
            });
        }
        boolean areReadsFast = judgeReads(readers, alone, normal, slow, report);
        return judgeWrites(normal, slow, report) && areReadsFast;
    }

    private Tally write(RaftTarget target, int perSecond, double time, RoundListener watch)
            throws IOException, InterruptedException {
        Round round = new Round(
                List.of(target.primary()),
                address -> target.codec(address, space),
                space,
                1,
                WRITE_CONNECTIONS,
                1,
                0,
                perSecond,
                LEAD_MILLIS,
                Math.max(1, (long) (time * 1_000)),
                Round.Purpose.MEASURE);
        return new Generator(System.nanoTime()).run(round, watch).tally();
    }

    private static boolean judgeReads(
            List<SmallClient> readers, Condition alone, Condition normal, Condition slow, List<String> report) {
        report.add(
                "| p50 / p99 ms | without writes | with writes | with writes and the delay | limit of p99 | verdict |");
        report.add("|---|--:|--:|--:|--:|---|");
        boolean passes = true;
        for (SmallClient reader : readers) {
            Samples.Seen delayed = reader.seen(slow.windows().all());
            report.add("| " + reader.name() + " | "
                    + cell(reader.seen(alone.windows().all())) + " | "
                    + cell(reader.seen(normal.windows().all())) + " | " + cell(delayed) + " | " + LIMIT_MILLIS + " | "
                    + delayed.verdict(LIMIT_MILLIS) + " |");
            passes &= delayed.isWithin(LIMIT_MILLIS);
        }
        return passes;
    }

    /// The writes show that the delay was in effect.
    private boolean judgeWrites(Condition normal, Condition slow, List<String> report) {
        long failed = normal.failedWrites() + slow.failedWrites();
        String fault = failed > 0
                ? "NO RESULT: " + failed + " writes failed"
                : slow.writes().latencyMillis(1) < delayMillis ? "NO RESULT: writes were faster than the delay" : "";
        report.add("| SET at the leader | | " + cell(normal.writes()) + " | " + cell(slow.writes()) + " | | " + fault
                + " |");
        return fault.isEmpty();
    }

    private static String cell(Samples.Seen seen) {
        return (cell(seen.p50Millis(), seen.p99Millis()) + " " + seen.error()).strip();
    }

    private static String cell(Tally tally) {
        return cell(tally.latencyMillis(50), tally.latencyMillis(99));
    }

    private static String cell(double p50Millis, double p99Millis) {
        return String.format(Locale.ROOT, "%.2f / %.2f", p50Millis, p99Millis);
    }
}
