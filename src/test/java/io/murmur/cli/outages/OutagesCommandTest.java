package io.murmur.cli.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.leaderless.outage.ConflictOutcome;
import io.murmur.leaderless.outage.ConflictingKey;
import io.murmur.leaderless.outage.Outage;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.load.target.Ports;
import io.murmur.machine.Key;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.ServerFixture;
import io.murmur.server.http.status.StatusJson;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

/// Runs `murmur outages` against the HTTP servers of three [FakeNodeView]s.
@Execution(ExecutionMode.CONCURRENT)
final class OutagesCommandTest {

    private static final long NOON = 1_700_000_000_000L;

    private final ServerFixture servers = new ServerFixture();
    private final List<FakeNodeView> views = new ArrayList<>();
    private String address = "";
    private String output = "";

    @BeforeEach
    void open() throws Exception {
        List<Integer> ports = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            views.add(new FakeNodeView(node));
            ports.add(servers.open(views.get(node)));
        }
        for (FakeNodeView view : views) {
            for (int node = 0; node < 3; node++) {
                view.see(node, true, 90_000, "up", "127.0.0.1:" + ports.get(node));
            }
        }
        address = "127.0.0.1:" + ports.getFirst();
    }

    @AfterEach
    void close() {
        servers.close();
    }

    /// Creates a network partition that began at noon and lasted a minute.
    private static Outage outage(int peer, long agreedMillis) {
        return new Outage(
                FakeNodeView.id(peer),
                false,
                NOON,
                NOON + 60_000,
                1_234,
                56,
                7_800,
                agreedMillis,
                1,
                List.of(new ConflictingKey(3, Key.of("cart:7"))));
    }

    private static Outage start(int peer) {
        return new Outage(
                FakeNodeView.id(peer), true, NOON - 90_000, NOON - 89_000, 0, 0, 0, NOON - 88_000, 0, List.of());
    }

    private int run(String... arguments) {
        StringWriter out = new StringWriter();
        CommandLine line = new CommandLine(new OutagesCommand(Map.of()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages());
        int exit = line.execute(arguments);
        output = out.toString();
        return exit;
    }

    private void assertSays(String text) {
        assertTrue(output.contains(text), output);
    }

    @Test
    void showsOnePartitionAsBothSidesSawIt() {
        views.get(0)
                .sawCuts(new OutageHistory(List.of(outage(2, NOON + 61_500))), ConflictOutcome.SEVERAL_VALUES_STAND);
        views.get(2)
                .sawCuts(new OutageHistory(List.of(outage(0, NOON + 62_000))), ConflictOutcome.SEVERAL_VALUES_STAND);
        assertEquals(0, run("--address", address), output);
        assertEquals(1, output.lines().filter(line -> line.contains("UTC")).count(), output);
        assertSays("a     c                  22:13:20.000  22:14:20.000  60.0 s  1234             56 (7.6 KiB)  1.5 s");
        assertSays("c     a                  22:13:20.000  22:14:20.000  60.0 s  1234             56 (7.6 KiB)  2.0 s");
        assertSays("written on both sides: 1 key\n    1 several values stand\n    \"cart:7\": several values stand");
        assertSays("All nodes have converged again.");
    }

    private static OutageHistory startWithDecisions(int peer, long count, String... keys) {
        List<ConflictingKey> listed =
                Stream.of(keys).map(key -> new ConflictingKey(3, Key.of(key))).toList();
        return new OutageHistory(List.of(new Outage(
                FakeNodeView.id(peer),
                true,
                NOON,
                NOON + 1_000,
                0,
                0,
                0,
                NOON + 2_000,
                0,
                List.of(),
                count,
                listed,
                false)));
    }

    @Test
    void showsConflictingDecisionsOfBothSides() throws Exception {
        views.get(0).sawCuts(startWithDecisions(2, 1, "lock"), ConflictOutcome.DELETED);
        assertEquals(0, run("--address", address), output);
        assertSays("  decided on both sides: 1 key; two clients may both have won\n    \"lock\"\n");

        views.get(2).sawCuts(startWithDecisions(0, 3, "lock", "jobs"), ConflictOutcome.DELETED);
        assertEquals(0, run("--address", address), output);
        assertSays("at least 2 keys; two clients may both have won\n    \"jobs\"\n    \"lock\"\n");

        assertEquals(0, run("--address", address, "--json"), output);
        var seen = new JsonMapper().readTree(output).at("/nodes/2/cuts/0");
        assertEquals(3, seen.path("conflictingDecisions").asInt());
        assertEquals("[\"lock\",\"jobs\"]", seen.path("decidedKeys").toString());
    }

    @Test
    void readsTheOutagesOfAnEarlierRelease() throws Exception {
        String json = """
            {"format": 1, "node": "a", "cluster": "c1", "at": "2023-11-14T22:13:20Z", "cuts": [{"peer": "b",
             "sinceStart": false, "from": "2023-11-14T22:13:20Z", "seconds": 1, "writes": 0, "objects": 0, "bytes": 0,
             "conflicts": 1, "keys": [{"key": "k", "fate": "deleted"}]}]}
            """;
        String text =
                SharedOutageText.text(SharedOutage.groupByTime(List.of(StatusJson.readOutages(json.getBytes(UTF_8)))));
        assertTrue(text.contains("written on both sides: 1 key") && !text.contains("decided"), text);
    }

    /// If writes need a majority of the replicas, clients cannot write on both sides of a network partition.
    @Test
    void saysThatRaftWritesAreNotCounted() {
        views.getFirst().know(FakeNodeView.ledKey(Key.of("orders:7"), State.COMPARED));
        assertEquals(0, run("--address", address), output);
        assertEquals("No node remembers a network partition.\n", output);
        views.getFirst()
                .sawCuts(new OutageHistory(List.of(outage(2, NOON + 61_500))), ConflictOutcome.SEVERAL_VALUES_STAND);
        assertEquals(0, run("--address", address), output);
        assertSays("Not counted: writes in namespaces with a leader (orders). There, only a side with most replicas");
        assertSays("Not counted: writes in paxos namespaces (locks).");
    }

    @Test
    void failsWhileReplicasStillDiffer() {
        views.get(1).sawCuts(new OutageHistory(List.of(outage(2, Outage.NOT_YET))), ConflictOutcome.SUPERSEDED);
        assertEquals(1, run("--address", address), output);
        assertSays("Not all nodes have converged again.");
    }

    @Test
    void showsStartsWithoutMissedWritesOnlyOnRequest() {
        views.get(0).sawCuts(new OutageHistory(List.of(start(1), start(2))), ConflictOutcome.SUPERSEDED);
        assertEquals(0, run("--address", address), output);
        assertEquals("No node remembers a network partition.\n", output);
        assertEquals(0, run("--address", address, "--starts"), output);
        assertSays("start 22:11:50.000");
    }

    @Test
    void reportsUnresponsiveNodes() throws Exception {
        String closed = "127.0.0.1:" + Ports.free(1).getFirst();
        views.get(0).see(2, false, 1_000, "none", closed);
        assertEquals(1, run("--address", address), output);
        assertSays("c did not report its outages: no node responds at " + closed + "\n");
    }

    @Test
    void printsJson() throws Exception {
        views.get(0).sawCuts(new OutageHistory(List.of(outage(2, NOON + 61_500))), ConflictOutcome.DELETED);
        assertEquals(0, run("--address", address, "--json"), output);
        var document = new JsonMapper().readTree(output);
        assertEquals(3, document.path("nodes").size());
        var seen = document.path("nodes").path(0).path("cuts").path(0);
        assertEquals("c", seen.path("peer").asString());
        assertEquals(1.5, seen.path("agreedSeconds").asDouble());
        assertEquals("deleted", seen.path("keys").path(0).path("fate").asString());
    }
}
