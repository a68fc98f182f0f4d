package io.murmur.load.programs;

import io.murmur.load.target.Pause;
import io.murmur.load.target.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The processes of one program, with its load balancer and its notes. After the program's first failure, the drill
/// stops waiting for it.
public final class RunningProgram implements AutoCloseable {
    private static final String COLUMNS = "%-19s %-8s %6s %7s %8s %4s %6s  %s";
    public static final String HEAD =
            COLUMNS.formatted("program", "result", "done", "missing", "repeated", "cut", "errors", "library");

    /// The exit code of the start script if a prerequisite is missing.
    private static final int NOT_INSTALLED = 69;
    private static final int STEP_MILLIS = 100;
    private static final int REFUSALS_MAX = 5;

    /// The number of workers that wait for jobs in a Sentinel program.
    private static final int WORKERS = 3;

    private final Program program;
    private final Path notes;
    private final Path log;
    private final @Nullable Balancer balancer;
    private final ServerProcess process;
    private final List<String> failures = new ArrayList<>();
    private boolean isInstalled = true;

    public RunningProgram(Program program, List<InetSocketAddress> nodes, Path folder) throws IOException {
        this(program, nodes, Map.of(), folder);
    }

    /// @param portLists further addresses for the program, by the name of their variable
    RunningProgram(
            Program program, List<InetSocketAddress> nodes, Map<String, List<InetSocketAddress>> portLists, Path folder)
            throws IOException {
        this.program = program;
        notes = Files.createFile(folder.resolve(program + ".notes").toAbsolutePath());
        log = folder.resolve(program + ".log");
        balancer = program.findsNodes() ? null : new Balancer(nodes, this::note);
        Map<String, String> environment = new TreeMap<>(Map.of("EVIDENCE", notes.toString()));
        environment.put(
                "PORT", Integer.toString(balancer == null ? nodes.getFirst().getPort() : balancer.port()));
        portLists.forEach((variable, addresses) -> environment.put(
                variable,
                addresses.stream().map(node -> Integer.toString(node.getPort())).collect(Collectors.joining(","))));
        // With a separate process group, close() can find workers whose parent has failed.
        process = ServerProcess.start(
                List.of("setsid", "load-tests/checks/redis-programs.d/start", program.toString()), environment, log);
    }

    /// Records that a node was killed. Without a balancer, the drill cannot see connections, and assumes that each
    /// worker has lost one.
    public void noteKill() {
        if (balancer == null) {
            boolean pops = program.delivery() == Program.Delivery.POPPED;
            (pops ? Collections.nCopies(WORKERS, "cut pop") : List.of("cut")).forEach(this::note);
        }
        note("killed");
    }

    private void note(String line) {
        try {
            Files.writeString(notes, line + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns why the program has failed, or nothing if it has not.
    List<String> failures() {
        return List.copyOf(failures);
    }

    String logTail() throws IOException {
        return process.logTail();
    }

    Evidence evidence() {
        try {
            return new Evidence(Files.readAllLines(notes, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Waits until the program has written the note `word` `times` times since the last kill. Records a failure
    /// otherwise.
    public void await(String word, int times, int seconds) throws IOException {
        if (!failures.isEmpty()
                || holdsWithin(seconds, evidence -> evidence.sinceLastKill().count(word) >= times)) {
            return;
        }
        String reason = process.isAlive() ? "no note `" + word + "` for " + seconds + " s" : "the program has ended";
        isInstalled = end() != NOT_INSTALLED;
        failures.add((isInstalled ? reason + "; the end of " + log + ":\n" : "") + process.logTail());
    }

    /// Tells the program to stop its loop. Its workers keep running.
    public void stopTurns() throws IOException {
        Files.createFile(Path.of(notes + ".stop"));
    }

    /// Waits for the workers to finish the accepted work.
    public void awaitWork(int seconds) {
        holdsWithin(seconds, evidence -> !evidence.lacksWork(program.delivery()));
    }

    private boolean holdsWithin(int seconds, Predicate<Evidence> condition) {
        long limitNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!condition.test(evidence())) {
            if (!process.isAlive() || System.nanoTime() > limitNanos) {
                return false;
            }
            Pause.millis(STEP_MILLIS);
        }
        return true;
    }

    /// Prints the program's row of the table, followed by its failures and the error replies that it got.
    ///
    /// @return whether the program passed
    public boolean report(Consumer<String> out) {
        Evidence evidence = evidence();
        List<String> wrong = failures.isEmpty() ? evidence.violations(program.delivery()) : failures;
        String result = wrong.isEmpty() ? "passed" : "FAILED";
        out.accept(COLUMNS.formatted(
                program,
                isInstalled ? result : "NOT RUN",
                evidence.count("done"),
                evidence.missing().size(),
                evidence.duplicates(),
                evidence.count("cut"),
                evidence.count("error"),
                String.join("", evidence.of("version"))));
        wrong.forEach(text -> out.accept(text.indent(4).stripTrailing()));
        evidence.of("gap").stream()
                .map(Long::valueOf)
                .max(Long::compare)
                .ifPresent(millis -> out.accept("    longest gap between two turns: " + millis + " ms"));
        if (program.delivery() == Program.Delivery.POPPED && !evidence.missing().isEmpty()) {
            out.accept("    of the missing jobs the worker was sent " + evidence.dropped() + "; pops that were cut: "
                    + evidence.count("cut pop"));
        }
        // Libraries expect two errors: one for a script that they have not loaded yet, and one for a handshake
        // command of a newer Redis.
        evidence.of("refused").stream()
                .filter(error ->
                        !error.startsWith("NOSCRIPT") && !error.matches("(?i).*(SETINFO|MAINT_NOTIFICATIONS).*"))
                .distinct()
                .limit(REFUSALS_MAX)
                .forEach(error -> out.accept("    was answered: " + error));
        return wrong.isEmpty();
    }

    private int end() throws IOException {
        process.kill();
        new ProcessBuilder("sh", "-c", "kill -KILL -" + process.pid())
                .start()
                .onExit()
                .join();
        return process.stop();
    }

    @Override
    public void close() throws IOException {
        if (balancer != null) {
            balancer.close();
        }
        if (failures.isEmpty()) {
            end();
        }
    }
}
