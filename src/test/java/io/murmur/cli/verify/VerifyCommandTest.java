package io.murmur.cli.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.cluster.linked.LinkFault;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.leaderless.outage.ConflictOutcome;
import io.murmur.leaderless.outage.Outage;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.load.target.Ports;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.ServerFixture;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.StatusJson;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs `murmur verify` against the HTTP server of a [FakeNodeView].
@Execution(ExecutionMode.CONCURRENT)
final class VerifyCommandTest {

    private final ServerFixture servers = new ServerFixture();
    private final FakeNodeView view = new FakeNodeView(0);
    private String address = "";
    private String output = "";

    @BeforeEach
    void open() throws Exception {
        address = "127.0.0.1:" + servers.open(view);
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private int run(String... arguments) {
        StringWriter out = new StringWriter();
        CommandLine command = new CommandLine(new VerifyCommand(Map.of()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages());
        List<String> all = new ArrayList<>(List.of("--address", address));
        all.addAll(List.of(arguments));
        int exitCode = command.execute(all.toArray(String[]::new));
        output = out.toString();
        return exitCode;
    }

    private static AuditReport report(
            Verdict verdict, List<AuditReport.DifferingKey> keys, List<AuditReport.Found> flaws) {
        var statement = new AuditReport.Statement(FakeNodeView.id(1), 7, 0xBEL, 40, 0xB0L);
        return new AuditReport(
                List.of(new AuditReport.Partition(
                        3, verdict, List.of(statement), keys, flaws, new AuditReport.Counts(10, 2_000, 0))),
                List.of(),
                new TreeMap<>(),
                true);
    }

    private void assertSays(String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), output);
        }
    }

    @Test
    void reportsThatAllReplicasAgree() {
        view.audit(report(Verdict.AGREED, List.of(), List.of()));
        assertEquals(0, run());
        // The command checks 16 partitions, 8 at a time. The fake view reports one partition for each request.
        assertSays(
                "2 partitions in 3.0 s; their replicas read 20 rows with 3.9 KiB", "agreed 2", "All replicas agree.");
        assertEquals(0, run("--quick"));
        assertSays("1 partition in 1.5 s; no rows were read");
    }

    @Test
    void listsRecentNetworkPartitions() {
        long noon = 1_700_000_000_000L;
        view.audit(report(Verdict.AGREED, List.of(), List.of()));
        view.sawCuts(
                new OutageHistory(List.of(
                        new Outage(
                                FakeNodeView.id(1), false, noon, Outage.NOT_YET, 9, 0, 0, Outage.NOT_YET, 0, List.of()),
                        new Outage(
                                FakeNodeView.id(2), false, noon, noon + 60_000, 9, 3, 300, noon + 61_500, 2, List.of()),
                        new Outage(FakeNodeView.id(2), false, 1_000, 2_000, 9, 3, 300, Outage.NOT_YET, 2, List.of()))),
                ConflictOutcome.SUPERSEDED);
        assertEquals(0, run());
        assertSays(
                "a could not reach b from 2023-11-14T22:13:20Z until now; see murmur outages\n",
                "a could not reach c from 2023-11-14T22:13:20Z to 2023-11-14T22:14:20Z and agreed with it 1.5 s"
                        + " later, 2 conflicts\n");
        assertEquals(
                2,
                output.lines().filter(line -> line.contains("could not reach")).count(),
                output);
    }

    @Test
    void namesDifferingKeys() {
        TreeMap<NodeId, @Nullable Long> digests = new TreeMap<>();
        digests.put(FakeNodeView.id(0), 5L);
        digests.put(FakeNodeView.id(1), null);
        view.audit(
                report(Verdict.DIFFERENT, List.of(new AuditReport.DifferingKey(Key.of("user:1"), digests)), List.of()));
        assertEquals(1, run("--range", "3"));
        assertSays(
                "partition 3, slots 3072 to 4095: different",
                "  b        40      00000000000000be  00000000000000b0",
                "  key \"user:1\": a 0000000000000005, b -",
                "Replicas differ.");
    }

    @Test
    void namesCorruptRows() {
        view.audit(report(
                Verdict.DAMAGED,
                List.of(),
                List.of(
                        new AuditReport.Found(
                                FakeNodeView.id(2), new Flaw(Flaw.Kind.OBJECT_UNREADABLE, 5, Key.of("k"))),
                        new AuditReport.Found(FakeNodeView.id(2), new Flaw(Flaw.Kind.INDEX_UNLIKE_TREE, 6, null)))));
        assertEquals(1, run("--range", "3"));
        assertSays("  c: object unreadable, key \"k\"", "  c: index unlike tree, segment 6", "Some rows are corrupt");
    }

    @Test
    void continuesUntilAllRaftRowsAreCompared() {
        view.audit(report(Verdict.AGREED, List.of(), List.of()));
        view.compare(FakeNodeView.ledPartition(3, false, State.COMPARED));
        view.finishAfter(3);
        assertEquals(0, run("--range", "3"));
        assertSays("compared 2 rows with a leader", "in 4.5 s", "1 partition, 10 rows compared; agreed 1");
    }

    @Test
    void namesDifferingRaftKeys() {
        view.audit(report(Verdict.AGREED, List.of(), List.of()));
        view.compare(FakeNodeView.ledPartition(3, false, State.COMPARED));
        assertEquals(0, run("--range", "3"));
        assertSays("namespaces with a leader: 1 partition, 10 rows compared; agreed 1\n", "All replicas agree.");
        assertEquals(0, run("--range", "3", "--quick"));
        assertSays("1 partition, only log positions compared, no rows; agreed 1\n");
        view.compare(
                FakeNodeView.ledPartition(3, true, State.COMPARED), FakeNodeView.ledPartition(4, false, State.SILENT));
        assertEquals(1, run("--range", "3"));
        assertSays(
                "different 1, incomplete 1\n  c did not answer, in 1 partition\n",
                "namespace orders, partition 3: different\n",
                "  c        compared  57\n",
                "  key \"orders:7\": a 0000000000000005 of entry 12, b 0000000000000005 of entry 12, c -\n",
                "Replicas that follow a leader differ");
    }

    @Test
    void reportsPaxosNamespacesSeparately() {
        view.audit(report(Verdict.AGREED, List.of(), List.of()));
        view.compare(
                FakeNodeView.ledPartition(3, false, State.COMPARED),
                FakeNodeView.paxosPartition(3, true, State.COMPARED),
                FakeNodeView.paxosPartition(4, false, State.FETCHING));
        view.finishAfter(2);
        assertEquals(1, run("--range", "3"));
        assertSays(
                "compared 3 rows in partitions 3",
                "namespaces with a leader: 1 partition, 10 rows compared; agreed 1\n",
                "paxos namespaces: 2 partitions, 20 rows compared; different 1, incomplete 1\n",
                "  c still fetches rows from the other replicas, in 1 partition\n",
                "namespace locks, partition 3: different\n",
                "  c        compared\n",
                "a 0000000000000005 of version 12",
                "Replicas of paxos namespaces differ");
    }

    @Test
    void reportsUnresponsiveNodesOnlyOnce() {
        view.audit(new AuditReport(
                List.of(new AuditReport.Partition(
                        3, Verdict.INCOMPLETE, List.of(), List.of(), List.of(), new AuditReport.Counts(0, 0, 0))),
                List.of(FakeNodeView.id(2)),
                new TreeMap<>(),
                true));
        assertEquals(1, run("--range", "3"));
        assertSays("incomplete 1", "c did not answer", "The replicas that were checked agree.");
        assertFalse(output.contains("partition 3"), output);
    }

    private static AuditReport incompleteWithout(List<NodeId> silent) {
        return new AuditReport(
                report(Verdict.INCOMPLETE, List.of(), List.of()).partitions(), silent, new TreeMap<>(), true);
    }

    private void linkWest(Map<NodeId, String> nodes, LinkStatus.Fault... faults) {
        view.link(
                new LinkStatus(
                        "west",
                        "redis://west:7378",
                        "1",
                        LinkStatus.UP,
                        null,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        null,
                        null,
                        List.of(faults)),
                nodes);
    }

    /// The link counts as up, as in the first seconds of a cut in one direction.
    @Test
    void waitsOnlyOnceForSilentRegion() {
        NodeId remote = new NodeId(77);
        linkWest(Map.of(remote, "west/w1", new NodeId(78), "west/w2"));
        view.audit(incompleteWithout(List.of(remote)));
        assertEquals(1, run());
        assertSays("west/w1 did not answer", "Another region was not compared");
        assertEquals(List.of(Set.of(), Set.of(remote)), view.notAsked());
    }

    @Test
    void namesRegionThatHasNeverAnswered() {
        linkWest(Map.of());
        view.audit(incompleteWithout(List.of()));
        assertEquals(1, run());
        assertSays("west/* did not answer", "Another region was not compared");
    }

    @Test
    void doesNotAgreeWithoutRegionThatItHasNoLinkWith() {
        Map<NodeId, String> nodes = Map.of(new NodeId(77), "west/w1");
        view.audit(report(Verdict.AGREED, List.of(), List.of()));
        linkWest(nodes, missingLink("west is linked with north" + LinkFault.MISSING_HERE));
        assertEquals(1, run());
        assertSays("west is linked with north, and this region is not\n", "was not compared");
        linkWest(nodes, missingLink("this region is linked with north, and west is not"));
        assertEquals(0, run(), "all three regions were compared");
    }

    private static LinkStatus.Fault missingLink(String text) {
        return LinkStatus.Fault.of(new LinkFault(LinkFault.Direction.BOTH, LinkFault.Cause.MISSING_LINK, null, text));
    }

    @Test
    void progressCallsPartitionsVerifiedOnlyIfAllReplicasAgree() throws Exception {
        PartitionRange done = new PartitionRange(0, 7);
        view.audit(report(Verdict.AGREED, List.of(), List.of()));
        run("--json");
        assertEquals(
                "verified partitions 0 to 7 of 15",
                VerificationText.progress(
                        StatusJson.readVerification(output.getBytes(StandardCharsets.UTF_8)), done, 15));
        view.audit(incompleteWithout(List.of(FakeNodeView.id(2))));
        run("--json");
        assertEquals(
                "partitions 0 to 7 of 15: incomplete; c did not answer",
                VerificationText.progress(
                        StatusJson.readVerification(output.getBytes(StandardCharsets.UTF_8)), done, 15));
    }

    /// Checking eight partitions at once times out. The command then tries four at a time, then two, then one.
    @Test
    void checksFewerPartitionsAtOnceAfterTimeout() {
        view.audit(new AuditReport(List.of(), List.of(), new TreeMap<>(), false));
        assertEquals(1, run("--range", "0-7"));
        assertSays("0 partitions in 12.0 s", "check fewer partitions");
    }

    @Test
    void printsJson() throws Exception {
        view.audit(report(Verdict.UNSETTLED, List.of(), List.of()));
        assertEquals(1, run("--json", "--range", "3-4"));
        JsonNode document = JsonMapper.builder().build().readTree(output);
        assertEquals("unsettled", document.get("verdict").asString());
        assertEquals(
                40,
                document.get("partitions")
                        .get(0)
                        .get("owners")
                        .get(0)
                        .get("events")
                        .asInt());
    }

    @Test
    void refusesInvalidRanges() {
        assertEquals(2, run("--range", "9-3"));
        assertSays("\"9-3\" is not a range of partitions");
        assertEquals(2, run("--range", "0-16"));
        assertSays("--range is 0-16; this cluster has partitions 0 to 15");
    }

    @Test
    void saysWhyNothingWasVerified() throws Exception {
        assertEquals(1, run());
        assertSays("answers HTTP 503: Not done: it has too much to do.");
        view.agreeOnNothing();
        assertEquals(1, run());
        assertSays("belongs to no cluster yet");
        address = "127.0.0.1:" + Ports.free(1).getFirst();
        assertEquals(1, run());
        assertSays("no node responds at " + address + "; give the HTTP server of a node with --address HOST:PORT");
    }
}
