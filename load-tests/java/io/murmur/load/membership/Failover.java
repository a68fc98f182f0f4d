package io.murmur.load.membership;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// Times the failover of a `raft` leader among three nodes, and a restart while another node is dead.
final class Failover implements AutoCloseable {

    static final String SETTINGS = """
        murmur.node.memory = 512 MiB
        murmur.namespaces {
          default { protocol = raft, leaders = [murmur-0] }
          active.protocol = active
        }
        """;

    private static final int TIMEOUT_SECONDS = 300;

    private final MurmurFleet fleet;
    private final Map<String, List<Double>> seconds = new LinkedHashMap<>();

    Failover(Path program, Path folder) throws IOException {
        fleet = new MurmurFleet(program, folder, Map.of(), SETTINGS);
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
        }
        awaitLeader();
    }

    /// Waits until a node has acknowledged a write in each namespace.
    static void awaitWrites(MurmurFleet fleet, int node) throws IOException {
        for (long start = System.nanoTime(); ; Pause.millis(10)) {
            try (RespClient client = new RespClient(fleet.address(node), 10_000)) {
                client.expect("OK", "SET", "key", "value");
                client.expect("OK", "SET", "active:key", "value");
                return;
            } catch (IOException failed) {
                if (!fleet.isRunning(node) || System.nanoTime() - start > TIMEOUT_SECONDS * 1e9) {
                    throw new IOException(fleet.logTail(node), failed);
                }
            }
        }
    }

    private void awaitLeader() throws IOException {
        for (int node = 0; node < fleet.size(); node++) {
            awaitWrites(fleet, node);
        }
        AdminClient admin =
                new AdminClient(fleet, Path.of("bin/murmur"), List.of(), List.of(), TIMEOUT_SECONDS * 1_000L);
        admin.await("the first node leads", () -> admin.status(0).led().leads().containsKey("default"));
    }

    /// Measures each case once.
    void round() throws IOException {
        awaitLeader();
        // The pause must not always begin at the same distance from a heartbeat.
        Pause.millis(ThreadLocalRandom.current().nextLong(250));
        long pausesBefore = pausesSeen();
        signalLeader("-STOP");
        long start = System.nanoTime();
        try {
            awaitWrites(fleet, 1);
            record("writes succeed after the leader is paused", start);
            while (pausesSeen() == pausesBefore && System.nanoTime() - start < TIMEOUT_SECONDS * 1e9) {
                Pause.millis(10);
            }
            record("the paused node is unreachable", start);
        } finally {
            signalLeader("-CONT");
        }
        awaitLeader();
        start = System.nanoTime();
        fleet.kill(0);
        awaitWrites(fleet, 1);
        record("writes succeed after the leader is killed", start);
        fleet.kill(2);
        start = System.nanoTime();
        fleet.start(2);
        awaitWrites(fleet, 2);
        record("a restarted node serves while another is dead", start);
        fleet.start(0);
        awaitLeader();
    }

    private long pausesSeen() throws IOException {
        return Files.readAllLines(fleet.logFile(1)).stream()
                .filter(line -> line.contains(MurmurFleet.name(0) + IdleNodes.UNREACHABLE))
                .count();
    }

    private void signalLeader(String signal) throws IOException {
        Commands.succeed(List.of("kill", signal, String.valueOf(fleet.pid(0))));
    }

    private void record(String what, long startNanos) {
        seconds.computeIfAbsent(what, _ -> new ArrayList<>()).add((System.nanoTime() - startNanos) / 1e9);
    }

    /// Returns a table row for each case, with the median and the range.
    List<String> rows(String build) {
        List<String> rows = new ArrayList<>();
        seconds.forEach((what, times) -> {
            Collections.sort(times);
            rows.add(String.format(
                    Locale.ROOT,
                    "| %s | %s | %.2f | %.2f to %.2f |",
                    what,
                    build,
                    times.get(times.size() / 2),
                    times.getFirst(),
                    times.getLast()));
        });
        return rows;
    }

    @Override
    public void close() {
        fleet.close();
    }
}
