package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.RemoteCallReport;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests that a delay injected into one of three nodes appears in the right stage of the latency breakdown, and that
/// the stages add up to the total. Only lower bounds are checked, so that no test fails on a slow machine.
@Execution(ExecutionMode.CONCURRENT)
class DelayPathTest {

    private static final long SLOW_MILLIS = 1_200;
    /// The minimum part of a delay that the breakdown must show. The delay may have begun before the operation did.
    private static final long FOUND_NANOS_MIN = 800_000_000;

    @AutoClose
    private ThreeNodes trio;

    private long operations;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(folder);
    }

    private ClientOperation put(String key) {
        OperationId id = new OperationId(5, ++operations);
        return new ClientOperation.Put(Key.of(key), Mutation.set(Value.of("v")), null, id, AttemptCount.ONLY, 0);
    }

    private static long nanosAt(Stage stage, NodeId node, OperationTrace trace) {
        long nanos = 0;
        for (Span span : trace.path()) {
            nanos += span.stage() == stage && span.node().equals(node) ? span.nanos() : 0;
        }
        return nanos;
    }

    private static void assertStagesSumUp(OperationTrace trace) {
        LatencyBreakdown latency = new LatencyBreakdown(trace.path(), trace.hops());
        assertEquals(trace.answeredNanos() - trace.arrivedNanos(), latency.totalNanos(), "" + latency);
        assertTrue(latency.path().stream().allMatch(span -> span.nanos() > 0), "" + latency);
    }

    @Test
    void attributesSlowLinkToNetwork() {
        trio.slowDown(1, Duration.ofMillis(SLOW_MILLIS));
        trio.slowDown(2, Duration.ofMillis(SLOW_MILLIS));
        for (ClientOperation operation : List.of(put("a"), new ClientOperation.Get(Key.of("a"), 0))) {
            OperationTrace trace = trio.follow(0, operation);
            assertStagesSumUp(trace);
            long found = nanosAt(Stage.LINK, trio.nodeOf(1), trace) + nanosAt(Stage.LINK, trio.nodeOf(2), trace);
            assertTrue(found >= FOUND_NANOS_MIN, "" + trace.path());
        }
    }

    @Test
    void attributesBusyDiskToReplicaQueue() throws Exception {
        trio.occupyDisk(0, SLOW_MILLIS);
        OperationTrace trace = trio.follow(0, put("a"));
        assertStagesSumUp(trace);
        assertTrue(nanosAt(Stage.REPLICA_QUEUE, trio.nodeOf(0), trace) >= FOUND_NANOS_MIN, "" + trace.path());
    }

    @Test
    @Full
    void attributesBusyDiskOfOtherNodeToItsQueue() throws Exception {
        trio.isolate(2);
        trio.occupyDisk(1, SLOW_MILLIS);
        OperationTrace trace = trio.follow(0, put("a"));
        assertStagesSumUp(trace);
        assertTrue(nanosAt(Stage.REPLICA_QUEUE, trio.nodeOf(1), trace) >= FOUND_NANOS_MIN, "" + trace.path());
    }

    @Test
    @Full
    void attributesBusyCoordinatorToCoordinator() throws Exception {
        trio.occupyCoordinator(0, put("a"), SLOW_MILLIS);
        OperationTrace trace = trio.follow(0, put("b"));
        assertStagesSumUp(trace);
        // The operation waits in the queue, or in a batch that the coordinator has already begun.
        long found = nanosAt(Stage.COORDINATOR_QUEUE, trio.nodeOf(0), trace)
                + nanosAt(Stage.COORDINATOR, trio.nodeOf(0), trace);
        assertTrue(found >= FOUND_NANOS_MIN, "" + trace.path());
    }

    @Test
    void marksReplicaThatWasNotWaitedFor() {
        trio.slowDown(2, Duration.ofSeconds(5));
        OperationTrace trace = trio.follow(0, put("a"));
        assertStagesSumUp(trace);
        RemoteCallReport slow = trace.hops().stream()
                .filter(hop -> hop.node().equals(trio.nodeOf(2)))
                .findFirst()
                .orElseThrow();
        assertTrue(!slow.isAnswered() && !slow.isCritical(), "" + trace.hops());
    }
}
