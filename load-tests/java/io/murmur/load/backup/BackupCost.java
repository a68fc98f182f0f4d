package io.murmur.load.backup;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Measures `backup --to` and `restore` on three nodes, or a move of keys in comparison with them.
@Command(
        name = "load-tests/run backup-cost",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Loads strings of 100 random bytes with redis-cli --pipe, backs them up under client "
                    + "load, changes 1 %% of them, backs them up again, and restores them into a new "
                    + "cluster. Needs Linux."
        },
        footer = {
            "",
            "Exit code 0: the restore was complete and as fast as redis-cli --pipe, and the second backup uploaded"
                    + " less than a tenth of the first, or the moves met their goals; 1: otherwise; 2: invalid options."
        })
public final class BackupCost implements Callable<Integer> {

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int BASELINE_SECONDS = 10;
    private final Findings findings = new Findings(System.err::println);

    @Option(names = "--keys", description = "How many (default: ${DEFAULT-VALUE}).")
    private int keys = 1_000_000;

    @Option(names = "--protocol", description = "Of their namespace (default: ${DEFAULT-VALUE}).")
    private String protocol = "raft";

    @Option(names = "--mixed", description = "Uses equally many expiring strings, hashes, sets and sorted sets.")
    private boolean isMixed;

    @Option(
            names = "--moves",
            description = "Instead moves the keys from raft to active and back, under 1,000 writes a second, and"
                    + " compares that with a backup and its restore into a second cluster. The restore runs once"
                    + " beside those writes, and once alone.")
    private boolean measuresMoves;

    @Option(
            names = "--factor",
            description = "With --moves: repeats the moves with this many times the keys, unless it is 1 (default:"
                    + " ${DEFAULT-VALUE}).")
    private int factor = 10;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/backup-cost.txt");

    /// Runs the command line.
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BackupCost()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        Path data = options.newFolder().toAbsolutePath();
        Commands.succeed(List.of(options.program().toString(), "--version"));
        findings.say(Machine.description());
        String target = data.resolve("backups").toString();
        var programs = new Programs(options.program(), data, findings);
        if (measuresMoves) {
            new MoveCost(programs, findings).measure(keys, factor);
        } else {
            measureBackups(programs, target);
        }
        options.writeReport(findings.report());
        return findings.allKept() ? 0 : 1;
    }

    private void measureBackups(Programs programs, String target)
            throws IOException, InterruptedException, ExecutionException {
        Programs.Result pipe;
        try (MurmurFleet source = programs.start("source", protocol)) {
            pipe = programs.report("redis-cli --pipe", programs.pipe(source, keys, 1, isMixed));
            Programs.Result first = backUpBesideClient(programs, source, target);
            programs.pipe(source, keys, 100, isMixed);
            Programs.Result second =
                    programs.report("second backup", programs.murmur(source, "backup", "--to", target));
            findings.say("uploaded " + first.uploaded() + " MiB, and then " + second.uploaded() + " MiB");
            if (!(second.uploaded() < first.uploaded() / 10)) {
                findings.fault("the second backup has uploaded a tenth or more");
            }
        }
        try (MurmurFleet restored = programs.start("restored", protocol);
                RespClient client = new RespClient(restored.address(0), TIMEOUT_MILLIS)) {
            Programs.Result restore =
                    programs.report("restore", programs.murmur(restored, "restore", "--from", target));
            if (!restore.output().contains("Restored " + (keys + 1) + " keys")) {
                findings.fault("the restore is incomplete: " + restore.output());
            }
            client.expect(1, "EXISTS", "key" + (keys - 1));
            if (restore.seconds() > pipe.seconds()) {
                findings.fault("the restore was slower than redis-cli --pipe");
            }
        }
    }

    private Programs.Result backUpBesideClient(Programs programs, MurmurFleet fleet, String target)
            throws IOException, InterruptedException, ExecutionException {
        // The first period lets the nodes finish the work that is left over from loading.
        for (String name : List.of("after the load", "without a backup")) {
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(BASELINE_SECONDS);
            findings.say("client " + name + ": " + latencies(fleet, () -> System.nanoTime() - endNanos >= 0));
        }
        FutureTask<Programs.Result> backup = new FutureTask<>(() -> programs.murmur(fleet, "backup", "--to", target));
        Thread.ofPlatform().daemon().start(backup);
        findings.say("client during the backup: " + latencies(fleet, backup::isDone));
        return programs.report("first backup", backup.get());
    }

    /// Measures the latency of one client that writes one key and reads random keys. The client pauses for a
    /// millisecond after each request.
    private String latencies(MurmurFleet fleet, BooleanSupplier isOver) throws IOException {
        List<Long> nanos = new ArrayList<>();
        Random random = new Random(0);
        try (RespClient client = new RespClient(fleet.address(1), TIMEOUT_MILLIS)) {
            do {
                long beganNanos = System.nanoTime();
                client.call(
                        nanos.size() % 2 == 0
                                ? new String[] {"SET", "client", "value"}
                                : new String[] {"TYPE", "key" + random.nextInt(keys)});
                nanos.add(System.nanoTime() - beganNanos);
                Pause.millis(1);
            } while (!isOver.getAsBoolean());
        }
        Collections.sort(nanos);
        return String.format(
                Locale.ROOT,
                "%d requests; ms: median %.1f, p99 %.1f, maximum %.1f",
                nanos.size(),
                nanos.get(nanos.size() / 2) / 1e6,
                nanos.get(nanos.size() * 99 / 100) / 1e6,
                nanos.getLast() / 1e6);
    }
}
