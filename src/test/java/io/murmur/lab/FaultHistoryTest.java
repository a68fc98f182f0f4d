package io.murmur.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.lab.probe.Records;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the verdict on a history with a fault at node 0 that lasts from 100 ms to 1,000 ms.
final class FaultHistoryTest {

    private static final FaultTimes TIMES = new FaultTimes(0, 0, 100_000_000, 1_000_000_000, 1_000_000_000);

    private static LabResult.UnderFault judge(
            Protocol protocol,
            List<Recorded> steady,
            List<Recorded> retries,
            Recorded lastRead,
            @Nullable Double converged) {
        List<List<Recorded>> byNode = IntStream.range(0, 3)
                .mapToObj(node ->
                        steady.stream().filter(one -> one.node() == node).toList())
                .toList();
        return new FaultHistory(protocol, Network.uniform(10), TIMES, byNode, List.of(), retries, List.of(lastRead))
                .evaluate(1, protocol == Protocol.TWO_PHASE, 1, converged);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PASSIVE | nothing lost, 1 stale read
        ACTIVE  | FAILED: 1 reads were stale
        RAFT    | FAILED: 1 reads were stale, not linearizable
        """)
    void allowsStaleReadsOnlyInPassive(Protocol protocol, String verdict) {
        Records records = new Records(protocol);
        LabResult.Check check = judge(
                        protocol,
                        List.of(records.write("x", 0, 10), records.read(20)),
                        List.of(),
                        records.read(2_000, "x"),
                        1.0)
                .check();
        assertEquals(verdict, check.verdict());
        assertEquals(protocol == Protocol.PASSIVE, check.passed());
    }

    @Test
    void lostWriteOrDivergedReplicasFailEvenInPassive() {
        Records records = new Records(Protocol.PASSIVE);
        List<Recorded> writes = List.of(records.write("x", 0, 10), records.write("y", 20, 30));
        assertEquals(
                "FAILED: 1 acknowledged writes were lost",
                judge(Protocol.PASSIVE, writes, List.of(), records.read(2_000, "x"), 1.0)
                        .check()
                        .verdict());
        assertEquals(
                "FAILED: the replicas did not converge",
                judge(Protocol.PASSIVE, writes, List.of(), records.read(2_000, "y"), null)
                        .check()
                        .verdict());
    }

    @Test
    void countsTheCommandsDuringTheFaultAndTheKeysWrittenOnBothSides() {
        Records records = new Records(Protocol.PASSIVE);
        List<Recorded> steady = List.of(
                records.write("before", 0, 10),
                records.write("quick", 200, 210),
                records.write("slow", 300, 900),
                records.write(0, "no", 400, 410, Recorded.Outcome.REFUSED),
                records.write(0, "maybe", 500, 510, Recorded.Outcome.UNKNOWN),
                records.write(1, "other", 600, 610, Recorded.Outcome.ACKNOWLEDGED));
        LabResult.UnderFault found = judge(Protocol.PASSIVE, steady, List.of(), records.read(2_000, "other"), 1.0);
        assertEquals(
                new LabResult.Served("site A", 1, 1, 1, 1, 0.6, List.of("CLUSTERDOWN"), "..wru"),
                found.locations().getFirst());
        assertEquals(List.of("a"), found.conflictingKeys());
        assertEquals(
                List.of(),
                judge(Protocol.PASSIVE, steady.subList(0, 5), List.of(), records.read(2_000, "slow"), 1.0)
                        .conflictingKeys());
    }

    @Test
    void distinguishesLockHeldUntilRestartFromShorterOrPermanentLock() {
        Records records = new Records(Protocol.TWO_PHASE);
        Function<Recorded, LabResult.UnderFault> after =
                rewrite -> judge(Protocol.TWO_PHASE, List.of(), List.of(rewrite), records.read(2_000, "x", "x"), 1.0);
        assertEquals(
                new LabResult.Locked(0.4, false),
                after.apply(records.write("x", 100, 500)).locked());
        assertEquals(
                new LabResult.Locked(1.4, true),
                after.apply(records.write("x", 100, 1_500)).locked());
        assertTrue(after.apply(records.write(1, "x", 100, 1_500, Recorded.Outcome.REFUSED))
                .check()
                .verdict()
                .endsWith("a key stayed locked"));
        assertEquals(
                "FAILED: not linearizable",
                judge(
                                Protocol.TWO_PHASE,
                                List.of(records.write(0, "x", 0, 1, Recorded.Outcome.UNKNOWN)),
                                List.of(records.read(100, "x", "")),
                                records.read(2_000, "x", "x"),
                                1.0)
                        .check()
                        .verdict());
        Records slow = new Records(Protocol.RAFT);
        assertEquals(
                new LabResult.Locked(1.4, false),
                judge(Protocol.RAFT, List.of(), List.of(slow.write("x", 100, 1_500)), slow.read(2_000, "x"), 1.0)
                        .locked());
    }
}
