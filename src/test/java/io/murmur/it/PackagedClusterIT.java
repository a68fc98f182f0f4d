package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.testing.Tier;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Uses Murmur as it is shipped: three processes with TLS and a password, the commands of `bin/murmur`, and a
/// [program][ClientProgram] with the client's jar. It has every protocol but `passive`, whose latest writes may be
/// missing while a node is down.
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
final class PackagedClusterIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Path ENV = Path.of("env");
    private static final String PASSWORD = "secret";
    private static final String SETTINGS = """
        murmur {
          cluster.partitions = 8
          namespaces {
            raft { protocol = raft }
            two { protocol = raft, together = off, commit = two-phase }
            three { protocol = raft, together = off, commit = three-phase }
            paxos { protocol = paxos }
            active { protocol = active }
          }
          tls { certificate = "node.pem", key = "node-key.pem", authorities = "authority.pem" }
          tls { clients = required, nodes = required }
          access.users.default.password = %s
        }
        """.formatted(PASSWORD);

    @TempDir
    private Path folder;

    private MurmurFleet fleet;
    private Process client;
    private int tasksSent;

    @AfterEach
    void stop() {
        if (client != null) {
            client.destroyForcibly().onExit().join();
        }
        if (fleet != null) {
            fleet.close();
        }
    }

    @Test
    void servesAClientThroughAKillABackupAndARestore() throws Exception {
        startCluster();
        startClient();
        ask("write before");

        // This is the only node that the client was given.
        fleet.kill(0);
        ask("write without", "find before");
        fleet.start(0);
        awaitReady(0, 2);

        String backups = folder.resolve("backups").toString();
        send("write during");
        murmur("backup", "--to", backups);
        ask("find during", "write after", "flush", "miss before", "miss without");
        murmur("restore", "--from", backups);
        ask("find before", "find without", "miss after");

        if (Tier.isFull()) {
            String dump = folder.resolve("dump.rdb").toString();
            murmur("export", dump);
            ask("flush", "miss before");
            murmur("import", dump, "--use-namespaces");
        }
        murmur("verify");

        // Each quorum now needs the node that was killed.
        fleet.kill(1);
        ask("find before", "find without", "write last");
        client.outputWriter().close();
        assertEquals(0, client.waitFor(), clientOutput());
    }

    private void startCluster() throws Exception {
        Tools.output(Tools.MURMUR, "certificates", "--folder", folder.toString(), "node=127.0.0.1");
        fleet = new MurmurFleet(Tools.MURMUR, folder, MurmurFleet.SHORT_LIVED, SETTINGS);
        for (int node = 0; node < fleet.size(); node++) {
            fleet.configure(node, "murmur.ports.single = " + Ports.free(1).getFirst() + "\n");
            fleet.start(node);
        }
        for (int node = 0; node < fleet.size(); node++) {
            awaitReady(node, 1);
        }
    }

    private void awaitReady(int node, int starts) {
        Supplier<String> log = () -> Tools.read(fleet.logFile(node));
        await(log, LIMIT, () -> {
            assertTrue(fleet.isRunning(node), log);
            return log.get()
                            .lines()
                            .filter(line -> line.contains(" ready: serving"))
                            .count()
                    >= starts;
        });
    }

    private void murmur(String... arguments) throws Exception {
        Tools.output(ENV, commandLine(arguments));
    }

    /// Returns the arguments with which `env` runs `bin/murmur` against the first node.
    private String[] commandLine(String... arguments) {
        List<String> command = new ArrayList<>();
        command.addAll(List.of("MURMUR_PASSWORD=" + PASSWORD, Tools.MURMUR.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--address", fleet.httpServer(0), "--authorities", authority()));
        return command.toArray(String[]::new);
    }

    private String authority() {
        return folder.resolve("authority.pem").toString();
    }

    private void startClient() throws IOException {
        client = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        ClientJarIT.JAR + File.pathSeparator + System.getProperty("java.class.path"),
                        ClientProgram.class.getName(),
                        "murmurs://default:" + PASSWORD + "@127.0.0.1:"
                                + fleet.address(0).getPort(),
                        authority())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("client.log").toFile())
                .start();
    }

    private void send(String task) throws IOException {
        client.outputWriter().append(task).append('\n').flush();
        tasksSent++;
    }

    /// Sends tasks to the client, and waits until it has finished them and all earlier ones.
    private void ask(String... tasks) throws IOException {
        for (String task : tasks) {
            send(task);
        }
        await(this::clientOutput, LIMIT, () -> {
            assertTrue(client.isAlive(), this::clientOutput);
            return clientOutput()
                            .lines()
                            .filter(line -> line.startsWith("done "))
                            .count()
                    == tasksSent;
        });
    }

    private String clientOutput() {
        return Tools.read(folder.resolve("client.log"));
    }
}
