package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.plan.PlanCommand;
import io.murmur.cli.recover.RecoverCommand;
import io.murmur.cli.status.StatusCommand;
import io.murmur.load.target.Ports;
import io.murmur.node.settings.NodeSettings;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.storage.OfflineCopy;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/// Runs the nodes n1 to n3 in this process, with every kind of namespace, and runs operator commands against them.
final class OperatedNodes implements AutoCloseable {

    /// One key of each kind of namespace.
    static final List<String> KEYS = List.of("together", "spread:key", "paxos:key", "active:key", "passive:key");

    private static final int NODES = 3;

    /// The exit code and output of a command.
    record Ended(int exitCode, String output) {

        void assertIs(int expected, String part) {
            assertEquals(expected, exitCode, output);
            assertTrue(output.contains(part), output);
        }
    }

    /// The messages with which nodes have requested that their process exit.
    final List<String> stops = new CopyOnWriteArrayList<>();

    private final Path folder;
    private final List<Integer> ports;
    private final Map<Integer, MurmurNode> nodes = new ConcurrentSkipListMap<>();
    private final Map<Integer, NodeSettings> settings = new TreeMap<>();

    OperatedNodes(Path folder) throws IOException {
        this.folder = folder;
        this.ports = Ports.free(NODES);
    }

    Path data(int node) {
        return folder.resolve("n" + node);
    }

    int port(int node) {
        return ports.get(node - 1);
    }

    String address(int node) {
        return "127.0.0.1:" + port(node);
    }

    String entry(int node) {
        return "\"n" + node + "=" + address(node) + "\"";
    }

    /// Creates the configuration of a node.
    ///
    /// @param named the number of nodes that the configuration lists, counted from n1
    void configure(int node, int named, String more) throws Exception {
        String entries = Stream.iterate(1, each -> each + 1)
                .limit(named)
                .map(this::entry)
                .collect(Collectors.joining(","));
        settings.put(node, NodeSettings.read(ConfigFactory.parseString("""
            murmur {
              node { name = n%d, host = "127.0.0.1", data = "%s" }
              ports { redis = 0, single = 0, http = 0, internal = %d }
              cluster { nodes = [%s], replicas = %d, partitions = 4, join-token = hello }
              namespaces {
                default.protocol = raft
                spread { protocol = raft, together = off }
                paxos.protocol = paxos
                active.protocol = active
                passive.protocol = passive
              }
            }
            %s
            """.formatted(
                        node, data(node), ports.get(node - 1), entries, named, more))));
    }

    /// Starts nodes as with `--accept-loss`. The flag has no effect if no data was lost.
    void start(int... some) throws StartRefused {
        for (int node : some) {
            nodes.put(node, MurmurNode.start(Objects.requireNonNull(settings.get(node)), true, stops::add));
        }
    }

    /// Starts with n1 alone, and lets the others join.
    void grow() throws Exception {
        configure(1, 1, "murmur.formation.founder-wait = 0 s");
        configure(2, 1, "");
        configure(3, 1, "");
        start(1, 2, 3);
        awaitInTouch(1, 2, 3);
        // The status shows a node as reachable a moment before plans accept it.
        await("the nodes may join", () -> plan(1, "join").exitCode() == 0);
        plan(1, "replicas 3").assertIs(0, "Draft");
        plan(1, "commit").assertIs(0, "The last plan is done");
    }

    MurmurNode node(int node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    void stop(int... some) throws IOException {
        for (int node : some) {
            nodes.remove(node).close();
        }
    }

    /// Waits until an empty node has replaced a lost node, and then restarts it as its process would.
    void restartInPlaceOfLost(int node) throws Exception {
        node(node).awaitEnd();
        assertTrue(node(node).wantsRestart());
        start(node);
    }

    void wipe(int node) throws IOException {
        if (Files.exists(data(node))) {
            // Move the directory instead of deleting it, because a stopped node may still be writing a small file.
            Files.move(data(node), Files.createTempDirectory(folder, "wiped").resolve("data"));
        }
    }

    void backUp(int node, Path to) throws IOException {
        assertInstanceOf(OfflineCopy.Outcome.Intact.class, OfflineCopy.copy(data(node), to));
    }

    void restore(int node, Path backup) throws IOException {
        wipe(node);
        Files.createDirectories(folder);
        try (Stream<Path> files = Files.walk(backup)) {
            for (Path file : files.toList()) {
                Files.copy(file, data(node).resolve(backup.relativize(file).toString()));
            }
        }
    }

    /// Waits until these nodes are ready, and each of them considers the replicas on all of them available.
    void awaitInTouch(int... some) throws Exception {
        for (int node : some) {
            await(
                    "n" + node + " is reachable",
                    () -> node(node).view().readiness().isReady()
                            && node(node).view().members().stream()
                                            .filter(one -> one.reachable() && one.answers())
                                            .count()
                                    >= some.length);
        }
    }

    void awaitSaid(int node, String part) throws Exception {
        await(part, () -> node(node).view().readiness().detail().contains(part));
    }

    String ask(int node, String... words) throws IOException {
        try (RawClient client = new RawClient(node(node).view().singlePort())) {
            return client.ask(words);
        }
    }

    /// Sets all [#KEYS], and waits until each running node returns the new value.
    void writeAll(int node, String value) throws Exception {
        for (String key : KEYS) {
            await("SET " + key, () -> ask(node, "SET", key, value).equals("OK"));
        }
        for (int each : nodes.keySet()) {
            awaitAll(each, value);
        }
    }

    void awaitAll(int node, String value) throws Exception {
        for (String key : KEYS) {
            await(key + " is " + value, () -> ask(node, "GET", key).equals('"' + value + '"'));
        }
    }

    Ended plan(int node, String line) {
        return run(new PlanCommand(Map.of(), false), node, line);
    }

    Ended recover(int node, String line) {
        return run(new RecoverCommand(Map.of()), node, line);
    }

    Ended status(int node) {
        return run(new StatusCommand(Map.of()), node, "");
    }

    Ended run(Object command, int node, String line) {
        StringWriter printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed, true);
        CommandLine parser =
                command instanceof CommandLine withSubcommands ? withSubcommands : new CommandLine(command);
        int exitCode = parser.setOut(writer)
                .setErr(writer)
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(("--address 127.0.0.1:" + node(node).httpPort() + " " + line)
                        .strip()
                        .split(" ", -1));
        return new Ended(exitCode, printed.toString());
    }

    @Override
    public void close() throws IOException {
        for (MurmurNode node : nodes.values()) {
            node.close();
        }
    }
}
