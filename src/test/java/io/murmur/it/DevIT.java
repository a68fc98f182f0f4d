package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs `murmur dev`, the first command in the README, with real nodes. A cluster forms, and is cut and healed.
/// With `-Pfull`, it also survives a killed node, stops while clients write, restarts, and stops on Ctrl-C.
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
final class DevIT {

    private static final String HOST = "127.0.0.1";
    private static final String MURMUR = Tools.MURMUR.toString();
    private static final Pattern LINKED = Pattern.compile("\nmurmur_frames_linked_total [1-9]");
    private static final Pattern STEP = Pattern.compile("(?m)^\\$ (.*)\n((?:[^$`].*\n)*)");
    private static final Pattern SECOND_NODE = Pattern.compile("murmur-2 .* pid ([0-9]+)");

    @TempDir
    private Path folder;

    private final List<Process> started = new ArrayList<>();
    private final int basePort = assertDoesNotThrow(Ports::freeDevBase);

    @AfterEach
    void stopAll() {
        started.forEach(process -> process.destroy());
        started.forEach(process -> process.onExit().join());
    }

    private Process start(String log, String... command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log(log).toFile());
        builder.environment().putAll(MurmurFleet.SHORT_LIVED);
        Process process = builder.start();
        started.add(process);
        return process;
    }

    private Path log(String name) {
        return folder.resolve(name + ".txt");
    }

    private void awaitLine(String log, String part) {
        awaitLine(log, part, Duration.ofSeconds(90));
    }

    private void awaitLine(String log, String part, Duration timeout) {
        await(
                () -> log + " says " + part + "\n" + text(log) + nodeLogTails(),
                timeout,
                () -> text(log).contains(part));
    }

    private String nodeLogTails() {
        StringBuilder tails = new StringBuilder();
        try (Stream<Path> files =
                Files.find(folder, 3, (file, _) -> file.toString().endsWith(".log"))) {
            for (Path file : files.sorted().toList()) {
                String text = Files.readString(file);
                tails.append("\n")
                        .append(file)
                        .append(":\n")
                        .append(text.substring(Math.max(0, text.length() - 3_000)));
            }
        } catch (IOException e) {
            tails.append(e);
        }
        return tails.toString();
    }

    private String text(String log) {
        return Tools.read(log(log));
    }

    @Test
    void behavesAsThePlaygroundPageShowsAndStopsCleanly() throws Exception {
        Path cli = Tools.installed("redis-cli");
        String data = folder.resolve("data").toString();
        String base = Integer.toString(basePort);
        Process dev = start("dev", MURMUR, "dev", "--data", data, "--base-port", base);
        awaitLine("dev", "All 3 nodes are ready.");
        assertEquals("OK", Tools.output(cli, "-p", port(1), "SET", "k", "v").strip());
        for (int node = 1; node <= 3; node++) {
            assertEquals(
                    "k", Tools.output(cli, "-p", port(300 + node), "--scan").strip());
        }
        assertExamplesWork(cli);
        assertStepsOf("src/docs/start/playground.md");
        Process cut = start("cut", MURMUR, "dev", "--cut", "--base-port", base);
        awaitLine("cut", "--cut needs 'bin/murmur dev --two-regions'");
        assertEquals(1, cut.waitFor());
        assertTrue(LINKED.matcher(metrics()).find(), "frames go over links of their own");
        if (Tier.isFull()) {
            assertSurvivesKilledNodeAndStopsUnderLoad(dev, cli, data);
            assertRestartsWithDataAndStopsAtCtrlC(cli, data, base);
        } else {
            stop(dev);
        }
        assertTrue(text("dev").contains("Stopped."), text("dev"));
    }

    private void assertSurvivesKilledNodeAndStopsUnderLoad(Process dev, Path cli, String data) throws Exception {
        Path benchmark = Tools.installed("redis-benchmark");
        Matcher line = SECOND_NODE.matcher(text("dev"));
        assertTrue(line.find(), () -> text("dev"));
        ProcessHandle.of(Long.parseLong(line.group(1))).orElseThrow().destroyForcibly();
        awaitLine("dev", "murmur-2 ended with exit code 137 (killed)");
        assertEquals(
                "OK", Tools.output(cli, "-p", port(3), "SET", "k", "without 2").strip());
        // Until node 3 detects the failure, it may forward a write to the killed node and reply UNKNOWN.
        await(
                "node 3 misses node 2",
                Duration.ofSeconds(90),
                () -> Tools.output(cli, "-p", port(3), "CLUSTER", "NODES").contains(",fail"));
        assertEquals(
                "1",
                Tools.output(cli, "-p", port(3), "SADD", "active:cart", "milk").strip());

        Process again = start("again", MURMUR, "dev", "--node", "2", "--data", data);
        awaitLine("again", "murmur-2 is ready.");
        assertEquals("without 2", Tools.output(cli, "-p", port(2), "GET", "k").strip());
        assertEquals(
                "2", Tools.output(cli, "-p", port(2), "SCARD", "active:cart").strip());
        String status = Tools.output(Tools.MURMUR, "status", "--address", HOST + ":" + (basePort + 101));
        assertTrue(status.contains("murmur-2"), status);
        String verified = Tools.output(Tools.MURMUR, "verify", "--address", HOST + ":" + (basePort + 101));
        assertTrue(verified.contains("All replicas agree."), verified);

        start("load", benchmark.toString(), "-p", port(1), "-t", "set", "-n", "10000000", "-r", "1000", "-q");
        await("clients write", () -> text("load").contains("SET"));
        stop(again);
        stop(dev);
    }

    @Test
    @Full
    void twoRegionsBehaveAsTheReadmeShows() throws Exception {
        Process dev = start(
                "dev",
                MURMUR,
                "dev",
                "--two-regions",
                "--data",
                folder.resolve("data").toString(),
                "--base-port",
                Integer.toString(basePort));
        awaitLine("dev", "Both regions are ready", Duration.ofMinutes(3));
        awaitLine("dev", "keys active:*; other keys stay in their region");
        assertStepsOf("README.md");
        stop(dev);
    }

    /// Runs a page's commands that follow a `$`, with this cluster's ports, and compares their output.
    private void assertStepsOf(String page) throws IOException {
        List<MatchResult> steps =
                STEP.matcher(Files.readString(Path.of(page))).results().toList();
        assertTrue(steps.stream().anyMatch(step -> step.group(1).contains("--heal")));
        for (MatchResult step : steps) {
            String command = step.group(1).replace("murmur dev", "murmur dev --base-port " + basePort);
            for (int node = 1; node <= 6; node++) {
                command = command.replace("-p 730" + node + " ", "--no-raw -p " + port(300 + node) + " ");
            }
            assertEquals(step.group(2), Tools.output(Tools.installed("sh"), "-c", command), command);
        }
    }

    /// Runs the commands that `dev` suggests, one for each namespace.
    private void assertExamplesWork(Path cli) throws Exception {
        for (String namespace : List.of("raft", "active", "cache")) {
            Matcher example =
                    Pattern.compile(namespace + " +redis-cli (.*?) +#").matcher(text("dev"));
            assertTrue(example.find(), () -> text("dev"));
            assertEquals("1", Tools.output(cli, example.group(1).split(" ")).strip());
        }
    }

    /// A terminal sends Ctrl-C to `dev` and to its nodes at the same time.
    private void assertRestartsWithDataAndStopsAtCtrlC(Path cli, String data, String base) throws Exception {
        Path session = Tools.installed("setsid");
        // A shell that runs the tests in the background may make all its children ignore SIGINT.
        String[] command = {
            session.toString(), "env", "--default-signal=INT", MURMUR, "dev", "--data", data, "--base-port", base
        };
        Process dev = start("second", command);
        awaitLine("second", "All 3 nodes are ready.");
        assertEquals("without 2", Tools.output(cli, "-p", port(2), "GET", "k").strip());
        Tools.output(Tools.installed("kill"), "-INT", "--", "-" + dev.pid());
        assertStopped(dev);
        assertTrue(text("second").contains("Stopped."), text("second"));
    }

    private String metrics() throws IOException {
        URL page = URI.create("http://" + HOST + ":" + (basePort + 101) + "/metrics")
                .toURL();
        try (InputStream in = page.openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String port(int node) {
        return Integer.toString(basePort + node);
    }

    private static void stop(Process process) throws InterruptedException {
        process.destroy();
        assertStopped(process);
    }

    private static void assertStopped(Process process) throws InterruptedException {
        assertTrue(process.waitFor(20, TimeUnit.SECONDS), "it does not stop");
        assertEquals(0, process.exitValue());
    }
}
