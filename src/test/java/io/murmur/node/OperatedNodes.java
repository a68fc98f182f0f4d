package io.murmur.node;

import static io.murmur.testing.Await.await;
import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.plan.PlanCommand;
import io.murmur.cli.recover.RecoverCommand;
import io.murmur.cli.status.StatusCommand;
import io.murmur.config.settings.NodePlace;
import io.murmur.config.settings.NodeSettings;
import io.murmur.lab.proxy.FaultProxy;
import io.murmur.load.target.Ports;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.storage.OfflineCopy;
import io.murmur.testing.Tier;
import io.murmur.tool.PortProbe;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/// Runs the complete nodes n1, n2 and so on in this process, and runs operator commands against them.
///
/// A node that asks its process to exit keeps running. [#close] then fails, unless the test has called [#awaitStop].
public final class OperatedNodes implements AutoCloseable {

    /// One key of each kind of namespace.
    static final List<String> KEYS = List.of("together", "spread:key", "paxos:key", "active:key", "passive:key");

    /// The settings for one namespace of each kind.
    static final String ALL_PROTOCOLS = """
        murmur.namespaces {
          default.protocol = raft
          spread { protocol = raft, together = off }
          paxos.protocol = paxos
          active.protocol = active
          passive.protocol = passive
        }
        """;

    private static final int NODES_MAX = 5;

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
    private final Map<Integer, String> configurations = new TreeMap<>();
    private List<Integer> clientPorts = List.of();
    private final String common;
    private @Nullable FaultProxy proxy;
    private boolean acceptsLoss;
    private boolean expectsStops;

    /// Prepares nodes that have every kind of namespace.
    public OperatedNodes(Path folder) throws IOException {
        this(folder, ALL_PROTOCOLS);
    }

    /// Prepares nodes whose namespaces and other shared settings are given in HOCON.
    public OperatedNodes(Path folder, String common) throws IOException {
        this.folder = folder;
        this.common = common;
        this.ports = Ports.free(NODES_MAX);
    }

    /// Makes all later starts behave as with `--accept-loss`.
    OperatedNodes acceptingLoss() {
        acceptsLoss = true;
        return this;
    }

    /// Makes the plain port and the HTTP port of each node stay the same at a restart. Call this before the nodes are
    /// configured.
    OperatedNodes keepingPorts() throws IOException {
        clientPorts = Ports.free(2 * NODES_MAX);
        return this;
    }

    /// Puts a [FaultProxy] between the nodes. Call this before they are configured.
    public OperatedNodes behindProxy() throws IOException {
        List<FaultProxy.Route> routes = new ArrayList<>();
        for (int port : ports) {
            List<Integer> more = Ports.free(3);
            routes.add(new FaultProxy.Route(port, more.get(0), new NodePlace.BehindProxy(more.get(1), more.get(2))));
        }
        proxy = new FaultProxy(routes);
        return this;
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
    public void configure(int node, int named, String more) {
        String entries = Stream.iterate(1, each -> each + 1)
                .limit(named)
                .map(this::entry)
                .collect(Collectors.joining(","));
        // By default, each stop waits up to a second for nodes that have stopped earlier, and for Pekko Cluster.
        String quickStop = Tier.choose(
                "pekko.remote.artery.advanced.shutdown-flush-timeout = 50 ms\nmurmur.shutdown.pekko-leave = 0 s\n", "");
        configurations.put(
                node,
                quickStop
                        + """
                        murmur {
                          node { name = n%d, host = "127.0.0.1", data = "%s", io-uring = %s }
                          ports { redis = 0, single = 0, http = 0, internal = %d }
                          cluster { nodes = [%s], replicas = %d, partitions = 4, join-token = hello }
                        }
                        %s
                        %s
                        %s
                        """.formatted(
                                        node,
                                        data(node),
                                        // Most containers forbid io_uring, so both drivers must be tested.
                                        node % 2 == 0 ? "off" : "on",
                                        port(node),
                                        entries,
                                        named,
                                        proxySettings(node) + clientPortSettings(node),
                                        common,
                                        more));
    }

    private String clientPortSettings(int node) {
        return clientPorts.isEmpty()
                ? ""
                : "\nmurmur.ports { single = %d, http = %d }"
                        .formatted(clientPorts.get(2 * node - 2), clientPorts.get(2 * node - 1));
    }

    private String proxySettings(int node) {
        if (proxy == null) {
            return "";
        }
        FaultProxy.Route route = proxy.routeOf(node - 1);
        return "murmur.ports { links = %d, behind-proxy { internal = %d, links = %d } }"
                .formatted(
                        route.links(), route.behind().internal(), route.behind().links());
    }

    String configuration(int node) {
        return Objects.requireNonNull(configurations.get(node));
    }

    public void start(int... some) throws Exception {
        for (int node : some) {
            if (proxy != null) {
                proxy.listen(node - 1);
            }
            NodeSettings settings = NodeSettings.read(ConfigFactory.parseString(configuration(node)));
            nodes.put(node, MurmurNode.start(settings, acceptsLoss, stops::add));
        }
    }

    /// Starts `count` nodes as the founders of a cluster, and waits until they serve. Stops them if that fails.
    public OperatedNodes form(int count, String more) throws Exception {
        int[] all = IntStream.rangeClosed(1, count).toArray();
        for (int node : all) {
            configure(node, count, "murmur.formation.founder-wait = 0 s\n" + more);
        }
        try {
            start(all);
            awaitInTouch(all);
            return this;
        } catch (Exception | AssertionError failure) {
            stopAllAtOnce();
            throw failure;
        }
    }

    /// Starts with n1 alone, and lets n2 and n3 join. This takes three times as long as [#form].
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

    /// Starts three nodes for a test that holds for any cluster. Only the full tier takes the time to [#grow] it.
    void formOrGrow() throws Exception {
        if (Tier.choose(false, true)) {
            grow();
        } else {
            form(3, "");
        }
    }

    public MurmurNode node(int node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    public int plainPort(int node) {
        return node(node).view().singlePort();
    }

    /// Returns the value for the option `--address`.
    public String httpAddress(int node) {
        return "127.0.0.1:" + node(node).httpPort();
    }

    /// Returns a URL for the Java client. Its timeouts are long, because the machine may be busy.
    public String url(int node) {
        return "murmur://127.0.0.1:" + plainPort(node) + "?timeout=90s&connect-timeout=60s&silence=20s";
    }

    RawClient connect(int node) throws IOException {
        return new RawClient(plainPort(node));
    }

    public void stop(int... some) throws IOException {
        for (int node : some) {
            nodes.remove(node).close();
            if (proxy != null) {
                proxy.stopListening(node - 1);
            }
            PortProbe.awaitRelease(port(node));
        }
    }

    /// Cuts or restores all links of a node. It needs [#behindProxy].
    public void isolate(int node, boolean isCut) {
        Objects.requireNonNull(proxy).isolate(node - 1, isCut);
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
        copy(backup, data(node));
    }

    /// Copies the data directory of a stopped node. Unlike [#backUp], this does not mark the result as a copy.
    Path copyData(int node, Path to) throws IOException {
        copy(data(node), to);
        return to;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    /// Waits until these nodes are ready, and each of them considers the replicas on all of them available.
    public void awaitInTouch(int... some) {
        for (int node : some) {
            await(
                    () -> "n" + node + " is ready and reaches the others: "
                            + node(node).view().readiness() + stops,
                    () -> node(node).view().readiness().isReady() && reachedBy(node) >= some.length);
        }
    }

    /// Returns the number of members that a node considers available, including itself.
    public long reachedBy(int node) {
        return node(node).view().members().stream()
                .filter(one -> one.reachable() && one.answers())
                .count();
    }

    /// Waits until all nodes offer a feature. A client that connects earlier learns of it only later.
    public void awaitFeature(String feature) {
        for (int node : nodes.keySet()) {
            await(
                    "n" + node + " offers " + feature,
                    () -> ask(node, "KV.TOPOLOGY").contains(feature));
        }
    }

    /// Waits until a node asks its process to exit, with a message that contains `part`.
    void awaitStop(String part) {
        expectsStops = true;
        await(() -> part + " in " + stops, () -> stops.stream().anyMatch(message -> message.contains(part)));
    }

    public void awaitSaid(int node, String part) {
        awaitValue(part, () -> node(node).view().readiness().detail(), detail -> detail.contains(part));
    }

    public String ask(int node, String... words) throws IOException {
        try (RawClient client = connect(node)) {
            return client.ask(words);
        }
    }

    /// Sets all [#KEYS], and waits until each running node returns the new value.
    void writeAll(int node, String value) {
        for (String key : KEYS) {
            await("SET " + key, () -> ask(node, "SET", key, value).equals("OK"));
        }
        for (int each : nodes.keySet()) {
            awaitAll(each, value);
        }
    }

    void awaitAll(int node, String value) {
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
                .execute(("--address " + httpAddress(node) + " " + line).strip().split(" ", -1));
        return new Ended(exitCode, printed.toString());
    }

    @Override
    public void close() throws IOException {
        List<String> unexpected = expectsStops ? List.of() : List.copyOf(stops);
        stopAllAtOnce();
        assertEquals(List.of(), unexpected, "nodes have asked their process to exit");
    }

    private void stopAllAtOnce() throws IOException {
        List<Future<?>> closed = new ArrayList<>();
        try (FaultProxy _ = proxy;
                ExecutorService threads = Executors.newCachedThreadPool()) {
            for (MurmurNode node : nodes.values()) {
                closed.add(threads.submit(() -> {
                    node.close();
                    return node;
                }));
            }
        }
        for (Future<?> each : closed) {
            if (each.state() == Future.State.FAILED) {
                throw new IOException("a node did not stop cleanly", each.exceptionNow());
            }
        }
    }
}
