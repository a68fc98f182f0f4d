package io.murmur.cli.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ListNames;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.ServerFixture;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

/// Runs `murmur explain` against the HTTP server of a [FakeNodeView].
@Execution(ExecutionMode.CONCURRENT)
final class ExplainCommandTest {

    private final ServerFixture servers = new ServerFixture();
    private final FakeNodeView view = new FakeNodeView(0);
    private Key key = Key.of("user:1");
    private String address = "";
    private String output = "";

    @BeforeEach
    void open() throws Exception {
        address = "127.0.0.1:" + servers.open(view);
        know(List.of());
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private static final Dot DOT = new Dot(new ActorId(FakeNodeView.id(1), 7), 5);
    private static final OperationId OPERATION = new OperationId(1, 2);

    private void know(List<NodeId> silent) {
        know(silent, new Sibling(DOT, 0, OPERATION, Value.of("hello")));
    }

    private void know(List<NodeId> silent, Sibling sibling) {
        know(silent, StoredObject.of(VersionVector.of(DOT), List.of(sibling)));
    }

    private void know(List<NodeId> silent, StoredObject object) {
        ReplicaClock clock = new ReplicaClock(3, 7, 0, 0, new PartitionClock());
        view.know(new KeyReport(
                key,
                3,
                List.of(
                        new KeyReport.Shown(
                                FakeNodeView.id(0), object, clock, new Provenance(Provenance.Source.FETCHED, 1_000)),
                        new KeyReport.Shown(FakeNodeView.id(1), StoredObject.ABSENT, clock, null)),
                silent,
                new TreeMap<>()));
    }

    private int run(String... arguments) {
        StringWriter out = new StringWriter();
        CommandLine command = new CommandLine(new ExplainCommand(Map.of()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages());
        List<String> all = new ArrayList<>(List.of("--address", address));
        all.addAll(List.of(arguments));
        int exitCode = command.execute(all.toArray(String[]::new));
        output = out.toString();
        return exitCode;
    }

    @Test
    void namesDatabaseBesideKey() {
        key = Key.inDatabase(1, "user:1".getBytes(StandardCharsets.UTF_8));
        know(List.of());
        run("user:1", "--database", "1");
        assertTrue(output.startsWith("key \"user:1\" of database 1, slot "), output);
    }

    @Test
    void explainsVersionsAndReplicasOfKey() {
        assertEquals(0, run("user:1"));
        for (String part : List.of(
                "key \"user:1\", slot 10778, partition 3, replicas ",
                "namespace default: 3 replicas, 2 for a write, 2 for a read, siblings\n",
                "A read returns \"hello\": it is the only version.\n",
                "b/5: \"hello\", 5 bytes -- shown\n",
                "  written on b at 1970-01-01T00:00:00Z by its clock, operation ",
                "  stored on a; has not reached b\n",
                "  fetched 1970-01-01T00:00:01Z  b up to 5\n",
                "b        absent")) {
            assertTrue(output.contains(part), () -> part + "\n" + output);
        }
    }

    @Test
    void explainsRaftKeys() {
        view.know(FakeNodeView.ledKey(Key.of("orders:7"), State.COMPARED));
        assertEquals(0, run("orders:7"));
        for (String part : List.of(
                "key \"orders:7\", slot ",
                "namespace orders: a is the leader\n",
                "A read returns \"v\": the leader has it.\n",
                "a        current  1      0000000000000005  12         -        57\n",
                "c        absent   -      -                 -          -        57\n",
                "The replicas differ, and no write explains it")) {
            assertTrue(output.contains(part), () -> part + "\n" + output);
        }
        view.know(FakeNodeView.ledKey(Key.of("orders:7"), State.FETCHING));
        assertEquals(1, run("orders:7"));
        assertTrue(output.contains("c cannot report the key: it is fetching\n"), output);
        assertFalse(output.contains("The replicas differ"), output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        7 7 8 | A read returns "v7": a majority of the replicas has it.
        7 0 0 | A read returns nothing: the key does not exist.
        7 0   | The next read decides the value: no majority of the replicas has reported the same value.
        7     | Reads fail because too few replicas are reachable: no majority
        """)
    void showsThePaxosValueThatAMajorityHas(String versions, String outcome) {
        int[] held =
                Stream.of(versions.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
        view.know(FakeNodeView.paxosKey(Key.of("locks:7"), held));
        assertEquals(held.length == 3 ? 0 : 1, run("locks:7"));
        for (String part : List.of("namespace locks: paxos, a majority decides\n", outcome, "version  expires\n")) {
            assertTrue(output.contains(part), () -> part + "\n" + output);
        }
        assertFalse(output.contains("lead") || output.contains("log"), output);
    }

    @Test
    void explainsCounters() {
        know(List.of(), new Sibling(DOT, 0, OPERATION, null, null, new Amount(42, 5, 0)));
        assertEquals(0, run("user:1"));
        for (String part : List.of(
                "A read returns \"42\": it is the sum of the increments of 1 writer.\n",
                "b/5: added 42 in total -- included in the sum\n")) {
            assertTrue(output.contains(part), () -> part + "\n" + output);
        }
    }

    @Test
    void explainsElementsOfCollections() {
        know(
                List.of(),
                new Sibling(DOT, 0, OPERATION, Value.of("rome"), null, new Element(KeyType.HASH, Value.of("city"))));
        assertEquals(0, run("user:1"));
        assertTells("The key holds a collection: it is a hash of 1 field, because the"
                + " latest write determines the type.");
        assertTells("b/5: field city: \"rome\", 4 bytes -- visible");
        Value score = Value.ofOwned(new byte[] {0x3F, (byte) 0xF8, 0, 0, 0, 0, 0, 0});
        know(List.of(), new Sibling(DOT, 0, OPERATION, score, null, new Element(KeyType.SORTED_SET, Value.of("ann"))));
        assertEquals(0, run("user:1"));
        assertTells("it is a sorted set of 1 member, because the latest write determines the type.");
        assertTells("b/5: member ann, score 1.5 -- visible");
        Element item = new Element(KeyType.LIST, ListNames.ofPush(1, DOT, false));
        know(List.of(), new Sibling(DOT, 0, OPERATION, Value.of("login"), null, item));
        assertEquals(0, run("user:1"));
        assertTells("The key holds a collection: it is a list of 1 element, because the"
                + " latest write determines the type.");
        assertTells("b/5: list element: \"login\", 5 bytes -- visible");
        know(List.of(), new Sibling(DOT, 0, OPERATION, null, null, new Element(KeyType.SET, Value.of("ann"))));
        assertEquals(0, run("user:1"));
        assertTells("b/5: member ann -- visible");
        know(List.of(), new Sibling(DOT, 0, OPERATION, null, null, new Element(KeyType.SET, null)));
        assertEquals(0, run("user:1"));
        assertTells("A read returns nothing: its elements were removed.");
        assertTells("b/5: removal of elements -- removed the elements that its writer had seen");
    }

    @Test
    void countsOmittedElements() {
        List<Sibling> members = new ArrayList<>();
        for (int i = 1; i <= 250; i++) {
            Dot dot = new Dot(DOT.actor(), i);
            members.add(new Sibling(dot, 0, OPERATION, null, null, new Element(KeyType.SET, Value.of("m" + i))));
        }
        know(List.of(), StoredObject.of(VersionVector.of(new Dot(DOT.actor(), 250)), members));
        assertEquals(0, run("user:1"));
        assertTells("it is a set of 250 members, because the latest write determines the type.");
        assertTells("b/100: member m100 -- visible");
        assertTells("and 150 more elements");
        assertFalse(output.contains("member m101"), output);
    }

    private void assertTells(String line) {
        assertTrue(output.contains(line + "\n"), () -> line + "\n" + output);
    }

    @Test
    void printsJson() throws Exception {
        assertEquals(0, run("--json", "user:1"));
        assertEquals(
                "b/5",
                JsonMapper.builder()
                        .build()
                        .readTree(output)
                        .get("versions")
                        .get(0)
                        .get("event")
                        .asString());
    }

    @Test
    void reportsUnresponsiveReplicas() {
        know(List.of(FakeNodeView.id(2)));
        assertEquals(1, run("user:1"));
        assertTrue(output.contains("c did not answer"), output);
    }

    @Test
    void refusesInvalidHexadecimalKeys() {
        assertEquals(1, run("--hex", "xyz"));
        assertTrue(output.contains("must be an even number of hexadecimal digits"), output);
        assertEquals(2, run());
    }
}
