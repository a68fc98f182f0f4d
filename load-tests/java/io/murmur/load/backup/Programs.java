package io.murmur.load.backup;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import io.murmur.load.target.Leader;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Starts clusters, and measures the time and the memory of the programs that work on them.
///
/// @param program `bin/murmur`
/// @param data the folder for all files
record Programs(Path program, Path data, Findings findings) {

    static final int NODE_MEBIBYTES = 1_024;

    private static final int VALUE_BYTES = 100;
    private static final long LIMIT_MILLIS = 180_000;
    private static final Pattern UPLOADED = Pattern.compile("Uploaded ([0-9.]+) MiB");
    private static final Pattern PEAK = Pattern.compile("VmHWM:\\s*(\\d+) kB");
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

    /// The result of a program that exited with 0.
    ///
    /// @param peakMebibytes the peak resident memory of the program
    /// @param nodeMebibytes the highest resident memory of any node while the program ran
    record Result(double seconds, long peakMebibytes, long nodeMebibytes, String output) {

        double uploaded() {
            Matcher found = UPLOADED.matcher(output);
            return found.find() ? Double.parseDouble(found.group(1)) : Double.NaN;
        }
    }

    MurmurFleet start(String name, String protocol) throws IOException {
        String settings = "murmur.ports.single = 0\nmurmur.node.memory = " + NODE_MEBIBYTES
                + " MiB\nmurmur.namespaces.default.protocol = " + protocol + "\n";
        MurmurFleet fleet = new MurmurFleet(program, data.resolve(name), Map.of(), settings);
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
        }
        for (int node = 0; node < fleet.size(); node++) {
            questionsTo(fleet).awaitReady(node);
        }
        return fleet;
    }

    private AdminClient questionsTo(MurmurFleet fleet) {
        return new AdminClient(fleet, program, List.of(), List.of(), LIMIT_MILLIS);
    }

    /// Returns the node to connect to. With `raft`, all ways of loading use the leader, so that none of them pays for
    /// forwarding by chance.
    private int entryOf(MurmurFleet fleet) throws IOException {
        var cluster = Objects.requireNonNull(questionsTo(fleet).status(0).cluster());
        return cluster.namespaces().getFirst().protocol().equals("raft") ? Leader.of(fleet) : 0;
    }

    int plainPortOf(MurmurFleet fleet) throws IOException {
        return Objects.requireNonNull(
                questionsTo(fleet).status(entryOf(fleet)).node().singlePort());
    }

    /// Writes every `step`-th key with `redis-cli --pipe`.
    Result pipe(MurmurFleet fleet, int keys, int step, boolean isMixed) throws IOException, InterruptedException {
        Path commands = data.resolve("commands");
        Random random = new Random(step);
        byte[] value = new byte[VALUE_BYTES];
        try (Writer out = Files.newBufferedWriter(commands, StandardCharsets.ISO_8859_1)) {
            for (int number = 0; number < keys; number += step) {
                random.nextBytes(value);
                List<String> words = commandFor(number, new String(value, StandardCharsets.ISO_8859_1), isMixed);
                out.write("*" + words.size() + "\r\n");
                for (String word : words) {
                    out.write("$" + word.length() + "\r\n" + word + "\r\n");
                }
            }
        }
        String port = String.valueOf(plainPortOf(fleet));
        return run(fleet, new ProcessBuilder("redis-cli", "-p", port, "--pipe").redirectInput(commands.toFile()));
    }

    private static List<String> commandFor(int number, String value, boolean isMixed) {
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

    Result murmur(MurmurFleet fleet, String... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(program.toString()));
        all.addAll(List.of(words));
        all.addAll(List.of("--address", fleet.httpServer(entryOf(fleet))));
        return run(fleet, new ProcessBuilder(all));
    }

    private Result run(MurmurFleet fleet, ProcessBuilder program) throws IOException, InterruptedException {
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
        return new Result((System.nanoTime() - beganNanos) / 1e9, peak, nodePeak, Files.readString(output));
    }

    private static long mebibytesOf(long pid, Pattern line) {
        try {
            Matcher found = line.matcher(Files.readString(Path.of("/proc", Long.toString(pid), "status")));
            return found.find() ? Long.parseLong(found.group(1)) >> 10 : 0;
        } catch (IOException ended) {
            return 0;
        }
    }

    Result report(String name, Result ran) {
        String line = String.format(
                Locale.ROOT,
                "%s: %.1f s, at most %d MiB of memory, and %d MiB in a node",
                name,
                ran.seconds(),
                ran.peakMebibytes(),
                ran.nodeMebibytes());
        findings.say(line);
        return ran;
    }
}
