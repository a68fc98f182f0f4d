package io.murmur.load.clients;

import io.murmur.load.target.Pause;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Runs a client program as a child process and collects its output. The child is killed when this JVM exits.
final class ClientProcess implements AutoCloseable {

    /// The exit code of a start script that lacks a prerequisite. The script prints what must be installed.
    static final int NOT_INSTALLED = 69;

    private static final Path CLIENTS = Path.of("load-tests/checks/clients.d");
    private static final int STEP_MILLIS = 10;
    private static final int COMPLAINT_LINES_MAX = 12;

    /// A printed line, and when it was read.
    record Line(String text, long atNanos) {}

    private final Process process;
    private final Path errorOutput;
    private final List<Line> lines = new CopyOnWriteArrayList<>();
    private final Thread reader;
    private final Thread hook;

    /// Starts a client.
    ///
    /// @param name the name of the client's directory in `clients.d`
    /// @param addresses the addresses of the nodes
    /// @param data the directory for the client's standard error
    ClientProcess(String name, List<InetSocketAddress> addresses, Path data) throws IOException {
        this(commandOf(name, addresses), data.resolve(name + ".err"));
    }

    /// Starts any program.
    ClientProcess(List<String> command, Path errorOutput) throws IOException {
        this.errorOutput = errorOutput;
        process = new ProcessBuilder(command)
                .redirectError(errorOutput.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .start();
        hook = new Thread(this::kill, "kill " + process.pid());
        Runtime.getRuntime().addShutdownHook(hook);
        reader = Thread.ofVirtual().start(this::read);
    }

    private static List<String> commandOf(String name, List<InetSocketAddress> addresses) {
        List<String> command = new ArrayList<>(List.of(script(name).toString(), prefix(name)));
        addresses.forEach(address -> command.add("127.0.0.1:" + address.getPort()));
        return command;
    }

    /// Returns the prefix of a client's keys.
    static String prefix(String name) {
        return name + ":";
    }

    /// Returns the names of all clients.
    static List<String> all() throws IOException {
        try (Stream<Path> found = Files.list(CLIENTS)) {
            return found.map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> Files.exists(script(name)))
                    .sorted()
                    .toList();
        }
    }

    private static Path script(String name) {
        return CLIENTS.resolve(name).resolve("start");
    }

    private void read() {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String text = output.readLine(); text != null; text = output.readLine()) {
                lines.add(new Line(text, System.nanoTime()));
            }
        } catch (IOException e) {
            // The process was killed while it printed.
            return;
        }
    }

    /// Waits until the program prints a line that begins with `text`.
    ///
    /// @return false if the program exits first, or on timeout
    boolean awaitLine(String text, int seconds) {
        long limitNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (lines.stream().noneMatch(line -> line.text().startsWith(text))) {
            if (!reader.isAlive() || System.nanoTime() > limitNanos) {
                return false;
            }
            Pause.millis(STEP_MILLIS);
        }
        return true;
    }

    /// Waits until the program exits.
    ///
    /// @return the exit code, or -1 on timeout
    int awaitEnd(int seconds) throws InterruptedException {
        boolean ended = process.waitFor(seconds, TimeUnit.SECONDS);
        if (ended) {
            reader.join();
        }
        return ended ? process.exitValue() : -1;
    }

    List<Line> lines() {
        return List.copyOf(lines);
    }

    /// Returns the last lines of the program's standard error.
    String errorOutput() throws IOException {
        List<String> all = Files.readAllLines(errorOutput);
        return String.join("\n", all.subList(Math.max(0, all.size() - COMPLAINT_LINES_MAX), all.size()));
    }

    /// Kills the start script and all processes that it has started.
    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    @Override
    public void close() {
        kill();
        process.onExit().join();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down and runs the hook itself.
            return;
        }
    }
}
