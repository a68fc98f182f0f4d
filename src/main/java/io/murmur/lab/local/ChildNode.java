package io.murmur.lab.local;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The child process of one node. Its standard input is a pipe from this process, and the node stops when the pipe is
/// closed. The kernel closes the pipe even if this process is killed, so no node is left behind.
public final class ChildNode {

    private static final int TAIL_BYTES = 8 * 1024;
    private static final int LINES_MAX = 8;

    /// The prefixes of environment variables that would give all nodes the same name, directory or ports, or change
    /// their cluster. All other variables are passed on to every node.
    private static final List<String> PER_NODE_PREFIXES = List.of(
            "MURMUR_NODE_NAME",
            "MURMUR_NODE_HOST",
            "MURMUR_NODE_BIND",
            "MURMUR_NODE_DATA",
            "MURMUR_PORTS_",
            "MURMUR_CLUSTER_");

    private final DevNode node;
    private final Process process;
    /// The size of the log file when this process started. Earlier lines belong to earlier processes.
    private final long logStartOffset;

    private ChildNode(DevNode node, Process process, long logStartOffset) {
        this.node = node;
        this.process = process;
        this.logStartOffset = logStartOffset;
    }

    /// Starts the process. Its output is appended to the node's log file.
    ///
    /// @param program the command that runs `murmur`, to which arguments are appended
    /// @param environment the complete environment of the new process
    static ChildNode start(DevNode node, List<String> program, Map<String, String> environment) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("node", "--config", node.config().toString(), "--stop-with-parent"));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(node.log().toFile()));
        builder.environment().clear();
        builder.environment().putAll(environment);
        long logStartOffset = Files.exists(node.log()) ? Files.size(node.log()) : 0;
        return new ChildNode(node, builder.start(), logStartOffset);
    }

    /// Removes the environment variables for the settings that `murmur dev` chooses for each node.
    public static void removePerNodeVariables(Map<String, String> environment) {
        environment.keySet().removeIf(name -> PER_NODE_PREFIXES.stream().anyMatch(name::startsWith));
    }

    public DevNode node() {
        return node;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /// Returns the CPU time that the process has used, or zero if it is unknown.
    public Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /// Returns the exit code. The process must have exited.
    public int exitCode() {
        return process.exitValue();
    }

    /// Sends SIGKILL, and waits for the process to exit.
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    void onExit(Runnable action) {
        var _ = process.onExit().thenRun(action);
    }

    /// Sends SIGTERM.
    public void stop() {
        process.destroy();
    }

    /// Waits for the process to exit, and kills it if it is still running at the deadline.
    public void awaitExit(long deadlineNanos) throws InterruptedException {
        long remainingNanos = Math.max(0, deadlineNanos - System.nanoTime());
        try {
            process.onExit().get(remainingNanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException late) {
            process.destroyForcibly().waitFor();
        }
    }

    /// Returns the last lines that this process has written to its log.
    public List<String> lastLogLines() {
        return lastLines(node.log(), logStartOffset);
    }

    /// Returns the last non-blank lines of a log file, ignoring the bytes before the offset `start`.
    public static List<String> lastLines(Path log, long start) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long from = Math.max(start, file.length() - TAIL_BYTES);
            byte[] tail = new byte[(int) Math.max(0, file.length() - from)];
            file.seek(from);
            file.readFully(tail);
            List<String> lines = new String(tail, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            return lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size());
        } catch (IOException unreadable) {
            return List.of("(its log cannot be read: " + unreadable.getMessage() + ")");
        }
    }
}
