package io.murmur.load.membership;

import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Ports;
import io.murmur.load.target.ProcessCpu;
import io.murmur.load.target.ServerProcess;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The processes of an idle cluster, which are observed only through the operating system and their logs.
record IdleNodes(List<Long> pids, List<Path> logs, Runnable stop) implements AutoCloseable {

    static final String REACHABLE = " is reachable";
    static final String UNREACHABLE = " is unreachable:";

    private static final int PACKET_HEADER_BYTES = 52;
    private static final int TIMEOUT_SECONDS = 300;

    /// What one node has used so far, on average.
    ///
    /// @param bytes what its open connections have sent, with TCP and IP headers and acknowledgements
    /// @param cpuMicros the CPU time without that of the JIT compiler
    record Use(double bytes, double cpuMicros) {}

    static IdleNodes ofMurmur(int size, Path program, Path folder) throws IOException {
        MurmurFleet fleet = new MurmurFleet(Site.onLoopback(size), program, folder, Map.of(), Failover.SETTINGS);
        for (int node = 0; node < size; node++) {
            fleet.start(node);
        }
        for (int node = 0; node < size; node++) {
            Failover.awaitWrites(fleet, node);
        }
        return new IdleNodes(
                IntStream.range(0, size).mapToObj(fleet::pid).toList(),
                IntStream.range(0, size).mapToObj(fleet::logFile).toList(),
                fleet::close);
    }

    static IdleNodes ofPekko(int size, Path folder) throws IOException {
        List<Integer> ports = Ports.free(size);
        List<ServerProcess> processes = new ArrayList<>();
        List<Path> logs = new ArrayList<>();
        for (int port : ports) {
            logs.add(Files.createDirectories(folder).resolve(port + ".log"));
            processes.add(ServerProcess.start(
                    List.of(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "--sun-misc-unsafe-memory-access=allow",
                            "-XX:+UseSerialGC",
                            "-Xmx256m",
                            "-cp",
                            System.getProperty("java.class.path"),
                            PlainPekkoNode.class.getName(),
                            String.valueOf(port),
                            ports.getFirst().toString()),
                    Map.of(),
                    logs.getLast()));
        }
        return new IdleNodes(
                processes.stream().map(ServerProcess::pid).toList(),
                logs,
                () -> processes.forEach(ServerProcess::kill));
    }

    Use use() throws IOException {
        long bytes = 0;
        for (String socket :
                Commands.run(List.of("ss", "-tinpOH")).output().lines().toList()) {
            if (pids.contains(field(socket, "pid="))) {
                bytes += field(socket, " bytes_sent:") + PACKET_HEADER_BYTES * field(socket, " segs_out:");
            }
        }
        long micros = ProcessCpu.ofProcesses(pids);
        for (long pid : pids) {
            micros -= ProcessCpu.ofThreads(pid).entrySet().stream()
                    .filter(thread -> thread.getKey().contains("CompilerThre"))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
        return new Use((double) bytes / pids.size(), (double) micros / pids.size());
    }

    private static long field(String line, String name) {
        Matcher matcher = Pattern.compile(name + "([0-9]+)").matcher(line);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
    }

    /// Sends a signal to the last node. Returns the seconds until the first other node has lost it, and until all have.
    String secondsToDetect(String signal) throws IOException {
        awaitComplete();
        Commands.succeed(List.of("kill", "-" + signal, pids.getLast().toString()));
        long startNanos = System.nanoTime();
        try {
            awaitIncomplete(count -> count > 0);
            long firstNanos = System.nanoTime();
            awaitIncomplete(count -> count == pids.size() - 1);
            return String.format(
                    Locale.ROOT,
                    "%.1f to %.1f",
                    (firstNanos - startNanos) / 1e9,
                    (System.nanoTime() - startNanos) / 1e9);
        } finally {
            if (signal.equals("STOP")) {
                Commands.succeed(List.of("kill", "-CONT", pids.getLast().toString()));
            }
        }
    }

    void awaitComplete() throws IOException {
        awaitIncomplete(count -> count == 0);
    }

    /// Waits for a number of nodes that miss a member. The last node is not asked.
    private void awaitIncomplete(IntPredicate isExpected) throws IOException {
        for (long start = System.nanoTime(); System.nanoTime() - start < TIMEOUT_SECONDS * 1e9; Pause.millis(20)) {
            int incomplete = 0;
            for (Path log : logs.subList(0, logs.size() - 1)) {
                int reachable = Files.readAllLines(log).stream()
                        .mapToInt(line -> line.endsWith(REACHABLE) ? 1 : line.contains(UNREACHABLE) ? -1 : 0)
                        .sum();
                incomplete += reachable < pids.size() - 1 ? 1 : 0;
            }
            if (isExpected.test(incomplete)) {
                return;
            }
        }
        throw new IOException("the nodes did not report the change; see " + logs.getFirst());
    }

    @Override
    public void close() {
        stop.run();
    }
}
