package io.murmur.load.large;

import io.murmur.load.bench.CheckedKeys;
import io.murmur.load.bench.Machine;
import io.murmur.load.bench.Measurement;
import io.murmur.load.bench.Meter;
import io.murmur.load.bench.Results;
import io.murmur.load.bench.Turns;
import io.murmur.load.codec.CheckedValues;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.generator.Generator;
import io.murmur.load.meter.ClusterEffort;
import io.murmur.load.storage.Usage;
import io.murmur.load.target.KvrocksTarget;
import io.murmur.load.target.Quiet;
import io.murmur.load.target.RaftTarget;
import io.murmur.load.target.RedisTarget;
import io.murmur.load.target.Target;
import io.murmur.load.target.Targets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run large-data`, which measures stores whose data is larger than their caches.
@Command(
        name = "load-tests/run large-data",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures uniform and skewed reads and writes of many keys in a raft namespace, beside Apache"
                + " Kvrocks or else redis-server. Exits with 1 if a request fails, or if a node reaches 512 MiB or"
                + " grows by more than a fifth between a tenth of the keys and all of them.")
public final class LargeData implements Callable<Integer> {

    private static final int KEYS_MIN = 100;
    private static final double PEER_WARM_UP_SECONDS = 0.5;
    private static final double QUIET_AFTER_LOAD_SECONDS = 60;
    private static final double QUIET_AFTER_TURN_SECONDS = 3;

    @Option(names = "--keys", description = "Number of keys (default: ${DEFAULT-VALUE}).")
    private int keys = 10_000_000;

    @Option(names = "--rounds", description = "Measured rounds with all keys (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--seconds", description = "Recorded seconds of a round (default: ${DEFAULT-VALUE}).")
    private double seconds = 3;

    @Option(names = "--warm-up", description = "Seconds of warm-up for Murmur (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 30;

    @Option(
            names = "--connections",
            description = "Number of connections, each with one request in flight (default: ${DEFAULT-VALUE}).")
    private int connections = 200;

    @Option(
            names = "--kvrocks",
            defaultValue = "${env:KVROCKS}",
            description = "The Kvrocks program (default: the variable KVROCKS, or kvrocks on the PATH).")
    private @Nullable String kvrocks;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/large-data.txt");

    private final LargeReport report = new LargeReport();
    private final Map<Integer, CheckedKeys> keysByCount = new HashMap<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new LargeData()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        int firstKeys = options.checked(this::firstKeys);
        Path folder = options.newFolder().toAbsolutePath();
        report.add("# Large data\n");
        report.add("- " + Machine.description());
        report.add("- " + Machine.disk(folder));
        Callable<Target> murmur = () -> new RaftTarget("raft", options.program(), folder.resolve("raft"));
        try (Targets targets = new Targets(List.of(murmur, peer(folder)))) {
            run(targets.all(), firstKeys, folder);
        }
        options.writeReport(report.lines());
        return report.passes() ? 0 : 1;
    }

    private int firstKeys() {
        if (keys < KEYS_MIN || rounds < 1 || seconds < 0.001 || warmUpSeconds < 0 || connections < 1) {
            throw new IllegalArgumentException("--keys must be at least " + KEYS_MIN
                    + ", --rounds, --seconds and --connections positive, and --warm-up not negative");
        }
        return keys / 10;
    }

    private Callable<Target> peer(Path folder) throws IOException {
        String program = Objects.requireNonNullElse(kvrocks, "kvrocks");
        try {
            report.add("- peer: " + Machine.version(program));
            return () -> new KvrocksTarget(program, folder.resolve("kvrocks"));
        } catch (IOException e) {
            if (kvrocks != null) {
                throw e;
            }
            report.add("- peer: " + Machine.version("redis-server") + ", because Kvrocks is not installed. Redis"
                    + " keeps all data in memory, and this test sends no WAIT");
            return () -> new RedisTarget(folder.resolve("redis"));
        }
    }

    private void run(List<Target> targets, int firstKeys, Path folder) throws IOException, InterruptedException {
        targets.forEach(target -> report.add("- " + target.name() + ": " + target.description()));
        report.add("- not comparable: the peer acknowledges a write before a replica has it, reads without asking"
                + " a replica, and does not fail over by itself");
        report.add("- incompressible values of " + CheckedValues.VALUE_BYTES + " bytes, verified by every read; "
                + connections + " connections to the leader or primary; skewed is Zipf 0.99; medians of interleaved"
                + " rounds of " + seconds + " s; CPU of all three servers");
        Target murmur = targets.getFirst();
        Target peer = targets.getLast();
        List<Long> pids =
                targets.stream().flatMap(target -> target.pids().stream()).toList();

        load(targets, 0, firstKeys);
        Zipf firstZipf = new Zipf(firstKeys);
        Turns.each(2, List.of(Access.values()), targets, (access, target, _) -> {
            double time = target.equals(murmur) ? warmUpSeconds / 2 / Access.values().length : PEER_WARM_UP_SECONDS;
            turn(target, access, firstKeys, firstZipf, time);
        });
        measure(targets, firstKeys, 1);
        List<Long> murmurFirst = peaksMib(murmur);
        List<Long> peerFirst = peaksMib(peer);

        load(targets, firstKeys, keys);
        long readBefore = Usage.diskBytes(pids, "read_bytes");
        measure(targets, keys, rounds);
        long readMib = (Usage.diskBytes(pids, "read_bytes") - readBefore) >> 20;

        report.add("\n## Peak resident memory\n");
        report.add(String.format(Locale.ROOT, "| | MiB with %,d keys | MiB with %,d keys | ratio |", firstKeys, keys));
        report.add("|---|--:|--:|--:|");
        report.memory(murmur.name(), murmurFirst, peaksMib(murmur), true);
        report.memory(peer.name(), peerFirst, peaksMib(peer), false);
        report.add("");
        report.pageCache(Usage.diskMib(folder), Machine.availableMib(), readMib);
    }

    private void load(List<Target> targets, int from, int until) throws IOException {
        report.add(String.format(Locale.ROOT, "\n## %,d keys\n", until));
        for (Target target : targets) {
            String loaded = checkedKeys(until).load(target, from, System.err::println);
            System.err.println(loaded);
            report.add("- " + loaded);
            Quiet.await(target.pids(), QUIET_AFTER_LOAD_SECONDS);
        }
    }

    private void measure(List<Target> targets, int count, int times) throws IOException, InterruptedException {
        Zipf zipf = new Zipf(count);
        Results<Access> results = new Results<>();
        Turns.each(times, List.of(Access.values()), targets, (access, target, _) -> {
            results.add(access, target.name(), turn(target, access, count, zipf, seconds));
            Quiet.await(target.pids(), QUIET_AFTER_TURN_SECONDS);
        });
        report.throughput(results, targets.stream().map(Target::name).toList());
    }

    private Measurement turn(Target target, Access access, int count, Zipf zipf, double time)
            throws IOException, InterruptedException {
        LongUnaryOperator choice = access.isSkewed() ? _ -> zipf.nextKey() : LongUnaryOperator.identity();
        Meter meter = new Meter(target.pids(), () -> ClusterEffort.UNKNOWN);
        Generator.Outcome outcome = checkedKeys(count).run(target, choice, access.isRead() ? 100 : 0, time, meter);
        Measurement measurement = Measurement.of(outcome.tally(), outcome.nanos(), meter);
        System.err.printf(
                Locale.ROOT,
                "%-8s %-14s %,9.0f/s  p99 %7.2f ms  %,5d MiB  failed %d %s%n",
                target.name(),
                access.title(),
                measurement.perSecond(),
                measurement.p99Millis(),
                measurement.memoryMib(),
                measurement.failures(),
                outcome.tally().refusal());
        return measurement;
    }

    private CheckedKeys checkedKeys(int count) {
        return keysByCount.computeIfAbsent(count, _ -> new CheckedKeys(count, connections));
    }

    private static List<Long> peaksMib(Target target) throws IOException {
        List<Long> peaks = new ArrayList<>();
        for (long pid : target.pids()) {
            peaks.add(Usage.memoryMib(pid, "VmHWM"));
        }
        return peaks;
    }
}
