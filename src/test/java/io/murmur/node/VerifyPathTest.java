package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests verification with real actors, data directories and frames. Verification must find rows that were changed on
/// disk, and must report their keys.
@Execution(ExecutionMode.CONCURRENT)
final class VerifyPathTest {

    private static final int KEYS = Tier.choose(20, 100);
    private static final Key VICTIM = Key.of("key7");

    @AutoClose
    private ThreeNodes trio;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(folder);
        for (int number = 0; number < KEYS; number++) {
            var put = new ClientOperation.Put(
                    Key.of("key" + number),
                    Mutation.set(Value.of("v")),
                    null,
                    new OperationId(1, number + 1),
                    AttemptCount.ONLY,
                    0);
            assertInstanceOf(Outcome.Written.class, trio.ask(number % 3, put));
        }
    }

    private AuditReport.Partition damaged() {
        AuditReport report = trio.verify(0, true);
        List<AuditReport.Partition> found = report.partitions().stream()
                .filter(partition -> partition.verdict() != Verdict.AGREED)
                .toList();
        assertEquals(1, found.size(), report::toString);
        assertEquals(Verdict.DAMAGED, found.getFirst().verdict());
        return found.getFirst();
    }

    @Test
    void reportsThatReplicasAgree() {
        AuditReport report = trio.verify(1, true);
        assertEquals(Verdict.AGREED, report.verdict(), report::toString);
        assertEquals(
                3L * KEYS,
                report.partitions().stream()
                        .mapToLong(partition -> partition.counts().rows())
                        .sum());
        assertTrue(report.partitions().stream()
                .allMatch(partition -> partition.statements().size() == 3));
    }

    @Test
    void explainsKeyWithStateOfEachReplica() throws Exception {
        trio.corrupt(2, VICTIM);
        KeyReport report = trio.explain(1, VICTIM);
        assertEquals(3, report.shown().size());
        for (KeyReport.Shown shown : report.shown()) {
            boolean isCorrupt = shown.replica().equals(trio.nodeOf(2));
            assertEquals(isCorrupt, shown.object() == null, shown::toString);
            assertTrue(shown.clock().clock().size() > 0);
        }
    }

    @Test
    void findsCorruptRow() throws Exception {
        trio.corrupt(2, VICTIM);
        AuditReport.Found found = damaged().flaws().getFirst();
        assertEquals(trio.nodeOf(2), found.replica());
        assertEquals(Flaw.Kind.OBJECT_UNREADABLE, found.flaw().kind());
        assertEquals(VICTIM, found.flaw().key());
    }

    @Test
    @Full
    void findsMissingObject() throws Exception {
        trio.loseObject(2, VICTIM);
        AuditReport.Found found = damaged().flaws().getFirst();
        assertEquals(trio.nodeOf(2), found.replica());
        assertEquals(VICTIM, found.flaw().key());
    }

    /// A missing object must not be mistaken for a key that was never written.
    @Test
    @Full
    void failsReadOfMissingObject() throws Exception {
        trio.loseObject(2, VICTIM);
        trio.isolate(0);
        var get = new ClientOperation.Get(VICTIM, 0);
        assertInstanceOf(Outcome.Failed.class, trio.askBriefly(2, get));
        trio.reconnect();
        assertInstanceOf(Outcome.Read.class, trio.ask(2, get));
    }

    @Test
    @Full
    void findsRowLostWithItsIndexRow() throws Exception {
        trio.loseRows(2, VICTIM);
        AuditReport.Partition found = damaged();
        assertEquals(trio.nodeOf(2), found.flaws().getFirst().replica());
        assertEquals(
                List.of(VICTIM),
                found.keys().stream().map(AuditReport.DifferingKey::key).toList());
    }
}
