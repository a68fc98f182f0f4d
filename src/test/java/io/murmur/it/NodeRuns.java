package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Starts nodes for a test and keeps their logs. [#close] kills the nodes that are still running.
final class NodeRuns implements AutoCloseable {

    private static final int START_SECONDS = 60;
    private static final int STOP_SECONDS = 10;
    private static final int DUMP_SECONDS = 2;

    private final Path folder;
    private final Map<String, String> environment;
    private final List<Process> started = new ArrayList<>();

    /// @param folder the directory for configuration files and logs
    NodeRuns(Path folder, Map<String, String> environment) {
        this.folder = folder;
        this.environment = environment;
    }

    Path configure(String name, SingleNode node) throws IOException {
        return configure(name, node.configuration());
    }

    Path configure(String name, String configuration) throws IOException {
        return Files.writeString(folder.resolve(name + ".conf"), configuration);
    }

    /// Starts a node that writes its log to `log`.
    Process start(String log, Path configuration, String... more) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Tools.MURMUR.toString(), "node", "--config", configuration.toString()));
        command.addAll(List.of(more));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(log + ".log").toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        started.add(process);
        return process;
    }

    /// Starts a node and waits until it serves requests. If the wait times out, the failure message shows the
    /// node's log and a thread dump.
    Process startServing(String log, Path configuration, SingleNode node) throws IOException, InterruptedException {
        Process process = start(log, configuration);
        boolean ready = Await.isReached(Duration.ofSeconds(START_SECONDS), () -> node.isReady() || !process.isAlive());
        if (!ready) {
            Tools.run(STOP_SECONDS, Path.of("/bin/sh"), "-c", "kill -QUIT " + process.pid());
            process.waitFor(DUMP_SECONDS, TimeUnit.SECONDS);
        }
        assertTrue(ready && process.isAlive(), () -> "does not serve: " + log(log));
        return process;
    }

    String log(String name) {
        return Tools.read(folder.resolve(name + ".log"));
    }

    void assertStopsCleanly(Process process, String log) throws Exception {
        process.destroy();
        assertEnds(process, log, 0);
    }

    /// Checks that a node exits within its shutdown timeout, with the given exit code.
    void assertEnds(Process process, String log, int exitCode) throws Exception {
        assertTrue(process.waitFor(STOP_SECONDS, TimeUnit.SECONDS), () -> "still runs after " + STOP_SECONDS + " s");
        assertEquals(exitCode, process.exitValue(), log(log));
    }

    @Override
    public void close() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
