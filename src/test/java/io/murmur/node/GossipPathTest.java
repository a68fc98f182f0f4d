package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.gossip.DatedReport;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests gossip between three nodes. The report of each node must reach the others.
@Execution(ExecutionMode.CONCURRENT)
final class GossipPathTest {

    @AutoClose
    private ThreeNodes trio;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(folder);
    }

    private void awaitThat(int viewer, int of, Predicate<Report> holds) {
        await(viewer + " hears of " + of, () -> {
            DatedReport known = trio.heard(viewer, of);
            return known != null && holds.test(known.report());
        });
    }

    private Report reportOf(int viewer, int of) {
        return Objects.requireNonNull(trio.heard(viewer, of)).report();
    }

    private static boolean isAsSaid(Report report) {
        return report.condition().operationsPerSecond() == ThreeNodes.OPERATIONS_PER_SECOND
                && report.condition().freeDiskBytes() == 1L << 40
                && report.condition().settingsVersion() == 1
                && report.delays().size() == 2;
    }

    @Test
    void spreadsReportsToAllNodes() {
        for (int viewer = 0; viewer < 3; viewer++) {
            for (int of = 0; of < 3; of++) {
                awaitThat(viewer, of, GossipPathTest::isAsSaid);
            }
        }
    }

    @Test
    @Full
    void relaysReportsOfUnreachableNodes() {
        awaitThat(0, 1, _ -> true);
        trio.disconnect(0, 1);
        long before = reportOf(1, 1).version().number();
        awaitThat(0, 1, report -> report.version().number() > before + 3);
    }

    @Test
    @Full
    void equalReplicasReportEqualDigests() {
        awaitThat(0, 0, _ -> true);
        long empty = reportOf(0, 0).condition().clocksDigest();
        var put = new ClientOperation.Put(
                Key.of("key"), Mutation.set(Value.of("v")), null, new OperationId(1, 1), AttemptCount.ONLY, 0);
        assertInstanceOf(Outcome.Written.class, trio.ask(0, put));
        awaitThat(0, 0, report -> !isEither(report, 0, empty));
        awaitThat(0, 1, report -> !isEither(report, 0, empty));
        awaitThat(0, 2, report -> !isEither(report, 0, empty));
        await("all say the same", () -> digest(0) == digest(1) && digest(1) == digest(2));
        assertEquals(digest(0), digest(2));
    }

    private static boolean isEither(Report report, long one, long other) {
        long digest = report.condition().clocksDigest();
        return digest == one || digest == other;
    }

    /// Returns the digest of node `of` as node 0 knows it.
    private long digest(int of) {
        return reportOf(0, of).condition().clocksDigest();
    }
}
