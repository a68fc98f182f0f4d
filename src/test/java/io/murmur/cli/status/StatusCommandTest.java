package io.murmur.cli.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.load.target.Ports;
import io.murmur.machine.NodeId;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.ServerFixture;
import io.murmur.server.http.status.FailureDetection;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.Address;
import io.murmur.tool.NodeHttp;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs `murmur status` against the HTTP servers of three [FakeNodeView]s.
@Execution(ExecutionMode.CONCURRENT)
final class StatusCommandTest {

    private static final String PATIENCE = "--timeout=1m";

    private final ServerFixture servers = new ServerFixture();
    private final List<FakeNodeView> views = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private String output = "";

    @BeforeEach
    void open() throws IOException {
        for (int node = 0; node < 3; node++) {
            views.add(new FakeNodeView(node));
            ports.add(servers.open(views.get(node)));
        }
        ports(ports);
    }

    private void ports(List<Integer> shown) {
        for (FakeNodeView view : views) {
            for (int node = 0; node < 3; node++) {
                view.see(node, true, 5_000, "up", "127.0.0.1:" + shown.get(node));
            }
        }
    }

    @AfterEach
    void close() {
        servers.close();
    }

    @Test
    void findsAllNodesThroughOne() {
        assertEquals(0, run(PATIENCE, "--address", "127.0.0.1:" + ports.get(1)));
        assertTrue(output.startsWith("All 3 nodes are ready.\n"), output);
    }

    /// Without `--address`, the command tries the nodes of `murmur dev` first, then the node of this machine.
    @Test
    void triesNextAddressesIfNoNodeResponds() throws IOException {
        List<Address> dev = List.of(
                new Address("127.0.0.1", Ports.free(1).getFirst()),
                new Address("127.0.0.1", Ports.free(1).getFirst()));
        List<Address> node = List.of(new Address("127.0.0.1", ports.get(1)));
        try (StatusQuery query =
                new StatusQuery(NodeHttp.anonymous(null), Duration.ofMinutes(1), Duration.ofMinutes(1))) {
            assertEquals(
                    3,
                    query.queryFirstRespondingGroup(List.of(dev, node))
                            .statuses()
                            .size());
            assertEquals(
                    2,
                    query.queryFirstRespondingGroup(List.of(dev, List.of()))
                            .rows()
                            .size());
        }
    }

    @Test
    void showsNodeOnceIfAskedTwice() throws IOException {
        String twice = "127.0.0.1:" + ports.get(0) + ",localhost:" + ports.get(0);
        assertEquals(0, run(PATIENCE, "--json", "--address", twice));
        assertEquals(3, json().get("nodes").size());
    }

    @Test
    void warnsOfLostData() {
        views.get(1).loseData(1);
        views.get(1).see(1, true, 1_000, "up", "127.0.0.1:" + ports.get(1));
        assertEquals(0, run(PATIENCE, "--address", "127.0.0.1:" + ports.get(0)));
        assertTrue(output.contains("! b applies writes, but neither acknowledges them"), output);
    }

    @Test
    void warnsOfTunedSettingsWithoutBlockingARestart() {
        var rate = new TunedSetting(TunedSetting.REPAIR_RATE, "4194304", "16777216");
        views.get(0).tune(rate);
        views.get(2).tune(rate, new TunedSetting(TunedSetting.SLOW_THRESHOLD, "-1", "100000"));
        assertEquals(0, run(PATIENCE, "--address", "127.0.0.1:" + ports.get(0)));
        assertEquals(
                List.of(
                        "! the repair rate of a and c is tuned to 4.0 MiB/s; murmur tune --reset restores the"
                                + " configured 16.0 MiB/s",
                        "! the slow threshold of c is tuned to off; murmur tune --reset restores the configured 100 ms",
                        "All 3 nodes are ready."),
                output.lines().limit(3).toList());
        assertEquals(
                0,
                run(PATIENCE, "--can-restart", "--allow-downtime", "--address", "127.0.0.1:" + ports.get(0)),
                output);
    }

    @Test
    void warnsOfCorruptRows() {
        views.get(2).have(new NodeStatus.Integrity(0.5, 0, 60, 3));
        assertEquals(0, run(PATIENCE, "--address", "127.0.0.1:" + ports.get(0)));
        assertTrue(output.contains("! c has read corrupt rows 3 times"), output);
    }

    @Test
    void warnsOfUnfetchedPassiveWrites() {
        views.get(2).have(new NodeStatus.Integrity(0.5, 4.9, 60, 0));
        assertEquals(0, run(PATIENCE, "--address", "127.0.0.1:" + ports.get(0)));
        assertFalse(output.contains("passive"), output);
        views.get(2).have(new NodeStatus.Integrity(0.5, 61, 60, 0));
        assertEquals(0, run(PATIENCE, "--address", "127.0.0.1:" + ports.get(0)));
        assertTrue(output.contains("! other replicas have not fetched passive writes of c for 1 min"), output);
    }

    @Test
    void failsWhenANodeIsNotReady() {
        views.get(2).become(NodeView.State.STOPPING, "It finishes 3 operations.");
        assertEquals(1, run(PATIENCE, "--address", "127.0.0.1:" + ports.get(0)));
        assertTrue(output.startsWith("! c is not ready, it is stopping: It finishes 3 operations.\n"), output);
    }

    @Test
    void failsWhenANodeDoesNotAnswer() throws IOException {
        int nobody = Ports.free(1).getFirst();
        ports(List.of(ports.get(0), nobody, ports.get(2)));
        assertEquals(1, run(PATIENCE, "--json", "--address", "127.0.0.1:" + ports.get(0), "127.0.0.1:" + nobody));
        JsonNode document = json();
        assertFalse(document.get("healthy").asBoolean());
        JsonNode b = document.get("nodes").get(1);
        assertEquals("b", b.get("name").asString());
        assertEquals("connection refused", b.get("silence").asString());
        assertFalse(b.has("status"));
        assertEquals(
                "b does not answer at 127.0.0.1:" + nobody + ": connection refused",
                document.get("warnings").get(0).asString());
    }

    @Test
    void failsAfterTimeout() throws IOException {
        try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + mute.getLocalPort();
            assertEquals(1, run("--timeout", "100ms", "--address", address));
            assertEquals("! " + address + " does not answer: no answer within 100 ms\nNo node answered.\n", output);
        }
    }

    @Test
    void givesAnUnreachableMemberOnlyTheShortTimeout() throws IOException {
        try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                StatusQuery query =
                        new StatusQuery(NodeHttp.anonymous(null), Duration.ofMinutes(1), Duration.ofMillis(100))) {
            Address address = new Address("127.0.0.1", paused.getLocalPort());
            views.get(0).see(1, false, 5_000, "up", address.toString());
            List<StatusResult> results = query.queryAll(List.of(address, new Address("127.0.0.1", ports.get(0))));
            assertEquals(new StatusResult.Failed(address, "no answer within 100 ms", false), results.getFirst());
        }
    }

    @Test
    void explainsThatAddressIsARedisPort() throws Exception {
        try (ServerSocket redis = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread server = Thread.startVirtualThread(() -> {
                try (Socket client = redis.accept()) {
                    client.getInputStream().read();
                    client.getOutputStream().write("-ERR unknown command\r\n".getBytes(StandardCharsets.US_ASCII));
                    client.getInputStream().transferTo(OutputStream.nullOutputStream());
                } catch (IOException failed) {
                    throw new UncheckedIOException(failed);
                }
            });
            String address = "127.0.0.1:" + redis.getLocalPort();
            assertEquals(1, run(PATIENCE, "--address", address));
            assertTrue(
                    output.startsWith("! " + address + " returned no status: it does not speak HTTP; "
                            + Address.NOT_FOUND_ADVICE),
                    output);
            server.join();
        }
    }

    @Test
    void reportsUnexpectedHttpResponses() throws IOException {
        views.get(0).breakKeys();
        String address = "127.0.0.1:" + ports.get(0);
        assertEquals(1, run(PATIENCE, "--address", address));
        assertEquals("! " + address + " returned no status: HTTP 500\nNo node returned its status.\n", output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a:", ":1", "a:0", "a:70000", "a:1/status", "http://a:1", "x@a:1", "a:1?b"})
    void refusesInvalidAddresses(String address) {
        assertEquals(2, run("--address", address));
        assertTrue(output.contains("is not the address of an HTTP server; it must be host:port"), output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "0s", "-1s", "11m", "1h", "9999999ms", ""})
    void refusesInvalidTimeouts(String timeout) {
        assertEquals(2, run("--timeout", timeout));
        assertTrue(output.contains("it must be from 1ms to 10m"), output);
    }

    @Test
    void printsHelp() {
        assertEquals(0, run("--help"));
        assertTrue(output.contains("Usage: status"), output);
    }

    private int run(String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text);
        int exit = new CommandLine(new StatusCommand(Map.of()))
                .setOut(writer)
                .setErr(writer)
                .execute(arguments);
        writer.flush();
        output = text.toString();
        return exit;
    }

    private JsonNode json() throws IOException {
        return new JsonMapper().readTree(output);
    }

    private void agreeOn(int replicas, Namespace only) {
        List<NodeId> nodes = List.of(FakeNodeView.id(0), FakeNodeView.id(1), FakeNodeView.id(2));
        var map = Planner.firstMap(nodes, new Partitions(16), replicas);
        views.forEach(view -> view.agreeOn(map, new Namespaces(only, List.of())));
    }

    private int checkRestart(String... options) {
        return run(Stream.concat(
                        Stream.of(PATIENCE, "--address", "127.0.0.1:" + ports.getFirst(), "--can-restart"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void restartCheckSkipsOnlyPekkoOnRequest() {
        agreeOn(3, TestNamespace.active("default", 2, 2));
        assertEquals(0, checkRestart(), output);

        views.get(1).see(2, true, 5_000, "joining", "127.0.0.1:" + ports.get(2));
        assertEquals(1, checkRestart("--wait", "1ms"), output);
        assertTrue(output.contains("c is not up in Pekko Cluster: b sees it as joining"), output);
        assertEquals(0, checkRestart("--ignore-pekko"), output);

        views.get(2).fetch(1);
        views.get(0).see(1, false, 5_000, "up", "127.0.0.1:" + ports.get(1));
        assertEquals(1, checkRestart("--ignore-pekko", "--json"), output);
        assertTrue(
                output.contains("the replicas on c are catching up") && output.contains("a does not reach b"), output);
    }

    @ParameterizedTest
    @CsvSource({
        "3, 2, 2, false, 0",
        "3, 3, 1, false, 1",
        "3, 1, 3, false, 1",
        "2, 2, 1, false, 1",
        "2, 2, 2, true, 0",
        "1, 1, 1, false, 1"
    })
    void restartCheckNeedsQuorumsWithoutOneNode(int replicas, int w, int r, boolean isSloppy, int exitCode) {
        agreeOn(replicas, TestNamespace.active("default", w, r, isSloppy));

        assertEquals(exitCode, checkRestart("--wait", "10m"), output);
        assertEquals(exitCode == 1, output.contains("add --allow-downtime"), output);
        assertEquals(0, checkRestart("--allow-downtime"), output);
        assertEquals(exitCode == 1, output.contains("requests fail in these namespaces"), output);
    }

    @Test
    void restartCheckWaitsUntilPassiveWritesAreFetched() {
        views.get(0).have(new NodeStatus.Integrity(0.5, 30, 3_600, 0));

        assertEquals(1, checkRestart("--ignore-pekko"), output);
        assertTrue(output.contains("have not fetched passive writes of a"), output);
    }

    @Test
    void showsEachSuspicionOnceAndASlowNode() {
        List<FailureDetection.Suspicion> known = List.of(new FailureDetection.Suspicion("a", "b", 5, false, true));
        views.get(0).setFailureDetection(new FailureDetection(List.of(), List.of(), known, 0));
        views.get(2).setFailureDetection(new FailureDetection(List.of(), List.of(), known, 1.2));

        assertEquals(0, run(PATIENCE, "--address", "127.0.0.1:" + ports.getFirst()), output);
        assertTrue(output.contains("""
            node  suspects  phi  verdict
            a     b         5    late, but it replies to other nodes
            c was slow itself, and waits 1.2 s longer for other nodes
            """), output);
        assertEquals(1, checkRestart(), output);
    }
}
