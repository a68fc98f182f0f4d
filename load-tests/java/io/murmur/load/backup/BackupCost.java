package io.murmur.load.backup;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.Leader;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Ports;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
            "Exit code 0: the restore was complete and as fast as redis-cli --pipe, and the "
                    + "second backup uploaded less than a tenth of the first; 1: otherwise; 2: invalid "
                    + "options."
        })
public final class BackupCost implements Callable<Integer> {

    private static final int VALUE_BYTES = 100;
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final long LIMIT_MILLIS = 180_000;
    private static final int BASELINE_SECONDS = 10;
    private static final int MOVE_WRITES_PER_SECOND = 1_000;
    private static final Pattern UPLOADED = Pattern.compile("Uploaded ([0-9.]+) MiB");
    private static final Pattern PEAK = Pattern.compile("VmHWM:\\s*(\\d+) kB");
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

    private final Findings findings = new Findings();

    @Option(names = "--keys", description = "How many (default: ${DEFAULT-VALUE}).")
    private int keys = 1_000_000;

    @Option(names = "--protocol", description = "Of their namespace (default: ${DEFAULT-VALUE}).")
    private String protocol = "raft";

    @Option(names = "--mixed", description = "Uses equally many expiring strings, hashes, sets and sorted sets.")
    private boolean isMixed;

    @Option(
            names = "--move-to",
            paramLabel = "PROTOCOL",
            description =
                    "Moves the keys to this protocol under 1,000 writes a second instead, and compares that with a"
                            + " backup and its restore.")
    private String movedProtocol = "";

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/backup-cost.txt");

    private Path data = Path.of("");

    /// The result of a program that exited with 0.
    ///
    /// @param peakMebibytes the peak resident memory of the program
    /// @param nodeMebibytes the highest resident memory of any node while the program ran
    private record ProgramResult(double seconds, long peakMebibytes, long nodeMebibytes, String output) {

        double uploaded() {
            Matcher found = UPLOADED.matcher(output);
            return found.find() ? Double.parseDouble(found.group(1)) : Double.NaN;
        }
    }

    /// Runs the command line.
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BackupCost()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        data = options.newFolder().toAbsolutePath();
        Commands.succeed(List.of(options.program().toString(), "--version"));
        findings.say(Machine.description());
        String target = data.resolve("backups").toString();
        if (movedProtocol.isEmpty()) {
            measureBackups(target);
        } else {
            measureMove(target);
        }
        options.writeReport(findings.report());
        return findings.allKept() ? 0 : 1;
    }

    private void measureMove(String target) throws IOException, InterruptedException, ExecutionException {
        double seconds;
        ProgramResult move;
        try (MurmurFleet source = start("source")) {
            pipe(source, 1);
            seconds = report("backup", murmur(source, "backup", "--to", target)).seconds();
            move = moveBesideWriters(source);
        }
        protocol = movedProtocol;
        try (MurmurFleet restored = start("restored")) {
            seconds += report("restore", murmur(restored, "restore", "--from", target))
                    .seconds();
        }
        findings.say(String.format(Locale.ROOT, "move against backup and restore: %.2f", move.seconds() / seconds));
    }

    private ProgramResult moveBesideWriters(MurmurFleet fleet)
            throws IOException, InterruptedException, ExecutionException {
        SteadyWriters writers = new SteadyWriters(fleet, keys, MOVE_WRITES_PER_SECOND);
        for (String name : List.of("after the load", "before the move")) {
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(BASELINE_SECONDS);
            findings.say("clients " + name + ": " + writers.write(() -> System.nanoTime() - endNanos >= 0));
        }
        murmur(fleet, "plan", "namespace", "default", "protocol=" + movedProtocol);
        FutureTask<ProgramResult> move =
                new FutureTask<>(() -> murmur(fleet, "plan", "commit", "--move-keys", "--no-watch"));
        Thread.ofPlatform().daemon().start(move);
        findings.say("clients during the move: " + writers.write(move::isDone));
        move.get()
                .output()
                .lines()
                .filter(line -> line.matches("(Switched|Clients|The pause|The copy).*"))
                .forEach(findings::say);
        report("move", move.get());
        // The protocol has changed, so no node is a better entry than another.
        report(
                "deletion of the source",
                run(
                        fleet,
                        new ProcessBuilder(
                                options.program().toString(), "plan", "watch", "--address", fleet.httpServer(0))));
        findings.say(writers.verify() + " written keys have their last values");
        try (RespClient client = new RespClient(
                Ports.loopback(Objects.requireNonNull(
                        questionsTo(fleet).status(0).node().singlePort())),
                TIMEOUT_MILLIS)) {
            client.expect(keys, "DBSIZE");
        }
        return move.get();
    }

    private void measureBackups(String target) throws IOException, InterruptedException, ExecutionException {
        ProgramResult pipe;
        try (MurmurFleet source = start("source")) {
            pipe = report("redis-cli --pipe", pipe(source, 1));
            ProgramResult first = backUpBesideClient(source, target);
            pipe(source, 100);
            ProgramResult second = report("second backup", murmur(source, "backup", "--to", target));
            findings.say("uploaded " + first.uploaded() + " MiB, and then " + second.uploaded() + " MiB");
            if (!(second.uploaded() < first.uploaded() / 10)) {
                findings.fault("the second backup has uploaded a tenth or more");
            }
        }
        try (MurmurFleet restored = start("restored");
                RespClient client = new RespClient(restored.address(0), TIMEOUT_MILLIS)) {
            ProgramResult restore = report("restore", murmur(restored, "restore", "--from", target));
            if (!restore.output().contains("Restored " + (keys + 1) + " keys")) {
                findings.fault("the restore is incomplete: " + restore.output());
            }
            client.expect(1, "EXISTS", "key" + (keys - 1));
            if (restore.seconds() > pipe.seconds()) {
                findings.fault("the restore was slower than redis-cli --pipe");
            }
        }
    }

    private MurmurFleet start(String name) throws IOException {
        String settings = "murmur.ports.single = 0\nmurmur.namespaces.default.protocol = " + protocol + "\n";
        MurmurFleet fleet = new MurmurFleet(options.program(), data.resolve(name), Map.of(), settings);
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
        }
        for (int node = 0; node < fleet.size(); node++) {
            questionsTo(fleet).awaitReady(node);
        }
        return fleet;
    }

    private AdminClient questionsTo(MurmurFleet fleet) {
        return new AdminClient(fleet, options.program(), List.of(), List.of(), LIMIT_MILLIS);
    }

    /// Returns the node to connect to. With `raft`, both ways of loading use the leader, so that neither of them
    /// pays for forwarding by chance.
    private int entryOf(MurmurFleet fleet) throws IOException {
        return protocol.equals("raft") ? Leader.of(fleet) : 0;
    }

    /// Writes every `step`-th key with `redis-cli --pipe`.
    private ProgramResult pipe(MurmurFleet fleet, int step) throws IOException, InterruptedException {
        Path commands = data.resolve("commands");
        Random random = new Random(step);
        byte[] value = new byte[VALUE_BYTES];
        try (Writer out = Files.newBufferedWriter(commands, StandardCharsets.ISO_8859_1)) {
            for (int number = 0; number < keys; number += step) {
                random.nextBytes(value);
                List<String> words = commandFor(number, new String(value, StandardCharsets.ISO_8859_1));
                out.write("*" + words.size() + "\r\n");
                for (String word : words) {
                    out.write("$" + word.length() + "\r\n" + word + "\r\n");
                }
            }
        }
        String port =
                String.valueOf(questionsTo(fleet).status(entryOf(fleet)).node().singlePort());
        return run(fleet, new ProcessBuilder("redis-cli", "-p", port, "--pipe").redirectInput(commands.toFile()));
    }

    private List<String> commandFor(int number, String value) {
        String key = "key" + number;
        if (!isMixed) {
            return List.of("SET", key, value);
        }
        String first = value.substring(0, VALUE_BYTES / 2);
        String second = value.substring(VALUE_BYTES / 2);
        // The second term ensures that a selection of every hundredth key also includes all types.
        return switch ((number + number / 100) % 4) {
            case 0 -> List.of("SET", key, value, "EX", "86400");
            case 1 -> List.of("HSET", key, "a", first, "b", second);
            case 2 -> List.of("SADD", key, first, second);
            default -> List.of("ZADD", key, "1", first, "2", second);
        };
    }

    private ProgramResult backUpBesideClient(MurmurFleet fleet, String target)
            throws IOException, InterruptedException, ExecutionException {
        // The first period lets the nodes finish the work that is left over from loading.
        for (String name : List.of("after the load", "without a backup")) {
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(BASELINE_SECONDS);
            findings.say("client " + name + ": " + latencies(fleet, () -> System.nanoTime() - endNanos >= 0));
        }
        FutureTask<ProgramResult> backup = new FutureTask<>(() -> murmur(fleet, "backup", "--to", target));
        Thread.ofPlatform().daemon().start(backup);
        findings.say("client during the backup: " + latencies(fleet, backup::isDone));
        return report("first backup", backup.get());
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

    private ProgramResult murmur(MurmurFleet fleet, String... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(options.program().toString()));
        all.addAll(List.of(words));
        all.addAll(List.of("--address", fleet.httpServer(entryOf(fleet))));
        return run(fleet, new ProcessBuilder(all));
    }

    private ProgramResult run(MurmurFleet fleet, ProcessBuilder program) throws IOException, InterruptedException {
        Path output = data.resolve("output");
        long beganNanos = System.nanoTime();
        Process process = program.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        long peak = 0;
        long nodePeak = 0;
        while (!process.waitFor(100, TimeUnit.MILLISECONDS)) {
            peak = Math.max(peak, mebibytesOf(process.pid(), PEAK));
            for (int node = 0; node < fleet.size(); node++) {
                nodePeak = Math.max(nodePeak, mebibytesOf(fleet.pid(node), RESIDENT));
            }
        }
        if (process.exitValue() != 0) {
            throw new IOException(program.command() + " has failed: " + Files.readString(output));
        }
        return new ProgramResult((System.nanoTime() - beganNanos) / 1e9, peak, nodePeak, Files.readString(output));
    }

    private static long mebibytesOf(long pid, Pattern line) {
        try {
            Matcher found = line.matcher(Files.readString(Path.of("/proc", Long.toString(pid), "status")));
            return found.find() ? Long.parseLong(found.group(1)) >> 10 : 0;
        } catch (IOException ended) {
            return 0;
        }
    }

    private ProgramResult report(String name, ProgramResult ran) {
        String line = String.format(
                Locale.ROOT,
                "%s: %.1f s, at most %d MiB of memory, and %d MiB in a node",
                name,
                ran.seconds(),
                ran.peakMebibytes(),
                ran.nodeMebibytes());
        System.err.println(line);
        findings.say(line);
        return ran;
    }
}
