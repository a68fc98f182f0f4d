package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.server.http.status.ConsensusVerification;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.http.status.Verification;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VerifyPageTest {

    private final HttpClient client = HttpClient.newHttpClient();
    private final FakeNodeView view = new FakeNodeView(0);
    private final ServerFixture servers = new ServerFixture();
    private int port;

    @BeforeEach
    void open() throws Exception {
        port = servers.open(view);
    }

    @AfterEach
    void close() {
        client.close();
        servers.close();
    }

    private HttpResponse<String> get(String query) throws Exception {
        URI page = URI.create("http://127.0.0.1:" + port + "/verify" + query);
        return client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString());
    }

    private Verification verification(String query) throws Exception {
        HttpResponse<String> response = get(query);
        assertEquals(200, response.statusCode(), response::body);
        return StatusJson.readVerification(response.body().getBytes(StandardCharsets.UTF_8));
    }

    static AuditReport.Partition partition(int number, Verdict verdict) {
        return new AuditReport.Partition(
                number,
                verdict,
                List.of(
                        new AuditReport.Statement(FakeNodeView.id(1), 7, 0xBEL, 40, 0xB0L),
                        new AuditReport.Statement(FakeNodeView.id(0), 7, 0xAEL, 41, 0xA0L)),
                List.of(),
                List.of(),
                new AuditReport.Counts(10, 200, 0));
    }

    private static AuditReport report(AuditReport.Partition... partitions) {
        return new AuditReport(
                List.of(partitions),
                List.of(FakeNodeView.id(2)),
                new TreeMap<>(Map.of(FakeNodeView.id(1), Refusal.BOOTSTRAPPING)),
                true);
    }

    @Test
    void listsOnlyDifferingPartitionsByDefault() throws Exception {
        view.audit(report(partition(0, Verdict.AGREED), partition(1, Verdict.DIFFERENT)));
        Verification found = verification("?read=true");
        assertEquals("different", found.verdict());
        assertEquals(Map.of("agreed", 1, "different", 1), found.byVerdict());
        assertEquals(List.of("c"), found.silent());
        assertEquals(Map.of("b", "bootstrapping"), found.declined());
        assertEquals(20, found.rows());
        assertTrue(found.read());
        Verification.Partition partition = found.partitions().getFirst();
        assertEquals(1, partition.partition());
        assertEquals(1024, partition.firstSlot());
        assertEquals(2047, partition.lastSlot());
        assertEquals(
                new Verification.ReplicaState(
                        "a", FakeNodeView.id(0).toString(), 7, "00000000000000ae", 41, "00000000000000a0"),
                partition.owners().getFirst());
        assertEquals(2, verification("?all=true").partitions().size());
    }

    @Test
    void namesDifferingAndCorruptKeys() throws Exception {
        var digests = new TreeMap<>(Map.of(FakeNodeView.id(0), 5L));
        digests.put(FakeNodeView.id(1), null);
        view.audit(report(new AuditReport.Partition(
                3,
                Verdict.DIFFERENT,
                List.of(),
                List.of(new AuditReport.DifferingKey(Key.of("user:1"), digests)),
                List.of(new AuditReport.Found(
                        FakeNodeView.id(1), new Flaw(Flaw.Kind.OBJECT_UNREADABLE, 9, Key.of("user:2")))),
                new AuditReport.Counts(0, 0, 7))));
        Verification.Partition found = verification("").partitions().getFirst();
        assertEquals(
                new Verification.DifferingKey("user:1", Map.of("a", "0000000000000005", "b", "")),
                found.keys().getFirst());
        assertEquals(
                new Verification.Damage("b", "object unreadable", 9, "user:2"),
                found.damage().getFirst());
    }

    @Test
    void reportsRaftNamespaces() throws Exception {
        view.audit(report(partition(0, Verdict.AGREED)));
        assertNull(verification("").led());
        view.compare(
                FakeNodeView.ledPartition(0, false, State.COMPARED),
                FakeNodeView.ledPartition(2, true, State.COMPARED),
                FakeNodeView.ledPartition(3, false, State.FETCHING));
        Verification found = verification("");
        assertEquals("different", found.verdict());
        assertEquals(Map.of("agreed", 1), found.byVerdict());
        ConsensusVerification led = Objects.requireNonNull(found.led());
        assertEquals(Map.of("agreed", 1, "different", 1, "incomplete", 1), led.byVerdict());
        assertEquals(30, led.rows());
        assertEquals(2, led.partitions().size());
        var row = new ConsensusVerification.Row(12, "0000000000000005");
        assertEquals(
                List.of(new ConsensusVerification.Key("orders:7", Map.of("a", row, "b", row))),
                led.partitions().getFirst().keys());
        assertEquals(
                new ConsensusVerification.Replica("c", "fetching", 57),
                led.partitions().getLast().replicas().getLast());
        assertEquals(
                3,
                Objects.requireNonNull(verification("?all=true").led())
                        .partitions()
                        .size());
    }

    @ParameterizedTest
    @CsvSource({
        "?partitions=16, from 0 to 15",
        "?partitions=3-1, from 0 to 15",
        "?partitions=-1, from 0 to 15",
        "?partitions=999999, from 0 to 15",
        "?read=yes, The parameter read must be true or false.",
        "?all=1, The parameter all must be true or false."
    })
    void refusesInvalidParameters(String query, String says) throws Exception {
        HttpResponse<String> response = get(query);
        assertEquals(400, response.statusCode());
        assertTrue(response.body().contains(says), response::body);
    }

    @Test
    void reportsWhyVerificationIsNotPossible() throws Exception {
        HttpResponse<String> busy = get("");
        assertEquals(503, busy.statusCode());
        assertEquals("Not done: it has too much to do.\n", busy.body());
        view.agreeOnNothing();
        HttpResponse<String> forming = get("");
        assertEquals(503, forming.statusCode());
        assertTrue(forming.body().contains("belongs to no cluster yet"), forming::body);
    }
}
